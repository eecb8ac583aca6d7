/** Names that server, hosts and clients must read and write alike: {@link DistributionNames}. */
@NullMarked
package dev.myriarch.lib.base.names;

import org.jspecify.annotations.NullMarked;
