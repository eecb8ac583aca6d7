/**
 * The filter that authenticates and authorizes REST requests, and the handlers for sign-in, users,
 * sessions and tokens. Start with {@link AuthFilter}.
 */
@NullMarked
package dev.myriarch.platform.auth.api;

import org.jspecify.annotations.NullMarked;
