package dev.myriarch.platform.auth.oidc;

import java.net.URI;
import java.util.List;

/**
 * How this server is known at the provider, and where the provider says who somebody is.
 *
 * @param callback address to which the provider sends browsers back
 * @param groupsClaim where the groups are; dots lead into objects
 */
public record OidcSettings(
        String clientId,
        ClientProof proof,
        List<String> scopes,
        URI callback,
        String groupsClaim,
        String nameClaim,
        String emailClaim) {
    public OidcSettings {
        scopes = List.copyOf(scopes);
    }
}
