/**
 * API tokens and enrollment tokens: their format, administration and verification, and the
 * credential cache that sessions also use. Only token hashes are stored. Start with {@link Tokens}
 * and {@link EnrollmentAuthenticator}.
 */
@NullMarked
package dev.myriarch.platform.auth.token;

import org.jspecify.annotations.NullMarked;
