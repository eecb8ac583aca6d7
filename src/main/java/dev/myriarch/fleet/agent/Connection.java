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
        String reason) {
    /** The longest time between two connections that a rollout does not count as an outage. */
    public static final Duration SHORT_GAP = Duration.ofSeconds(30);
}
