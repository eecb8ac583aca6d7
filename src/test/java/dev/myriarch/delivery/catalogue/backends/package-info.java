/** The catalogue's destinations against real backends, for {@code scripts/checks/backends}. */
@NullMarked
package dev.myriarch.delivery.catalogue.backends;

import org.jspecify.annotations.NullMarked;
