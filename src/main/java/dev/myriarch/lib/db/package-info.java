/**
 * The JDBC layer over PostgreSQL: connection pool, transactions, group commit and migrations. Start
 * with {@link Database}, the interface that stores use.
 */
@NullMarked
package dev.myriarch.lib.db;

import org.jspecify.annotations.NullMarked;
