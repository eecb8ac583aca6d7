/**
 * REST handlers that list notification channels and send test messages. Start with {@link
 * ChannelHandlers}.
 */
@NullMarked
package dev.myriarch.delivery.notify.api;

import org.jspecify.annotations.NullMarked;
