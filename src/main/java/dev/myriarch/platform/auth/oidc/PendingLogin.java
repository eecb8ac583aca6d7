package dev.myriarch.platform.auth.oidc;

import dev.myriarch.lib.base.Base64Url;
import dev.myriarch.lib.base.HmacSha256;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A sign-in that began in a browser, which keeps it in a signed cookie until it comes back from the
 * provider.
 *
 * @param client issuer and client id, so that an answer of another provider does not fit
 * @param state comes back in the address
 * @param nonce comes back in the ID token
 * @param verifier proves that the browser that comes back is the one that left (RFC 7636)
 * @param redirect where to go then, a path on this server
 */
public record PendingLogin(
        String client, Secret state, Secret nonce, Secret verifier, String redirect, Instant end) {
    /** The key signs nothing else by this name. */
    private static final String PURPOSE = "sign-in.";

    private static final int RANDOM_BYTES = 32;

    static PendingLogin create(
            String client, String redirect, Instant end, RandomGenerator random) {
        return new PendingLogin(
                client, random(random), random(random), random(random), redirect, end);
    }

    private static Secret random(RandomGenerator random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return new Secret(Base64Url.encode(bytes));
    }

    /** The value of the cookie. */
    Secret write(byte[] key) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("client", Value.of(client));
        fields.put("state", Value.of(state.reveal()));
        fields.put("nonce", Value.of(nonce.reveal()));
        fields.put("verifier", Value.of(verifier.reveal()));
        fields.put("redirect", Value.of(redirect));
        fields.put("end", Value.of(end.getEpochSecond()));
        String content =
                Base64Url.encode(
                        Json.write(new Value.Mapping(fields)).getBytes(StandardCharsets.UTF_8));
        return new Secret(content + "." + Base64Url.encode(sign(key, content)));
    }

    /** Reads a cookie that was made with this key and is not too old. */
    static Optional<PendingLogin> read(String cookie, byte[] key, Instant now) {
        int dot = cookie.indexOf('.');
        if (dot < 0) {
            return Optional.empty();
        }
        String content = cookie.substring(0, dot);
        try {
            byte[] signature = Base64.getUrlDecoder().decode(cookie.substring(dot + 1));
            return MessageDigest.isEqual(signature, sign(key, content))
                    ? parse(Base64.getUrlDecoder().decode(content))
                            .filter(each -> now.isBefore(each.end))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<PendingLogin> parse(byte[] json) {
        ProviderJson fields = ProviderJson.parse(json, "the sign-in cookie");
        return fields.time("end")
                .map(end ->
                        new PendingLogin(
                                fields.text("client").orElse(""),
                                secret(fields, "state"),
                                secret(fields, "nonce"),
                                secret(fields, "verifier"),
                                fields.text("redirect").orElse("/"),
                                end));
    }

    private static Secret secret(ProviderJson fields, String name) {
        return new Secret(fields.text(name).orElseThrow(IllegalArgumentException::new));
    }

    /** What the provider compares the verifier with. */
    String challenge() {
        return Base64Url.encode(
                Sha256.digest(verifier.reveal().getBytes(StandardCharsets.US_ASCII)));
    }

    private static byte[] sign(byte[] key, String content) {
        return HmacSha256.withKey(key)
                .doFinal((PURPOSE + content).getBytes(StandardCharsets.UTF_8));
    }
}
