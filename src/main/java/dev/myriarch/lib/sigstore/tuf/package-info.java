/**
 * A client of The Update Framework, as far as Sigstore's trusted root needs one: the four top-level
 * roles, without delegations. Start with {@link TufClient}.
 */
@NullMarked
package dev.myriarch.lib.sigstore.tuf;

import org.jspecify.annotations.NullMarked;
