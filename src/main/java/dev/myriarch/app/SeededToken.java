package dev.myriarch.app;

import dev.myriarch.auth.EnrollmentTokenRequest;
import dev.myriarch.auth.TokenIssuer;
import dev.myriarch.auth.Tokens;
import dev.myriarch.base.Secret;
import dev.myriarch.config.ConfigException;
import dev.myriarch.config.OpampConfig;
import dev.myriarch.config.Problem;
import dev.myriarch.config.SecretFile;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An enrollment token of the settings, which exists from the start on. */
record SeededToken(Secret text, EnrollmentTokenRequest tokenRequest) {
    /**
     * @throws ConfigException when a file cannot be read or holds no enrollment token
     */
    static List<SeededToken> read(OpampConfig opamp) {
        return opamp.enrollmentTokens().stream().map(SeededToken::read).toList();
    }

    private static SeededToken read(OpampConfig.EnrollmentToken token) {
        SecretFile file = token.tokenFile().orElseThrow();
        Secret text = file.read();
        if (!Tokens.isEnrollmentToken(text.reveal())) {
            throw wrong(
                    file,
                    "the content of %s is not an enrollment token: write myre_ and 32 to 120 letters,"
                                    .formatted(file.file())
                            + " digits, _ or -");
        }
        Optional<Instant> end =
                token.expiresAt().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Instant.parse(token.expiresAt()));
        try {
            return new SeededToken(
                    text, new EnrollmentTokenRequest(token.name(), token.labels(), false, end));
        } catch (IllegalArgumentException e) {
            throw wrong(file, String.valueOf(e.getMessage()));
        }
    }

    private static ConfigException wrong(SecretFile file, String message) {
        return new ConfigException(List.of(new Problem(file.setting(), Optional.empty(), message)));
    }

    /** Creates the token if it is missing. An existing token is left alone, even if revoked. */
    void ensure(TokenIssuer issuer) {
        boolean _ = issuer.ensureEnrollmentToken(text.reveal(), tokenRequest);
    }
}
