/**
 * Overload protection for agent messages: a concurrency limit and a batch window. Start with {@link
 * MessageConcurrencyLimiter}.
 */
@NullMarked
package dev.myriarch.delivery.opamp.throttle;

import org.jspecify.annotations.NullMarked;
