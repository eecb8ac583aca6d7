package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.BoundedMap;
import dev.myriarch.lib.base.PlatformThreadRunner;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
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
    private final ReentrantLock lock = new ReentrantLock();
    private final BoundedMap<Boolean> known = new BoundedMap<>(MAX_CLIENTS);

    /** Whether the password matches; empty when the client waited for too long. */
    Optional<Boolean> compare(String client, BooleanSupplier comparison) {
        if (isKnown(client)) {
            return inTurn(places, comparison);
        }
        if (!enter(placesOfStrangers)) {
            return Optional.empty();
        }
        try {
            Optional<Boolean> matches = inTurn(places, comparison);
            if (matches.orElse(false)) {
                remember(client);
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

    private boolean isKnown(String client) {
        lock.lock();
        try {
            return known.get(client) != null;
        } finally {
            lock.unlock();
        }
    }

    private void remember(String client) {
        lock.lock();
        try {
            known.put(client, true);
        } finally {
            lock.unlock();
        }
    }
}
