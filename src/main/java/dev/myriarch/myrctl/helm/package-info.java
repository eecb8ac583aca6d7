/**
 * Renders a collector chart's values with the user's Helm, for {@code myrctl import}. Start with
 * {@link HelmChart}.
 */
@NullMarked
package dev.myriarch.myrctl.helm;

import org.jspecify.annotations.NullMarked;
