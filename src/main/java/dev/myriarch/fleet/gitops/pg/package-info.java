/**
 * The applied revision, the sync history and the member counts of fleets in PostgreSQL. Start with
 * {@link GitopsStorePg}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.pg;

import org.jspecify.annotations.NullMarked;
