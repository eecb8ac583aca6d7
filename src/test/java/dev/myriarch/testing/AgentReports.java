package dev.myriarch.testing;

import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ReportedField;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores what an agent would report, for tests that need no conversation. Each answers whether the
 * agent is there.
 */
public final class AgentReports {
    private AgentReports() {}

    /** Registers the agent when it is new. */
    public static boolean describe(
            AgentStore store,
            AgentId id,
            AgentKind kind,
            Description description,
            String credential,
            Instant now) {
        return store.write(
                id,
                List.of(new AgentWrite.Describe(kind, description, credential, Optional.empty())),
                now);
    }

    public static boolean online(
            AgentStore store,
            AgentId id,
            String replica,
            String transport,
            String remoteAddress,
            Instant now) {
        return store.write(
                id,
                List.of(new AgentWrite.Online(replica, transport, remoteAddress, Optional.empty())),
                now);
    }

    /** Only when {@code replica} still holds the agent. */
    public static boolean offline(
            AgentStore store, AgentId id, String replica, DisconnectCause cause, Instant now) {
        return store.disconnect(
                id,
                new AgentStore.Holder(replica, Optional.empty()),
                new AgentStore.Disconnection(
                        cause, "", Optional.empty(), List.of(), Optional.empty()),
                now);
    }

    public static boolean capabilities(
            AgentStore store, AgentId id, long capabilities, Instant now) {
        return store.write(id, List.of(new AgentWrite.Capabilities(capabilities)), now);
    }

    public static boolean health(
            AgentStore store, AgentId id, boolean healthy, Value tree, Instant now) {
        return store.write(id, List.of(new AgentWrite.Health(healthy, tree)), now);
    }

    public static boolean packages(
            AgentStore store, AgentId id, PackageReport report, Instant now) {
        ReportedFields fields = ReportedFields.NONE.with(ReportedField.PACKAGES, report);
        return store.write(id, List.of(new AgentWrite.Fields(fields)), now);
    }

    public static boolean effectiveConfig(
            AgentStore store,
            AgentId id,
            ConfigHash hash,
            byte[] body,
            String contentType,
            Instant now) {
        return store.write(
                id, List.of(new AgentWrite.EffectiveConfig(hash, body, contentType)), now);
    }

    public static boolean remoteConfig(AgentStore store, AgentId id, Reported.RemoteConfig status) {
        return store.write(id, List.of(new AgentWrite.RemoteConfig(status)), status.at());
    }

    public static boolean components(
            AgentStore store,
            AgentId id,
            ConfigHash reported,
            Map<String, List<String>> components,
            Instant now) {
        return store.write(id, List.of(new AgentWrite.Components(reported, components)), now);
    }

    /**
     * Marks the configuration as failed with the last reported error, when it still is the desired
     * one.
     */
    public static boolean failed(AgentStore store, AgentId id, ConfigHash hash) {
        ConfigFailure failure =
                store.find(id)
                        .flatMap(agent -> agent.reported().remoteConfig())
                        .map(status -> new ConfigFailure(hash, status.error(), status.at()))
                        .orElse(new ConfigFailure(hash, "", Instant.EPOCH));
        return store.write(id, List.of(new AgentWrite.Failed(failure)), Instant.EPOCH);
    }
}
