/** Fits an entry of the catalogue to a blueprint. Start with {@link Addition}. */
@NullMarked
package dev.myriarch.delivery.catalogue;

import org.jspecify.annotations.NullMarked;
