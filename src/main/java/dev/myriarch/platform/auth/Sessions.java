package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Base64Url;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.platform.auth.token.CredentialCache;
import dev.myriarch.platform.auth.token.Lookup;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Browser sessions: a random cookie, of which only the hash is stored. Thread-safe. */
public final class Sessions {
    private static final int TOKEN_BYTES = 32;
    private static final int MAX_KNOWN = 4096;
    private static final int MAX_UNKNOWN = 1024;

    /** How exact the last use is stored; each request would be a write otherwise. */
    private static final Duration TOUCH_INTERVAL = Duration.ofMinutes(1);

    private final AuthSettings settings;
    private final SessionStore store;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final CredentialCache<Session> cache;

    Sessions(
            AuthSettings settings,
            SessionStore store,
            InstantSource clock,
            RandomGenerator random) {
        this.settings = settings;
        this.store = store;
        this.clock = clock;
        this.random = random;
        cache =
                new CredentialCache<>(
                        clock,
                        new CredentialCache.Limits(
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(5),
                                MAX_KNOWN,
                                MAX_UNKNOWN),
                        store::find);
    }

    /**
     * A new session and the value of its cookie. Never one that the browser had before, which may
     * be known to somebody else.
     *
     * @param idToken of the identity provider; empty: there is none
     */
    public Issued issue(User user, Browser browser, String idToken) {
        return issue(user, browser, idToken, Instant.MAX);
    }

    /**
     * The session of a program that a person signed in from another session. It ends with that one
     * at the latest: otherwise nobody would ever have to prove again who they are.
     */
    public Issued issueUntil(Instant until, User user, Browser browser) {
        return issue(user, browser, "", until);
    }

    private Issued issue(User user, Browser browser, String idToken, Instant until) {
        Instant now = clock.instant();
        Instant end = now.plus(settings.sessionLifetime());
        byte[] token = randomBytes();
        Session session =
                new Session(
                        UuidV7.create(now),
                        hash(token),
                        user,
                        new Secret(Base64Url.encode(randomBytes())),
                        browser,
                        now,
                        now,
                        end.isBefore(until) ? end : until);
        store.insert(session, SealedToken.seal(idToken, token));
        cache.introduce(session.tokenHash(), session);
        return new Issued(new Secret(Base64Url.encode(token)), session);
    }

    /**
     * The session of a cookie; using it keeps it from becoming idle.
     *
     * @param client key of the client, which pays for guesses
     */
    Lookup<Session> use(String cookie, String client) {
        Optional<String> hash = hashOfCookie(cookie);
        if (hash.isEmpty()) {
            return new Lookup.Unknown<>();
        }
        Lookup<Session> found = live(hash.get(), client);
        return found instanceof Lookup.Known<Session>(Session session) ? touch(session) : found;
    }

    /**
     * Whether a session that was used is still valid, and allows the same; looking does not count
     * as use.
     */
    boolean isLive(Session session, String client) {
        return live(session.tokenHash(), client) instanceof Lookup.Known<Session>(Session now)
                && now.user().rights().equals(session.user().rights());
    }

    private Lookup<Session> live(String hash, String client) {
        Lookup<Session> found = cache.find(hash, client);
        boolean ended =
                found instanceof Lookup.Known<Session>(Session session)
                        && !session.isLive(clock.instant(), settings.sessionIdleTimeout());
        return ended ? new Lookup.Unknown<>() : found;
    }

    private Lookup<Session> touch(Session session) {
        Instant now = clock.instant();
        if (now.isBefore(session.lastUsedAt().plus(TOUCH_INTERVAL))) {
            return new Lookup.Known<>(session);
        }
        try {
            if (!store.touch(session.tokenHash(), now)) {
                return new Lookup.Unknown<>();
            }
        } catch (RuntimeException e) {
            return new Lookup.Failed<>(e);
        }
        Session used = session.usedAt(now);
        cache.replace(session.tokenHash(), used);
        return new Lookup.Known<>(used);
    }

    /** Ends a session here; the caller tells the other replicas. */
    public void end(Session session) {
        store.delete(session.tokenHash());
        cache.expireAll();
    }

    /** The ID token with which the session of a cookie began. */
    public Optional<String> idToken(String cookie) {
        return token(cookie)
                .flatMap(token ->
                        store.idToken(hash(token)).map(stored -> SealedToken.open(stored, token)));
    }

    /** Ends the session of a cookie, if there is one; the caller tells the other replicas. */
    public boolean end(String cookie) {
        boolean ended = hashOfCookie(cookie).map(store::delete).orElse(false);
        if (ended) {
            cache.expireAll();
        }
        return ended;
    }

    /** Removes what ended; for housekeeping. */
    public int removeEnded() {
        Instant now = clock.instant();
        return store.deleteEnded(now, now.minus(settings.sessionIdleTimeout()));
    }

    void expireCache() {
        cache.expireAll();
    }

    private byte[] randomBytes() {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        return bytes;
    }

    private static Optional<String> hashOfCookie(String cookie) {
        return token(cookie).map(Sessions::hash);
    }

    private static Optional<byte[]> token(String cookie) {
        try {
            byte[] token = Base64.getUrlDecoder().decode(cookie);
            return token.length == TOKEN_BYTES ? Optional.of(token) : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static String hash(byte[] token) {
        return Sha256.hex(token);
    }

    /**
     * A session that begins.
     *
     * @param cookie value of the cookie, which is nowhere else
     */
    public record Issued(Secret cookie, Session session) {}
}
