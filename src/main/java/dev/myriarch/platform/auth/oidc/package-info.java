/**
 * The OpenID Connect client: discovery, the authorization code flow and ID token validation. Start
 * with {@link OidcClient}.
 */
@NullMarked
package dev.myriarch.platform.auth.oidc;

import org.jspecify.annotations.NullMarked;
