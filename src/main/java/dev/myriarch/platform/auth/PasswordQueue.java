package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.PlatformThreadRunner;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Comparing a password with a hash keeps a core busy for a good part of a second, so two are
 * compared at a time. Clients from which nobody signed in yet share one of the two places: an
 * administrator at the usual desk does not queue behind a crowd that guesses. Thread-safe.
 */
final class PasswordQueue {
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final int PLACES = 2;
    private static final int MAX_CLIENTS = 1000;

    private final Semaphore places = new Semaphore(PLACES, true);
    private final Semaphore placesOfStrangers = new Semaphore(PLACES - 1, true);
    private final BoundedCache<String, Boolean> known = BoundedCache.lru(MAX_CLIENTS);

    /** Whether the password matches; empty when the client waited for too long. */
    Optional<Boolean> compare(String client, BooleanSupplier comparison) {
        if (known.get(client) != null) {
            return inTurn(places, comparison);
        }
        if (!enter(placesOfStrangers)) {
            return Optional.empty();
        }
        try {
            Optional<Boolean> matches = inTurn(places, comparison);
            if (matches.orElse(false)) {
                known.put(client, true);
            }
            return matches;
        } finally {
            placesOfStrangers.release();
        }
    }

    private static Optional<Boolean> inTurn(Semaphore places, BooleanSupplier comparison) {
        if (!enter(places)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PlatformThreadRunner.call("password", comparison::getAsBoolean));
        } finally {
            places.release();
        }
    }

    private static boolean enter(Semaphore places) {
        try {
            return places.tryAcquire(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
