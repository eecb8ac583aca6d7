package dev.myriarch.platform.auth.oidc;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** A token in three parts (RFC 7515 section 7.1), not believed yet. Immutable. */
final class SignedToken {
    private final SignatureAlgorithm algorithm;
    private final Optional<String> keyId;
    private final byte[] content;
    private final byte[] signature;
    private final ProviderJson claims;

    private SignedToken(
            SignatureAlgorithm algorithm,
            Optional<String> keyId,
            byte[] content,
            byte[] signature,
            ProviderJson claims) {
        this.algorithm = algorithm;
        this.keyId = keyId;
        this.content = content;
        this.signature = signature;
        this.claims = claims;
    }

    /**
     * @throws OidcException for everything that is not signed with a key pair
     */
    static SignedToken parse(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 3) {
            throw OidcException.refused("the ID token does not have three parts");
        }
        ProviderJson header = ProviderJson.parse(decode(parts[0]), "the ID token header");
        if (header.at("crit").isPresent()) {
            throw OidcException.refused("the ID token requires an unknown extension");
        }
        SignatureAlgorithm algorithm =
                header.text("alg")
                        .flatMap(SignatureAlgorithm::of)
                        .orElseThrow(() ->
                                OidcException.refused(
                                        "the ID token is not signed with RS, PS or ES: set"
                                                + " the provider to use RS256"));
        return new SignedToken(
                algorithm,
                header.text("kid"),
                (parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII),
                decode(parts[2]),
                ProviderJson.parse(decode(parts[1]), "the ID token"));
    }

    private static byte[] decode(String part) {
        try {
            return Base64.getUrlDecoder().decode(part);
        } catch (IllegalArgumentException malformed) {
            throw OidcException.refused("the ID token is not base64url");
        }
    }

    /** Whether one of the keys signed it; it is tried only with keys that may have done so. */
    boolean isSignedBy(List<ProviderKey> keys) {
        return keys.stream()
                .filter(key -> key.fits(algorithm, keyId))
                .anyMatch(key -> algorithm.verifies(key.key(), content, signature));
    }

    /** What it says; call this only after {@link #isSignedBy}. */
    ProviderJson claims() {
        return claims;
    }
}
