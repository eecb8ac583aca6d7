/**
 * Fetches installer bundles from a release or a directory into the cache of this replica. Start
 * with {@link LocalBundles}.
 */
@NullMarked
package dev.myriarch.delivery.install.io;

import org.jspecify.annotations.NullMarked;
