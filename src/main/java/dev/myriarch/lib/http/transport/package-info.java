/**
 * Connections below HTTP, for server and client: plain and TLS sockets, deadlines, and the event
 * loops that watch idle upgraded connections. Start with {@link HttpConnection}, then {@link
 * UpgradedConnectionDriver}.
 */
@NullMarked
package dev.myriarch.lib.http.transport;

import org.jspecify.annotations.NullMarked;
