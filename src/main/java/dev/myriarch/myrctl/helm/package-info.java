/**
 * Reads the Helm releases that Flux and Argo CD declare, and renders a collector chart's values
 * with the user's Helm, for {@code myrctl import}. Start with {@link ReleaseFile} and {@link
 * HelmChart}.
 */
@NullMarked
package dev.myriarch.myrctl.helm;

import org.jspecify.annotations.NullMarked;
