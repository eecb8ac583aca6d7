/**
 * The archives that hosts install, the package offers to updaters, download tokens and the choice
 * of a site's relay. Start with {@link Artifact} and {@link PackageOffers}.
 */
@NullMarked
package dev.myriarch.distribution.artifact;

import org.jspecify.annotations.NullMarked;
