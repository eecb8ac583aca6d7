package dev.myriarch.platform.auth;

import java.util.Objects;

/**
 * A user as an identity provider names them.
 *
 * @param provider who vouches for the subject: {@code dev}, {@code bootstrap} or {@code oidc}
 * @param issuer of the identity provider; empty for the other two
 * @param subject stable there; the same text of another issuer is somebody else
 */
public record Identity(String provider, String issuer, String subject) {
    public Identity {
        Objects.requireNonNull(provider, "provider");
        Objects.requireNonNull(issuer, "issuer");
        Objects.requireNonNull(subject, "subject");
    }

    /** Of an account that the settings name. */
    static Identity local(String provider, String name) {
        return new Identity(provider, "", name);
    }
}
