/**
 * PostgreSQL access for notifications: the delivery state of channels and the counts of offline
 * agents. Start with {@link ChannelStatePg}.
 */
@NullMarked
package dev.myriarch.delivery.notify.pg;

import org.jspecify.annotations.NullMarked;
