/** Overload protection for agent messages: {@link MessageConcurrencyLimiter}. */
@NullMarked
package dev.myriarch.delivery.opamp.throttle;

import org.jspecify.annotations.NullMarked;
