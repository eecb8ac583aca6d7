package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Base64Url;
import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Signs in a program on somebody's machine, after that person has agreed in a browser where they
 * are signed in. The browser takes a code to the program, and only the program that asked can use
 * it. Thread-safe.
 */
public final class ProgramLogin {
    private static final String CODE = "auth/program-code/";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int CODE_BYTES = 32;

    private final KeyValueStore codes;
    private final SessionStore sessions;
    private final FailureLimiter failures;
    private final RandomGenerator random;

    ProgramLogin(
            KeyValueStore codes,
            SessionStore sessions,
            FailureLimiter failures,
            RandomGenerator random) {
        this.codes = codes;
        this.sessions = sessions;
        this.failures = failures;
        this.random = random;
    }

    /**
     * A code that works once and soon.
     *
     * @param challenge SHA-256 of the verifier that the program keeps, as base64url
     */
    public Secret agree(Session session, String challenge) {
        byte[] bytes = new byte[CODE_BYTES];
        random.nextBytes(bytes);
        String code = Base64Url.encode(bytes);
        String agreed = session.tokenHash() + " " + challenge;
        if (!codes.putIfAbsent(key(code), agreed.getBytes(StandardCharsets.UTF_8), PATIENCE)) {
            throw new IllegalStateException("a random code was there already");
        }
        return new Secret(code);
    }

    /**
     * @param client key under which failures of the caller are counted
     */
    public LoginOutcome login(Secret code, Secret verifier, String client) {
        Duration delay = failures.count(client);
        if (delay.isPositive()) {
            return new LoginOutcome.TooMany(delay);
        }
        String key = key(code.reveal());
        Optional<Session> session =
                codes.find(key)
                        // Of several that come with it one is told true.
                        .filter(_ -> codes.delete(key))
                        .map(stored -> new String(stored, StandardCharsets.UTF_8).split(" ", 2))
                        .filter(parts -> new Secret(parts[1]).matches(challenge(verifier)))
                        // Whoever was signed out meanwhile must not come back this way.
                        .flatMap(parts -> sessions.find(parts[0]))
                        .filter(found -> found.user().mayEnter());
        if (session.isEmpty()) {
            return new LoginOutcome.Refused();
        }
        failures.takeBack(client);
        return new LoginOutcome.SignedIn(session.get().user(), session.get().expiresAt());
    }

    private static String key(String code) {
        return CODE + Sha256.hex(code);
    }

    /** What a program sends through the browser in place of its verifier. */
    public static String challenge(Secret verifier) {
        return Base64Url.encode(Sha256.digest(verifier.reveal().getBytes(StandardCharsets.UTF_8)));
    }
}
