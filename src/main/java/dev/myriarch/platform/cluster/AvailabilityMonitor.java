package dev.myriarch.platform.cluster;

import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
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
     * How long failures of other replicas extend timeouts in a row, and the pause that ends such a
     * row. Otherwise one replica in a crash loop would stop every rollout.
     */
    private static final Duration MAX_PEER_FAILURE_TIME = Duration.ofMinutes(10);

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
    private boolean hasPolled;
    private boolean expectsPolls;

    /** From when the lack of the next poll's result counts as an outage. */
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

    /**
     * Polls run on a timer, so a missing one means that the process was paused. Call it before the
     * first.
     */
    public synchronized void expectRegularPolls() {
        expectsPolls = true;
    }

    /**
     * Reads and returns the last heartbeat of each replica. One caller at a time.
     *
     * @param hasAgents whether agents are stored as online on a replica; asked only about silent
     *     ones
     */
    public Map<String, Instant> poll(
            Supplier<Map<String, Instant>> read, Predicate<String> hasAgents) {
        assumeOutageFrom(clock.instant().plus(INTERVAL));
        try {
            Map<String, Instant> heartbeats = read.get();
            Instant overdue = clock.instant().minus(OVERDUE);
            List<Map.Entry<String, Instant>> silent =
                    heartbeats.entrySet().stream()
                            .filter(each ->
                                    !each.getKey().equals(replica)
                                            && overdue.isAfter(each.getValue()))
                            .toList();
            Instant unconfirmedBefore =
                    silent.stream()
                            .filter(each -> hasAgents.test(each.getKey()))
                            .map(each -> each.getValue().plus(INTERVAL))
                            .max(Comparator.naturalOrder())
                            .orElse(Instant.EPOCH);
            update(heartbeats.keySet(), !silent.isEmpty(), unconfirmedBefore);
            return heartbeats;
        } catch (RuntimeException e) {
            assumeOutageFrom(Instant.MIN);
            throw e;
        }
    }

    /**
     * Records that the server is refusing agents, so that their silence until the next poll does
     * not count as their failure.
     */
    public void recordOutage() {
        assumeOutageFrom(Instant.MIN);
    }

    /** Records that some agents are away because of the server, while the others are served. */
    public synchronized void recordInterruption() {
        restoredAt = clock.instant();
    }

    private synchronized void assumeOutageFrom(Instant at) {
        outageFrom = at.isBefore(outageFrom) ? at : outageFrom;
    }

    private synchronized void update(
            Set<String> replicas, boolean hasSilent, Instant unconfirmedBefore) {
        Instant now = clock.instant();
        boolean isInterrupted =
                (hasSilent || !replicas.containsAll(known)) && countPeerFailure(now);
        // The clock of the database may also have been set back.
        if (now.isAfter(outageFrom) || now.isBefore(restoredAt)) {
            caughtUpAt = now.plus(CATCH_UP);
            restoredAt = now;
        } else if (!hasPolled || isInterrupted) {
            restoredAt = now;
        }
        silentSince = unconfirmedBefore;
        known = Set.copyOf(replicas);
        hasPolled = true;
        outageFrom = expectsPolls ? now.plus(OVERDUE) : Instant.MAX;
    }

    private boolean countPeerFailure(Instant now) {
        if (now.isAfter(peerFailedAt.plus(MAX_PEER_FAILURE_TIME))) {
            peersFailSince = now;
        }
        peerFailedAt = now;
        return now.isBefore(peersFailSince.plus(MAX_PEER_FAILURE_TIME));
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
                    isOutage || now.isBefore(caughtUpAt) ? Instant.MAX : silentSince,
                    replica);
        }
    }
}
