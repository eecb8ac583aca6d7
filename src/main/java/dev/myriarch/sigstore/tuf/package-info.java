/**
 * A client of The Update Framework, as far as Sigstore's trusted root needs one: the four top
 * roles, and no delegations.
 */
@NullMarked
package dev.myriarch.sigstore.tuf;

import org.jspecify.annotations.NullMarked;
