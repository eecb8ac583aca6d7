package dev.myriarch.delivery.executor;

import dev.myriarch.lib.base.Base64Url;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.pem.Pem;
import dev.myriarch.lib.pem.PemException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tokens that GitHub gives to an App, each for one repository. They last an hour, and are kept
 * almost as long. Thread-safe.
 */
final class GithubApps {
    private static final Duration LIFE = Duration.ofMinutes(50);

    private final InstantSource clock;
    private final Map<Installation, Token> tokens = new ConcurrentHashMap<>();

    /**
     * An App in a repository.
     *
     * @param api address of the API
     * @param app its id
     */
    record Installation(String api, String app, String repository) {}

    private record Token(Secret secret, Instant until) {}

    GithubApps(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * @param key of the App, as GitHub gives it out
     * @param calls makes calls with the credentials that it is given
     */
    Secret token(Installation at, Secret key, Function<Supplier<Secret>, ForgeCalls> calls) {
        Instant now = clock.instant();
        Token known = tokens.get(at);
        if (known != null && now.isBefore(known.until())) {
            return known.secret();
        }
        Secret proof = proof(at.app(), privateKey(key), now);
        ForgeCalls asApp = calls.apply(() -> proof);
        Map<String, Value> installation =
                asApp.call("GET", "/repos/%s/installation".formatted(at.repository()), Map.of());
        if (!(installation.get("id") instanceof Value.Int(BigInteger id))) {
            throw new LaunchException("GitHub did not return the App's installation ID");
        }
        String name = at.repository().substring(at.repository().indexOf('/') + 1);
        Map<String, Value> given =
                asApp.call(
                        "POST",
                        "/app/installations/%s/access_tokens".formatted(id),
                        Map.of("repositories", Value.ofTexts(List.of(name))));
        Secret token = new Secret(ExecutorResponses.text(given, "token"));
        tokens.put(at, new Token(token, now.plus(LIFE)));
        return token;
    }

    /** A signed token that says who the App is; clocks may differ by a minute. */
    private static Secret proof(String app, PrivateKey key, Instant now) {
        String claims =
                part(Value.ofTexts(Map.of("alg", "RS256", "typ", "JWT")))
                        + "."
                        + part(
                                new Value.Mapping(
                                        Map.of(
                                                "iss", Value.of(app),
                                                "iat", Value.of(now.getEpochSecond() - 60),
                                                "exp", Value.of(now.getEpochSecond() + 480))));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key);
            signature.update(claims.getBytes(StandardCharsets.US_ASCII));
            return new Secret(claims + "." + Base64Url.encode(signature.sign()));
        } catch (GeneralSecurityException e) {
            throw new LaunchException("cannot sign with the GitHub App key", e);
        }
    }

    private static String part(Value value) {
        return Base64Url.encode(Json.write(value).getBytes(StandardCharsets.UTF_8));
    }

    private static PrivateKey privateKey(Secret key) {
        try {
            return Pem.privateKey(key.reveal(), "RSA");
        } catch (PemException e) {
            throw new LaunchException(
                    "the GitHub App key must be one unencrypted RSA key in PEM; use the file from GitHub, which starts with -----BEGIN RSA PRIVATE KEY-----",
                    e);
        }
    }
}
