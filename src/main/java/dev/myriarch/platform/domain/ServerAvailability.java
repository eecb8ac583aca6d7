package dev.myriarch.platform.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When the server may have been the reason for an agent's silence. Every rule that holds absence
 * against an agent asks this first.
 *
 * @param reconnectGrace how long agents may take to come back once the server accepts them
 * @param restoredAt the end of the last interruption: a replica started, stopped or was silent, or
 *     the database was unreachable
 * @param admissionDelayedAt when a replica last delayed an agent's connection or report
 * @param unconfirmedBefore an agent that connected earlier is stored as online, but its replica may
 *     be dead or unable to store its reports
 * @param observer the ID of the replica that has this view, and so is alive; empty if unknown
 */
public record ServerAvailability(
        Duration reconnectGrace,
        Instant restoredAt,
        Instant admissionDelayedAt,
        Instant unconfirmedBefore,
        String observer) {
    /** Without a limit, a replica that is always overloaded would keep rollouts from ending. */
    private static final Duration MAX_ADMISSION_DELAY = Duration.ofHours(1);

    /** The limit of {@code ha.heartbeatInterval}. */
    private static final Duration MAX_HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

    /**
     * @param at by the database's clock, which the replicas' clocks follow
     */
    public record ReplicaHeartbeat(String replica, Instant at) {}

    public ServerAvailability(
            Duration reconnectGrace,
            Instant restoredAt,
            Instant admissionDelayedAt,
            Instant unconfirmedBefore) {
        this(reconnectGrace, restoredAt, admissionDelayedAt, unconfirmedBefore, "");
    }

    public static ServerAvailability uninterrupted(Duration reconnectGrace) {
        return new ServerAvailability(reconnectGrace, Instant.EPOCH, Instant.EPOCH, Instant.EPOCH);
    }

    /** The start of a timeout that would otherwise start at this time. */
    public Instant servedSince(Instant since) {
        return restoredAt.isAfter(since) ? restoredAt : since;
    }

    /**
     * Until when a connection or a report that is due since this time may be late because of the
     * server. Empty without an interruption or a delay since then.
     */
    public Optional<Instant> excusedUntil(Instant since) {
        Instant limit = servedSince(since).plus(MAX_ADMISSION_DELAY);
        return Optional.of(
                        servedSince(
                                admissionDelayedAt.isBefore(limit) ? admissionDelayedAt : limit))
                .filter(since::isBefore)
                .map(at -> at.plus(reconnectGrace));
    }

    /** Until when an agent is expected back whose connection the server ended at this time. */
    public Instant expectedUntil(Instant lostAt) {
        return excusedUntil(lostAt).orElse(lostAt.plus(reconnectGrace));
    }

    /** Whether there was an interruption after this time, from which agents are still returning. */
    public boolean isRecovering(Instant since, Instant now) {
        return restoredAt.isAfter(since) && now.isBefore(expectedUntil(since));
    }

    /** The same for any interruption, including the start of this replica. */
    public boolean isRecovering(Instant now) {
        return isRecovering(Instant.EPOCH, now);
    }

    /** Whether the stored state of an online agent is known to be current. */
    public boolean confirms(Instant connectedAt) {
        return !connectedAt.isBefore(unconfirmedBefore);
    }

    /**
     * Whether a bake time needs a later heartbeat of the agent's replica. Agents report only
     * changes of their health, so silence is evidence only while that replica is alive. A short
     * bake time needs none, because the rollout would take several times as long.
     */
    public boolean awaitsHeartbeat(ReplicaHeartbeat last, Instant bakeStart, Duration bakeTime) {
        return bakeTime.compareTo(MAX_HEARTBEAT_INTERVAL) > 0
                && !last.replica().equals(observer)
                && last.at().isBefore(bakeStart.plus(bakeTime));
    }

    public boolean confirmsAll() {
        return confirms(Instant.EPOCH);
    }
}
