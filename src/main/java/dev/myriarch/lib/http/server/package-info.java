/**
 * The HTTP/1.1 server behind the API of {@code com.sun.net.httpserver}, with a virtual thread per
 * connection. Start with {@link ThreadHttpServer}; {@link ConnectionLoop} serves the requests of
 * one connection.
 */
@NullMarked
package dev.myriarch.lib.http.server;

import org.jspecify.annotations.NullMarked;
