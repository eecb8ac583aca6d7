package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.OpampConfig;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.platform.auth.token.EnrollmentTokenRequest;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.auth.token.Tokens;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An enrollment token of the settings, which exists from the start on. */
public record SeededToken(Secret text, EnrollmentTokenRequest tokenRequest) {
    /**
     * @throws ConfigException when a file cannot be read or holds no enrollment token
     */
    public static List<SeededToken> read(OpampConfig opamp) {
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
    public void ensure(TokenIssuer issuer) {
        boolean _ = issuer.ensureEnrollmentToken(text.reveal(), tokenRequest);
    }
}
