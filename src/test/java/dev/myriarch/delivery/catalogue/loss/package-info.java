/** The property test that generated configurations lose no data in an outage or in two tiers. */
@NullMarked
package dev.myriarch.delivery.catalogue.loss;

import org.jspecify.annotations.NullMarked;
