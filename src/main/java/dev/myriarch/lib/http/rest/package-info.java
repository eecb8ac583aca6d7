/**
 * The framework of the REST API: routing, requests and responses, problem documents, conditional
 * and range requests, and server-sent events. Start with {@link Router} and {@link ApiHandler}.
 */
@NullMarked
package dev.myriarch.lib.http.rest;

import org.jspecify.annotations.NullMarked;
