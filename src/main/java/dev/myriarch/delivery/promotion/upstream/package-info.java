/**
 * Reads what the rollouts, hosts and analysis of an upstream fleet show. Start with {@link
 * UpstreamObserver}.
 */
@NullMarked
package dev.myriarch.delivery.promotion.upstream;

import org.jspecify.annotations.NullMarked;
