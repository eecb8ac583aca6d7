package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.platform.domain.AgentKind;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The connection and replica that a message arrived on, as they are stored with the agent.
 *
 * @param replica that the agent is connected to
 * @param connection that the agent belongs to, as in {@link AgentWrite.Online}
 * @param onlyReplica no other replica runs, so this one receives every message of the agent
 */
public record MessageOrigin(
        Peer peer, String replica, Optional<UUID> connection, boolean onlyReplica) {
    public AgentWrite.Online online() {
        return new AgentWrite.Online(
                replica, peer.transport().text(), peer.remoteAddress(), connection);
    }

    /** What the agent says of itself, with the labels of its token. */
    public AgentWrite describe(
            AgentKind kind, AgentMessage.DescriptionReport report, long capabilities) {
        Map<String, String> labels = peer.credential().labels();
        return new AgentWrite.Describe(
                kind,
                new Description(
                        report.identifying(),
                        report.nonIdentifying(),
                        labels,
                        labels,
                        capabilities),
                peer.credential().credential(),
                Optional.of(online()));
    }
}
