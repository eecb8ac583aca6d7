package dev.myriarch.platform.cluster;

import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Derives the {@link ServerAvailability} from this replica's polls of all heartbeats. It stores
 * nothing, because a replica that is killed or has no database could not. Every replica polls, so a
 * new leader knows already. Thread-safe.
 */
public final class AvailabilityMonitor {
    /** The longest interval of heartbeats, and of polls. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A heartbeat or a poll that is this old has missed one. */
    private static final Duration OVERDUE = INTERVAL.multipliedBy(2);

    /** After an outage of the database, the time for replicas to store what agents reported. */
    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    /**
     * How long failures of other replicas count in a row, and the pause that ends such a row.
     * Otherwise one replica in a crash loop would stop every rollout.
     */
    private static final Duration MAX_PEER_FAILURES = Duration.ofMinutes(10);

    private final String replica;
    private final Duration reconnectGrace;
    private final Supplier<Instant> admissionDelayedAt;
    private final InstantSource clock;

    private Set<String> known = Set.of();
    private Instant restoredAt;
    private Instant peersFailSince = Instant.EPOCH;
    private Instant peerFailedAt = Instant.EPOCH;
    private Instant silentSince = Instant.EPOCH;
    private Instant caughtUpAt = Instant.EPOCH;
    private Optional<Instant> polledAt = Optional.empty();

    /** From when the poll that has no result yet counts as an outage of the database. */
    private Instant outageFrom = Instant.MAX;

    public AvailabilityMonitor(
            String replica,
            Duration reconnectGrace,
            Supplier<Instant> admissionDelayedAt,
            InstantSource clock) {
        this.replica = replica;
        this.reconnectGrace = reconnectGrace;
        this.admissionDelayedAt = admissionDelayedAt;
        this.clock = clock;
        this.restoredAt = clock.instant();
    }

    /** Reads and returns the last heartbeat of each replica. One caller at a time. */
    public Map<String, Instant> poll(Supplier<Map<String, Instant>> read) {
        assumeOutageFrom(clock.instant().plus(INTERVAL));
        try {
            Map<String, Instant> heartbeats = read.get();
            update(heartbeats, clock.instant());
            return heartbeats;
        } catch (RuntimeException e) {
            assumeOutageFrom(Instant.MIN);
            throw e;
        }
    }

    private synchronized void assumeOutageFrom(Instant at) {
        outageFrom = at.isBefore(outageFrom) ? at : outageFrom;
    }

    private synchronized void update(Map<String, Instant> heartbeats, Instant now) {
        Instant overdue = now.minus(OVERDUE);
        boolean hadOutage =
                now.isAfter(outageFrom) || polledAt.filter(overdue::isAfter).isPresent();
        Optional<Instant> silent =
                heartbeats.entrySet().stream()
                        .filter(each -> !each.getKey().equals(replica))
                        .map(Map.Entry::getValue)
                        .filter(overdue::isAfter)
                        .max(Comparator.naturalOrder());
        boolean isInterrupted =
                (silent.isPresent() || !heartbeats.keySet().containsAll(known))
                        && countPeerFailure(now);
        // The clock of the database may also have been set back.
        if (hadOutage || now.isBefore(restoredAt)) {
            caughtUpAt = now.plus(CATCH_UP);
            restoredAt = now;
        } else if (polledAt.isEmpty() || isInterrupted) {
            restoredAt = now;
        }
        silentSince =
                silent.filter(_ -> isInterrupted)
                        .map(last -> last.plus(INTERVAL))
                        .orElse(Instant.EPOCH);
        known = Set.copyOf(heartbeats.keySet());
        polledAt = Optional.of(now);
        outageFrom = Instant.MAX;
    }

    private boolean countPeerFailure(Instant now) {
        if (now.isAfter(peerFailedAt.plus(MAX_PEER_FAILURES))) {
            peersFailSince = now;
        }
        peerFailedAt = now;
        return now.isBefore(peersFailSince.plus(MAX_PEER_FAILURES));
    }

    public ServerAvailability current() {
        Instant delayedAt = admissionDelayedAt.get();
        Instant now = clock.instant();
        synchronized (this) {
            boolean isOutage = now.isAfter(outageFrom);
            return new ServerAvailability(
                    reconnectGrace,
                    isOutage ? now : restoredAt,
                    delayedAt,
                    isOutage || now.isBefore(caughtUpAt) ? Instant.MAX : silentSince);
        }
    }
}
