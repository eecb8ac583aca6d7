/**
 * HTTP/1.1, in parts that each use only earlier ones: {@code net}, {@code protocol}, {@code tls},
 * {@code transport}, {@code client}, {@code server}, {@code filter}, {@code rest} and {@code
 * assets}. To follow a request, start with {@code ThreadHttpServer} in {@code server}.
 */
@NullMarked
package dev.myriarch.lib.http;

import org.jspecify.annotations.NullMarked;
