package dev.myriarch.platform.auth.oidc;

import dev.myriarch.lib.base.Ellipsis;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the provider says about itself (OpenID Connect Discovery 1.0 section 3).
 *
 * @param clientProofs ways in which clients prove who they are
 * @param proofAlgorithms with which a client may sign that proof; empty: it does not say
 * @param namesItself whether its answers through the browser say from whom they are (RFC 9207)
 */
record ProviderMetadata(
        URI authorization,
        URI token,
        URI keys,
        Optional<URI> logout,
        Optional<URI> userinfo,
        Set<String> clientProofs,
        Set<String> proofAlgorithms,
        boolean namesItself) {
    /**
     * @param issuer as the settings spell it; a document of another one is refused
     */
    static ProviderMetadata parse(byte[] json, URI issuer) {
        ProviderJson fields = ProviderJson.parse(json, "the discovery document");
        String named = fields.text("issuer").orElse("");
        if (!named.equals(issuer.toString())) {
            throw OidcException.refused(
                    "the provider calls itself %s: if that is right, set auth.oidc.issuerUrl to it"
                            .formatted(Ellipsis.prefix(named, 200)));
        }
        List<String> proofs = fields.texts("token_endpoint_auth_methods_supported");
        return new ProviderMetadata(
                endpoint(fields, "authorization_endpoint", issuer),
                endpoint(fields, "token_endpoint", issuer),
                endpoint(fields, "jwks_uri", issuer),
                fields.text("end_session_endpoint")
                        .map(_ -> endpoint(fields, "end_session_endpoint", issuer)),
                optionalEndpoint(fields, "userinfo_endpoint", issuer),
                proofs.isEmpty() ? Set.of("client_secret_basic") : Set.copyOf(proofs),
                Set.copyOf(fields.texts("token_endpoint_auth_signing_alg_values_supported")),
                fields.isTrue("authorization_response_iss_parameter_supported"));
    }

    private static URI endpoint(ProviderJson fields, String name, URI issuer) {
        return optionalEndpoint(fields, name, issuer)
                .orElseThrow(() ->
                        OidcException.refused(
                                "the discovery document has no https address in " + name));
    }

    /** A provider with https has no plain endpoints: secrets and tokens travel to them. */
    private static Optional<URI> optionalEndpoint(ProviderJson fields, String name, URI issuer) {
        try {
            URI address = URI.create(fields.text(name).orElse(""));
            boolean safe =
                    "https".equalsIgnoreCase(address.getScheme())
                            || ("http".equalsIgnoreCase(address.getScheme())
                                    && "http".equalsIgnoreCase(issuer.getScheme()));
            return Optional.of(address)
                    .filter(_ ->
                            safe && address.getHost() != null && address.getUserInfo() == null);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
