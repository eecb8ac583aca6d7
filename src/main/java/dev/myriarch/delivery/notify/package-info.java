/**
 * Notifications: the events, their texts, and the rules that route them to channels. Start with
 * {@link NotificationEvent} and {@link Notices}.
 */
@NullMarked
package dev.myriarch.delivery.notify;

import org.jspecify.annotations.NullMarked;
