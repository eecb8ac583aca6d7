/**
 * HTTP/1.1 message syntax (RFC 9110, RFC 9112): strict parsers and writers that work on byte
 * streams and open no sockets. Start with {@link HeadParser}; {@link HttpLimits} holds the limits
 * of a listener.
 */
@NullMarked
package dev.myriarch.lib.http.protocol;

import org.jspecify.annotations.NullMarked;
