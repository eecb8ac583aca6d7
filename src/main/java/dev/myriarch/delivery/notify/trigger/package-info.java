/**
 * Turns stored state into notifications: pending rollout and release notices, and persistent
 * problems that cause no event. Start with {@link AlertEvaluator}.
 */
@NullMarked
package dev.myriarch.delivery.notify.trigger;

import org.jspecify.annotations.NullMarked;
