/**
 * Runs a local PostgreSQL server as a child process, for {@code myriarchd dev} and for tests. Start
 * with {@link EmbeddedPostgres}.
 */
@NullMarked
package dev.myriarch.lib.db.embedded;

import org.jspecify.annotations.NullMarked;
