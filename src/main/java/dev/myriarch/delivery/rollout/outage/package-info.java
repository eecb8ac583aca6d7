/**
 * Tells an outage of a destination from a bad change, by comparing fleets. Start at {@link
 * OutageRule}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.outage;

import org.jspecify.annotations.NullMarked;
