package dev.myriarch.fleet.agent;

import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Whether and how an agent is connected.
 *
 * @param replica the replica that holds the connection, or held the last one
 * @param transport {@code websocket} or {@code http}
 * @param remoteAddress address without port
 * @param reason why it ended, in words, where {@code cause} does not say it all; else empty
 * @param shortRuns how many connections in a row ended within {@link #SHORT_RUN}
 * @param resumePoint present from an orderly close until the next connection
 */
public record Connection(
        boolean online,
        Optional<String> replica,
        Optional<String> transport,
        Optional<String> remoteAddress,
        Optional<Instant> connectedAt,
        Optional<Instant> disconnectedAt,
        Optional<DisconnectCause> cause,
        Optional<Instant> lastSeenAt,
        String reason,
        int shortRuns,
        Optional<ResumePoint> resumePoint) {
    /** The longest time between two connections that a rollout does not count as an outage. */
    public static final Duration SHORT_GAP = Duration.ofSeconds(30);

    /** How the reason starts when the server refused an attempt to reconnect. */
    public static final String REFUSED = "refused";

    /** A connection that ends sooner counts towards a crash loop. */
    public static final Duration SHORT_RUN = Duration.ofMinutes(5);

    /** Short runs in a row that make a crash loop. */
    public static final int CRASH_LOOP_RUNS = 3;

    /** Whether the agent is offline after several short runs. */
    public boolean isCrashLooping() {
        return !online && shortRuns >= CRASH_LOOP_RUNS;
    }
}
