/**
 * Writes revocations to the server's log, and applies them again to a restored database. Start with
 * {@link RestoreReview}.
 */
@NullMarked
package dev.myriarch.app.restore;

import org.jspecify.annotations.NullMarked;
