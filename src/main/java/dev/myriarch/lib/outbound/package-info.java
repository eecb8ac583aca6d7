/**
 * The server's calls to other hosts. They all go through this package, so that each connects to an
 * address that {@link AddressPolicy} has checked. Start with {@link Outbound}.
 */
@NullMarked
package dev.myriarch.lib.outbound;

import org.jspecify.annotations.NullMarked;
