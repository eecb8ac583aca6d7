package dev.myriarch.platform.hold.pg;

import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.platform.hold.DatabasePosition;
import dev.myriarch.platform.hold.DatabaseServer;
import dev.myriarch.platform.hold.RestoreDetection;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.RestoreState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * This replica's knowledge of the hold. Any check can start the hold in memory; only {@link #poll}
 * stores it or ends it. Thread-safe, with one caller of {@link #poll} at a time.
 */
public final class RestoreMonitor {
    private final PooledDatabase database;
    private final InstantSource clock;
    private final AtomicReference<Optional<RestoreHold>> current =
            new AtomicReference<>(Optional.empty());
    private volatile Optional<DatabasePosition> seen;
    private volatile DatabaseServer server;

    /**
     * @param seen the last position that an earlier process of this replica saw
     */
    public RestoreMonitor(
            PooledDatabase database, Optional<DatabasePosition> seen, InstantSource clock) {
        this.database = database;
        this.seen = seen;
        this.clock = clock;
        server = new DatabaseServer(database.url().hosts().replaceAll(":\\d+(?=,|$)", ""), 0);
    }

    /** As of the last check; reads nothing. */
    public Optional<RestoreHold> current() {
        return Objects.requireNonNull(current.get());
    }

    /** The last position without a hold. */
    public Optional<DatabasePosition> seen() {
        return seen;
    }

    /** Whether the database reported its timeline to the last new connection. */
    public boolean knowsTimeline() {
        return server.timeline() > 0;
    }

    /** See {@link RestoreDetection#unverifiedSince}. Call it before the first {@link #poll}. */
    public Optional<Instant> unverifiedSince() {
        Reading reading = read(database);
        return reading.state()
                .filter(_ -> reading.hold().isEmpty())
                .flatMap(state -> RestoreDetection.unverifiedSince(state, seen));
    }

    /** Reads the database first. */
    public Optional<RestoreHold> check() {
        Reading _ = read(database);
        return current();
    }

    /** Call it before the first use of a connection, which may lead to another database. */
    public void checkConnection(Jdbc connection) {
        server = new DatabaseServer(server.hosts(), new RestoreStatePg(connection).timeline());
        Reading _ = read(connection);
    }

    /**
     * Stores a new hold, or ends a reviewed one and advances the position.
     *
     * @param reload runs after a review, before the hold ends; if it throws, the hold stays
     */
    public void poll(Runnable reload) {
        Optional<RestoreHold> before = current();
        Reading reading = read(database);
        if (reading.state().isEmpty()) {
            return;
        }
        RestoreState state = reading.state().get();
        if (reading.hold().isPresent()) {
            if (state.stored().isEmpty()) {
                // If the row has changed, the next poll decides again.
                boolean _ =
                        new RestoreStatePg(database)
                                .startHold(state.position(), reading.hold().get());
            }
            return;
        }
        if (before.isPresent()
                || seen.filter(last -> !last.reviewedAt().equals(state.position().reviewedAt()))
                        .isPresent()) {
            reload.run();
        }
        // Another thread may have found a restore since.
        if (current.compareAndSet(before, Optional.empty())) {
            advance(state);
        }
    }

    private void advance(RestoreState state) {
        seen = Optional.of(state.position());
        // The clock may have been set back.
        if (Duration.between(state.tickedAt(), state.readAt())
                        .abs()
                        .compareTo(DatabasePosition.TICK)
                >= 0) {
            // If another replica was first, its tick counts.
            boolean _ = new RestoreStatePg(database).tick(state.position(), server);
        }
    }

    private record Reading(Optional<RestoreState> state, Optional<RestoreHold> hold) {}

    private Reading read(Jdbc jdbc) {
        Optional<DatabasePosition> earlier = seen;
        Optional<RestoreState> state = find(jdbc);
        Optional<RestoreHold> hold =
                state.isPresent()
                        ? RestoreDetection.hold(state.get(), earlier, server)
                        : current()
                                .or(() ->
                                        Optional.of(
                                                new RestoreHold(
                                                        clock.instant(),
                                                        RestoreHold.Evidence.DUMP)));
        if (hold.isPresent()) {
            current.set(hold);
        }
        return new Reading(state, hold);
    }

    /** Empty while a dump is being loaded, and after one of an earlier release. */
    private static Optional<RestoreState> find(Jdbc jdbc) {
        try {
            return new RestoreStatePg(jdbc).find();
        } catch (DatabaseException e) {
            if (!e.isMissingTable()) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
