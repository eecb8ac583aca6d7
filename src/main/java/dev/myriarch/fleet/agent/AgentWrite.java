package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A change of one stored agent, for {@link AgentStore#write}. */
public sealed interface AgentWrite {
    /**
     * What the agent says of itself; it is registered when it is new. Credential and labels are set
     * then only, or when an administrator released the agent (its credential is empty). An agent
     * that became a bridge forgets its effective configuration.
     *
     * @param online how it is connected, stored with an agent that is new
     */
    record Describe(
            AgentKind kind, Description description, String credential, Optional<Online> online)
            implements AgentWrite {}

    /**
     * The agent is connected since now.
     *
     * @param connection the one that it belongs to; empty when any may speak for it, as with polls
     */
    record Online(String replica, String transport, String remoteAddress, Optional<UUID> connection)
            implements AgentWrite {}

    record Capabilities(long capabilities) implements AgentWrite {}

    record Health(boolean healthy, Value tree) implements AgentWrite {}

    /** Stores the body under its hash where it is not yet, and points the agent to it. */
    record EffectiveConfig(ConfigHash hash, byte[] body, String contentType)
            implements AgentWrite {}

    record RemoteConfig(Reported.RemoteConfig status) implements AgentWrite {}

    /** It counts for as long as the agent has its offer and its report. */
    record Proof(ConfigProof proof) implements AgentWrite {}

    /** The hash was offered once more, as an operator wanted: from now on its failures count. */
    record Offered(ConfigHash hash) implements AgentWrite {}

    /** Marks the hash as failed and stores the error, when it still is the desired one. */
    record Failed(ConfigFailure failure) implements AgentWrite {}

    /** Takes the mark of the hash away. */
    record NotFailed(ConfigHash hash) implements AgentWrite {}

    /**
     * What the collector contains. The set is kept under the SHA-256 of its content, computed here.
     * The hash that the agent gives it cannot be checked, as every client computes it in its own
     * way; were sets found by it, one agent could store a wrong set for all others of its version.
     * So it only says whether this very agent still has the set that it reported before.
     *
     * @param reported what the agent calls the set
     * @param components kind (receivers, …) to types
     */
    record Components(ConfigHash reported, Map<String, List<String>> components)
            implements AgentWrite {
        public Components {
            components = Map.copyOf(components);
        }
    }

    /** Stores these fields, and leaves the others. */
    record Fields(ReportedFields fields) implements AgentWrite {}

    /** Of this agent; not stored when the agent is gone. */
    record Event(AgentEvent event) implements AgentWrite {}
}
