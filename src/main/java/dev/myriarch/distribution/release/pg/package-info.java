/**
 * PostgreSQL stores for releases, the polling state and pending release notifications. Start with
 * {@link ReleaseStorePg}.
 */
@NullMarked
package dev.myriarch.distribution.release.pg;

import org.jspecify.annotations.NullMarked;
