/**
 * WebSocket (RFC 6455) with permessage-deflate (RFC 7692), for server and client: frames, message
 * rules and sessions. Start with {@link WebSocketHandler}, then {@link WebSocketSession}.
 */
@NullMarked
package dev.myriarch.lib.websocket;

import org.jspecify.annotations.NullMarked;
