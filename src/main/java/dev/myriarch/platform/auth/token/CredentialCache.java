package dev.myriarch.platform.auth.token;

import dev.myriarch.lib.base.BoundedCache;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Credentials by hash, for a short time. Unknown ones are kept apart, so that guesses cannot push
 * out valid ones; concurrent look-ups of one hash are one; look-ups of hashes that were never seen
 * are limited by {@link LookupBudget}. Thread-safe; the lock is never held while the store is
 * asked.
 */
public final class CredentialCache<V> {
    /** Bounds of the cache. */
    public record Limits(Duration knownFor, Duration unknownFor, int maxKnown, int maxUnknown) {}

    private final InstantSource clock;
    private final Limits limits;
    private final Function<String, Optional<V>> store;
    private final ReentrantLock lock = new ReentrantLock();
    private final BoundedCache<String, Entry<V>> known;
    private final BoundedCache<String, Instant> unknownUntil;
    private final Map<String, CompletableFuture<Lookup<V>>> loading = new HashMap<>();
    private final LookupBudget budget;
    private long generation;

    public CredentialCache(
            InstantSource clock, Limits limits, Function<String, Optional<V>> store) {
        this.clock = clock;
        this.limits = limits;
        this.store = store;
        known = BoundedCache.lru(limits.maxKnown());
        unknownUntil = BoundedCache.lru(limits.maxUnknown());
        budget = new LookupBudget(clock.instant());
    }

    /**
     * From the cache, or from the store.
     *
     * @param client key of the client that pays when nobody has seen the hash
     */
    public Lookup<V> find(String hash, String client) {
        Instant now = clock.instant();
        CompletableFuture<Lookup<V>> result;
        Optional<Start> start = Optional.empty();
        lock.lock();
        try {
            Entry<V> entry = known.get(hash);
            if (entry != null && now.isBefore(entry.until)) {
                return new Lookup.Known<>(entry.value);
            }
            Instant until = unknownUntil.get(hash);
            if (until != null && now.isBefore(until)) {
                return new Lookup.Unknown<>();
            }
            CompletableFuture<Lookup<V>> other = loading.get(hash);
            if (other == null) {
                boolean unseen = entry == null;
                Duration wait = unseen ? budget.pay(client, now) : Duration.ZERO;
                if (wait.isPositive()) {
                    return new Lookup.Busy<>(wait);
                }
                result = new CompletableFuture<>();
                loading.put(hash, result);
                start =
                        Optional.of(
                                new Start(
                                        generation,
                                        unseen ? Optional.of(client) : Optional.empty()));
            } else {
                result = other;
            }
        } finally {
            lock.unlock();
        }
        start.ifPresent(mine -> load(hash, result, mine));
        return result.join();
    }

    private void load(String hash, CompletableFuture<Lookup<V>> result, Start start) {
        Lookup<V> lookup = new Lookup.Failed<>(new IllegalStateException("look-up was cut off"));
        try {
            lookup =
                    store.apply(hash)
                            .<Lookup<V>>map(Lookup.Known::new)
                            .orElseGet(Lookup.Unknown::new);
        } catch (RuntimeException e) {
            lookup = new Lookup.Failed<>(e);
        } finally {
            remember(hash, lookup, result, start);
            result.complete(lookup);
        }
    }

    /** A credential that was read before an invalidation is returned, but not cached. */
    private void remember(
            String hash, Lookup<V> lookup, CompletableFuture<Lookup<V>> result, Start start) {
        Instant now = clock.instant();
        lock.lock();
        try {
            loading.remove(hash, result);
            start.payer().ifPresent(client -> settle(client, lookup, now));
            if (start.generation() != generation) {
                return;
            }
            switch (lookup) {
                case Lookup.Known<V>(V value) ->
                        known.put(hash, new Entry<>(value, now.plus(limits.knownFor())));
                case Lookup.Unknown<V> _ -> {
                    known.remove(hash);
                    unknownUntil.put(hash, now.plus(limits.unknownFor()));
                }
                case Lookup.Busy<V> _, Lookup.Failed<V> _ -> {
                    // Nothing was learned.
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void settle(String client, Lookup<V> lookup, Instant now) {
        if (lookup instanceof Lookup.Unknown<V>) {
            budget.guessed(client, now);
        } else {
            budget.giveBack(client);
        }
    }

    /**
     * Makes a new credential a seen one: its first look-up asks the store, as after an
     * invalidation, and is never refused.
     */
    public void introduce(String hash, V value) {
        lock.lock();
        try {
            known.putIfAbsent(hash, new Entry<>(value, Instant.MIN));
        } finally {
            lock.unlock();
        }
    }

    /** Replaces the value of a hash that is known, without prolonging its time. */
    public void replace(String hash, V value) {
        lock.lock();
        try {
            Entry<V> entry = known.get(hash);
            if (entry != null) {
                known.put(hash, new Entry<>(value, entry.until));
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * From now on every look-up asks the store again. The entries stay as a memory of what was
     * seen, so that a fleet that asks again is not taken for a guesser.
     */
    public void expireAll() {
        lock.lock();
        try {
            generation++;
            loading.clear();
            unknownUntil.drain();
            known.replaceAll(entry -> new Entry<>(entry.value, Instant.MIN));
        } finally {
            lock.unlock();
        }
    }

    private record Entry<V>(V value, Instant until) {}

    /**
     * A look-up that begins.
     *
     * @param generation of the cache at that time
     * @param payer the client that paid, where the hash was unseen
     */
    private record Start(long generation, Optional<String> payer) {}
}
