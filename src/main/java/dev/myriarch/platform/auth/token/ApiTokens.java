package dev.myriarch.platform.auth.token;

import dev.myriarch.platform.domain.Rights;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Checks API tokens. Thread-safe. */
public final class ApiTokens {
    private final InstantSource clock;
    private final CredentialCache<ApiToken> cache;
    private final TokenUsage usage;

    public ApiTokens(ApiTokenStore store, InstantSource clock) {
        this.clock = clock;
        cache =
                new CredentialCache<>(
                        clock,
                        new CredentialCache.Limits(
                                Duration.ofSeconds(5), Duration.ofSeconds(10), 4096, 1024),
                        store::findBounded);
        usage = new TokenUsage(store);
    }

    /**
     * The valid token of this hash.
     *
     * @param client key of the client, which pays for guesses
     */
    public Lookup<ApiToken> use(String hash, String client) {
        Lookup<ApiToken> found = live(hash, client);
        if (found instanceof Lookup.Known<ApiToken>(ApiToken token)) {
            usage.record(token.id(), clock.instant());
        }
        return found;
    }

    /** Whether a token that was used is still valid, and allows the same. */
    public boolean isLive(String hash, Rights rights, String client) {
        return live(hash, client) instanceof Lookup.Known<ApiToken>(ApiToken token)
                && token.rights().equals(rights);
    }

    private Lookup<ApiToken> live(String hash, String client) {
        Instant now = clock.instant();
        Lookup<ApiToken> found = cache.find(hash, client);
        boolean ended =
                found instanceof Lookup.Known<ApiToken>(ApiToken token) && !token.isLive(now);
        return ended ? new Lookup.Unknown<>() : found;
    }

    public void expireCache() {
        cache.expireAll();
    }

    public void flushUsage() {
        usage.flush();
    }
}
