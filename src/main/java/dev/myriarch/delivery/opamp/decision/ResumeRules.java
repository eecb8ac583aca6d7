package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.ResumePoint;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether an agent continues on a new connection without resending its full state. A client
 * numbers every message that it tries to send, so a message that is lost at the close leaves a gap.
 */
public final class ResumeRules {
    /**
     * A resume point expires, because an agent that restarts while it is disconnected numbers its
     * messages from the start, and can reach the stored sequence number by chance.
     */
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    /** A client that starts sends its full state with the number 0 or 1. */
    private static final long MAX_INITIAL_SEQUENCE = 1;

    private ResumeRules() {}

    /** Whether all reports are stored, and the session waits for nothing that only it knows of. */
    public static boolean isSettled(SessionState state) {
        StateRequests asked = state.asked();
        KnownAgent agent = state.agent();
        return agent.stored()
                && state.lastSequence().orElse(0) > MAX_INITIAL_SEQUENCE
                && !asked.fullStateWanted()
                && !asked.fullStateAwaited()
                && asked.componentsAt().isEmpty()
                && state.collector().restart().isEmpty()
                && agent.upkeep().temporaryChange().isEmpty()
                // StaleApplying starts its timer when the agent repeats this status.
                && agent.remoteConfig()
                        .filter(last -> last.status() == RemoteConfigStatus.APPLYING)
                        .isEmpty();
    }

    /**
     * Whether the first message of a connection continues from the stored resume point.
     *
     * @param fingerprint this replica's, as in {@link ResumePoint}
     */
    public static boolean resumes(
            Agent stored, Peer peer, AgentMessage first, String fingerprint, Instant now) {
        return stored.connection()
                        .resumePoint()
                        .filter(point -> first.sequence() == point.sequence() + 1)
                        .filter(point -> point.fingerprint().equals(fingerprint))
                        .isPresent()
                && stored.connection()
                        .disconnectedAt()
                        .filter(now.minus(MAX_AGE)::isBefore)
                        .isPresent()
                && peer.transport() == OpampTransport.WEBSOCKET
                && stored.credential().equals(peer.credential().credential())
                && stored.connection().remoteAddress().equals(Optional.of(peer.remoteAddress()))
                && stored.upkeep().conflict().isEmpty()
                && !stored.assignment().offer().isRestored()
                // A session learns the cause of bad health from a report only.
                && stored.reported().healthy().orElse(true);
    }

    /**
     * The new session of an agent that {@link #resumes}, as if it had repeated its stored state.
     */
    public static SessionState resumed(SessionState start, AgentMessage first) {
        CollectorWatch watch = start.collector();
        AnnouncedHealth health =
                watch.told().healthy().map(watch.told()::reported).orElse(watch.told());
        return start.withSequence(first.sequence() - 1).withCollector(watch.withTold(health));
    }

    /**
     * The new session of any other agent. A client that reconnects sends only what has changed, so
     * a description in its first message does not make that message a full state.
     */
    public static SessionState notResumed(SessionState start, AgentMessage first) {
        return start.withFullStateWanted(
                start.agent().stored()
                        && start.transport() == OpampTransport.WEBSOCKET
                        && first.report().description().isPresent()
                        && first.sequence() > MAX_INITIAL_SEQUENCE);
    }
}
