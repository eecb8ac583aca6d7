package dev.myriarch.fleet.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.agent.pg.HostStorePg;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.AssignmentStore;
import dev.myriarch.fleet.assignment.RenderedConfigStore;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The inventory behind the API, with {@link SampleAgents#healthy()} as its only agent at first. */
final class StoredAgents {
    /** What the fleet of the sample renders. */
    static final String TEXT = "receivers: {}\n";

    static final ConfigHash RENDERED = ConfigHash.of(TEXT.getBytes(StandardCharsets.UTF_8));
    private static final List<String> TABLES =
            List.of(
                    "agents",
                    "agent_events",
                    "component_sets",
                    "effective_configs",
                    "rendered_configs");

    final AgentStorePg agents;
    final RenderedConfigStorePg configs;
    private final AssignmentStorePg assignments;

    StoredAgents(TestDatabase test) {
        test.clear(TABLES);
        agents = new AgentStorePg(test.database());
        configs = new RenderedConfigStorePg(test.database());
        assignments = new AssignmentStorePg(test.database());
        configs.put(
                new RenderedConfigStore.RenderedConfig(
                        RENDERED,
                        TEXT.getBytes(StandardCharsets.UTF_8),
                        "edge",
                        "b",
                        "r1",
                        List.of("b"),
                        ConfigSteps.NONE),
                SampleAgents.NOW);
        register(SampleAgents.ID, SampleAgents.description(SampleAgents.CAPABILITIES));
        online(SampleAgents.ID, SampleAgents.NOW);
        hit(
                AgentReports.health(
                        agents, SampleAgents.ID, true, Value.emptyMapping(), SampleAgents.NOW));
        assign(SampleAgents.ID, Optional.of("edge"), Optional.of(RENDERED), Optional.of(RENDERED));
        hit(
                AgentReports.remoteConfig(
                        agents,
                        SampleAgents.ID,
                        new Reported.RemoteConfig(
                                Optional.of(RENDERED),
                                RemoteConfigStatus.APPLIED,
                                "",
                                SampleAgents.NOW)));
    }

    void register(AgentId id, Description description) {
        hit(
                AgentReports.describe(
                        agents, id, AgentKind.COLLECTOR, description, "token:1", SampleAgents.NOW));
    }

    /** A collector that said nothing but who it is. */
    void register(AgentId id, String host, Map<String, String> others) {
        register(id, new Description(Map.of("host.name", host), others, Map.of(), Map.of(), 0));
    }

    void online(AgentId id, Instant at) {
        hit(AgentReports.online(agents, id, "replica-1", "websocket", "192.0.2.1", at));
    }

    void offline(AgentId id) {
        hit(
                AgentReports.offline(
                        agents, id, "replica-1", DisconnectCause.NETWORK, SampleAgents.NOW));
    }

    void assign(
            AgentId id,
            Optional<String> fleet,
            Optional<ConfigHash> assigned,
            Optional<ConfigHash> desired) {
        assign(id, fleet, assigned, desired, "");
    }

    void assign(
            AgentId id,
            Optional<String> fleet,
            Optional<ConfigHash> assigned,
            Optional<ConfigHash> desired,
            String error) {
        Assignment before = agents.find(id).orElseThrow().assignment();
        hit(
                assignments.compareAndSet(
                        new AssignmentStore.Swap(
                                id,
                                before,
                                new AssignmentChange(
                                        Map.of("site", "berlin"),
                                        fleet,
                                        assigned,
                                        desired,
                                        Optional.empty(),
                                        error),
                                List.of()),
                        SampleAgents.NOW));
    }

    static void hit(boolean hit) {
        assertThat(hit).isTrue();
    }

    static AgentHandlers.ActionStores actionStores(Database transaction) {
        return new AgentHandlers.ActionStores(
                new AgentStorePg(transaction),
                new HostCredentialStorePg(transaction),
                new HostStorePg(transaction),
                new AuditLogPg(transaction));
    }
}
