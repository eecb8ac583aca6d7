/**
 * Authentication of users and API requests: sign-in methods, passwords, browser sessions and user
 * administration. Start with {@link AuthServices}, which wires them together, and {@link
 * RequestAuthenticator}.
 */
@NullMarked
package dev.myriarch.platform.auth;

import org.jspecify.annotations.NullMarked;
