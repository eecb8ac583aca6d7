/** Notifications: the events, their texts, and the channels that they are routed to. */
@NullMarked
package dev.myriarch.notify;

import org.jspecify.annotations.NullMarked;
