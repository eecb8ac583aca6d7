/**
 * Validates a whole revision: the references between objects, and the configurations of the sample
 * agents. The server and {@code myrctl} run the same code. Start with {@link SnapshotValidator}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.validate;

import org.jspecify.annotations.NullMarked;
