/** Says who signed a file, from its Sigstore bundle, and follows the keys of Sigstore. */
@NullMarked
package dev.myriarch.sigstore;

import org.jspecify.annotations.NullMarked;
