/**
 * Verifies who signed a file from its Sigstore bundle, and keeps Sigstore's trusted root up to
 * date. Start with {@link BundleVerifier}.
 */
@NullMarked
package dev.myriarch.lib.sigstore;

import org.jspecify.annotations.NullMarked;
