package dev.myriarch.fleet.refusal;

import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.platform.auth.token.BearerToken;
import dev.myriarch.platform.auth.token.Tokens;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Collects a replica's refusals in memory, so that a refused request writes nothing to the
 * database. What exceeds a limit is dropped, and recorded at the peer's next attempt. Thread-safe;
 * the lock is not held during a write.
 */
public final class RefusalRecorder {
    static final int MAX_PER_FLUSH = 2000;
    static final int MAX_PER_CLIENT_AND_FLUSH = 200;
    static final Duration REWRITE_AFTER = Duration.ofSeconds(30);
    private static final int MAX_REMEMBERED = 20_000;

    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final BoundedCache<String, Instant> recorded = BoundedCache.lru(MAX_REMEMBERED);
    private final BoundedCache<String, Boolean> toIdentify = BoundedCache.lru(MAX_REMEMBERED);
    private final Map<String, Integer> perClient = new HashMap<>();
    private final List<Attempt> attempts = new ArrayList<>();
    private final BoundedCache<String, Claim> claims = BoundedCache.lru(MAX_PER_FLUSH);

    /** The hash of a refused credential, and the {@code ClientKey} of its peer. */
    public record Attempt(String hash, String client) {}

    /** Which host a peer says it is. Nothing proves it. */
    public record Claim(AgentId collector, String hostName) {}

    /**
     * @param claims by the hash of the credential
     */
    public record Batch(List<Attempt> attempts, Map<String, Claim> claims, Instant at) {}

    public RefusalRecorder(InstantSource clock) {
        this.clock = clock;
    }

    /** Empty for a header that no admission could make valid. */
    public static Optional<String> hash(String authorization) {
        return BearerToken.of(authorization).filter(Tokens::isEnrollmentToken).map(Tokens::hash);
    }

    void refused(String hash, String client) {
        Instant now = clock.instant();
        String key = hash + client;
        lock.lock();
        try {
            if (attempts.size() < MAX_PER_FLUSH
                    && perClient.getOrDefault(client, 0) < MAX_PER_CLIENT_AND_FLUSH
                    && !Objects.requireNonNullElse(recorded.get(key), Instant.MIN)
                            .plus(REWRITE_AFTER)
                            .isAfter(now)) {
                recorded.put(key, now);
                perClient.merge(client, 1, Integer::sum);
                attempts.add(new Attempt(hash, client));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Whether to read the peer's claim; true once for each write that asked for it. */
    public boolean takeClaimRequest(String hash) {
        return toIdentify.remove(hash);
    }

    public void claimed(String hash, Claim claim) {
        claims.putIfAbsent(hash, claim);
    }

    /**
     * @param write not called without news; returns the hashes whose claims are wanted
     */
    public void flush(Function<Batch, List<String>> write) {
        Batch batch = drain();
        if (batch.attempts().isEmpty() && batch.claims().isEmpty()) {
            return;
        }
        List<String> wanted = write.apply(batch);
        wanted.forEach(hash -> toIdentify.put(hash, true));
    }

    private Batch drain() {
        Instant now = clock.instant();
        lock.lock();
        try {
            Batch batch = new Batch(List.copyOf(attempts), Map.copyOf(claims.drain()), now);
            attempts.clear();
            perClient.clear();
            return batch;
        } finally {
            lock.unlock();
        }
    }
}
