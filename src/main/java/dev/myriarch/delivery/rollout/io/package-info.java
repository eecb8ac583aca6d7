/** Queries Prometheus for the checks of waves. Start with {@link Prometheus}. */
@NullMarked
package dev.myriarch.delivery.rollout.io;

import org.jspecify.annotations.NullMarked;
