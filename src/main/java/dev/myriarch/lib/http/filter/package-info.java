/**
 * What runs around every handler: client address and certificate, host and origin checks, security
 * headers, access log, metrics and tracing. Start with {@link RequestInfo}.
 */
@NullMarked
package dev.myriarch.lib.http.filter;

import org.jspecify.annotations.NullMarked;
