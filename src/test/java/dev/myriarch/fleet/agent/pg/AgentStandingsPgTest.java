package dev.myriarch.fleet.agent.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.AgentFacets;
import dev.myriarch.fleet.agent.AgentHeatmap;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.AgentStanding;
import dev.myriarch.fleet.agent.AgentState;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.HealthState;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.SharedTrouble;
import dev.myriarch.fleet.agent.SyncState;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.DroppingAgents;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AgentStandingsPgTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final ConfigHash HASH = new ConfigHash("aa".repeat(32));
    private static final String CRASHED = "{\"healthy\":false,\"lastError\":\"no disk\"}";
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentStorePg STORE = new AgentStorePg(DATABASE.database());

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @AfterEach
    void empty() {
        DATABASE.database().update("DELETE FROM agents", _ -> {});
    }

    @Test
    void theWorstThatIsTrueIsTheState() {
        AgentId agent = add(1, AgentKind.COLLECTOR, "a");
        assertThat(state(agent)).isEqualTo(AgentState.NO_FLEET);
        set(agent, "fleet_name = 'edge'");
        assertThat(state(agent)).isEqualTo(AgentState.OK);
        set(agent, "assigned_config_hash = '%1$s', desired_config_hash = '%1$s'");
        assertThat(state(agent)).isEqualTo(AgentState.APPLYING);
        set(agent, "assigned_config_hash = 'other'");
        assertThat(state(agent)).isEqualTo(AgentState.WAITING);
        AgentReports.health(STORE, agent, false, Json.read(CRASHED), NOW);
        assertThat(state(agent)).isEqualTo(AgentState.UNHEALTHY);
        set(agent, "fleet_name = NULL");
        assertThat(state(agent)).isEqualTo(AgentState.NO_FLEET);
        set(agent, "fleet_name = 'edge'");
        set(agent, "online = FALSE");
        assertThat(state(agent)).isEqualTo(AgentState.OFFLINE);
        set(agent, "assignment_error = 'no parameter'");
        assertThat(standing(agent))
                .isEqualTo(
                        new AgentStanding(
                                AgentState.CONFIG_ERROR,
                                "no parameter",
                                "none",
                                HealthState.OFFLINE,
                                SyncState.CONFIG_ERROR,
                                false));
        set(agent, "fleet_name = NULL");
        assertThat(state(agent)).isEqualTo(AgentState.SEVERAL_FLEETS);
        set(agent, "failed_config_hash = '%1$s'");
        assertThat(state(agent)).isEqualTo(AgentState.CONFIG_FAILED);
    }

    @Test
    void troubleOfAnAmbiguousCollectorHasTheTiedFleets() {
        AgentId agent = add(1, AgentKind.COLLECTOR, "a");
        set(agent, "assignment_error = 'fleets a and b both match, with the same priority 0'");
        assertThat(tiedFleets()).containsExactly("a", "b");
        set(agent, "assignment_error = 'fleets a, and and c all match, with the same priority -1'");
        assertThat(tiedFleets()).containsExactly("a", "and", "c");
        set(agent, "fleet_name = 'edge'");
        assertThat(tiedFleets()).as("a template's error with that text").isEmpty();
    }

    private static List<String> tiedFleets() {
        return STORE.troubles(20, FleetScope.EVERYTHING).getFirst().tiedFleets();
    }

    @Test
    void healthAndSyncAreIndependent() {
        AgentId agent = healthy(1);
        set(agent, "assigned_config_hash = 'other', desired_config_hash = '%1$s'");
        assertThat(standing(agent))
                .extracting(AgentStanding::health, AgentStanding::sync)
                .containsExactly(HealthState.HEALTHY, SyncState.WAITING);
        report(agent, CRASHED);
        assertThat(standing(agent))
                .extracting(AgentStanding::health, AgentStanding::sync)
                .containsExactly(HealthState.UNHEALTHY, SyncState.WAITING);
        set(agent, "online = FALSE, assigned_config_hash = '%1$s'");
        assertThat(standing(agent))
                .extracting(AgentStanding::health, AgentStanding::sync)
                .containsExactly(HealthState.OFFLINE, SyncState.PENDING);
    }

    @Test
    void aRestartIsNoTroubleUntilTheGracePeriodEnds() {
        AgentId agent = healthy(1);
        for (String step :
                List.of(",\"status\":\"StatusStopping\"", "", ",\"status\":\"StatusStarting\"")) {
            report(agent, "{\"healthy\":false" + step + "}");
            assertThat(standing(agent).health()).as(step).isEqualTo(HealthState.STARTING);
            assertThat(STORE.troubles(20, FleetScope.EVERYTHING)).isEmpty();
        }
        assertThat(STORE.list(AgentQuery.all().with("health", List.of("unhealthy"))).total())
                .isEqualTo(1);
        StartingCollectorsPg starting = new StartingCollectorsPg(DATABASE.database());
        Instant now = Instant.parse("2026-03-01T10:00:00Z");
        assertThat(StartingCollectorsPg.grace(now, now.minusSeconds(60))).hasMinutes(1);
        assertThat(starting.endGrace(StartingCollectorsPg.grace(now, now.minusSeconds(59))))
                .isEmpty();
        assertThat(StartingCollectorsPg.grace(now, now.minusSeconds(59))).hasHours(1);

        assertThat(starting.endGrace(Duration.ZERO)).containsExactly(agent);
        set(agent, "assigned_config_hash = 'other'");
        assertThat(standing(agent).health()).isEqualTo(HealthState.UNHEALTHY);
        assertThat(standing(agent).cause()).isEqualTo("did not start (no error reported)");

        AgentReports.health(STORE, agent, true, Value.emptyMapping(), NOW);
        report(agent, "{\"healthy\":false}");
        assertThat(standing(agent).health()).isEqualTo(HealthState.STARTING);
    }

    @Test
    void aCollectorThatStartsAfterACrashStaysUnhealthy() {
        AgentId agent = healthy(1);
        report(agent, CRASHED);
        report(agent, "{\"healthy\":false,\"status\":\"StatusStarting\"}");
        assertThat(standing(agent))
                .extracting(AgentStanding::health, AgentStanding::cause)
                .containsExactly(HealthState.UNHEALTHY, "no disk");
    }

    @ParameterizedTest
    @EnumSource(Dropping.Reason.class)
    void collectorsThatDropDataAreOneTroubleUntilTheyRecover(Dropping.Reason reason) {
        Dropping dropping =
                new Dropping(
                        NOW,
                        new ComponentSignal(
                                new ComponentRef(FlowComponentKind.EXPORTER, "otlp/gateway"),
                                FlowSignal.LOGS),
                        reason,
                        false);
        List<AgentId> agents = List.of(healthy(1), healthy(2));
        healthy(3);
        agents.forEach(agent -> DroppingAgents.start(DATABASE.database(), agent, reason));
        AgentId first = agents.getFirst();
        set(first, "assigned_config_hash = 'other'");

        assertThat(standing(first))
                .isEqualTo(
                        new AgentStanding(
                                AgentState.UNHEALTHY,
                                dropping.describe(),
                                "none",
                                HealthState.DROPPING_DATA,
                                SyncState.WAITING,
                                false));
        assertThat(STORE.troubles(20, FleetScope.EVERYTHING))
                .singleElement()
                .extracting(SharedTrouble::isDroppingData, SharedTrouble::agents)
                .containsExactly(true, 2L);
        AgentFacets facets = STORE.facets(AgentQuery.all());
        assertThat(facets.dimensions().get("healthState"))
                .containsExactly(
                        new AgentFacets.Count("dropping_data", 2),
                        new AgentFacets.Count("healthy", 1));
        assertThat(facets.dimensions().get("health"))
                .containsExactly(new AgentFacets.Count("healthy", 3));

        DATABASE.database().update("UPDATE agent_flows SET is_queued = true", Jdbc.Binder.NONE);
        assertThat(standing(first).isQueued())
                .as("an older replica leaves the flag set when the loss begins")
                .isEqualTo(reason == Dropping.Reason.QUEUE_STALLED);
        long queued = reason == Dropping.Reason.QUEUE_STALLED ? 2 : 0;
        assertThat(
                        STORE.map(AgentQuery.all(), 10).cells().stream()
                                .filter(AgentHeatmap.Cell::isQueued)
                                .count())
                .isEqualTo(queued);
        agents.forEach(each ->
                set(
                        each,
                        "non_identifying = non_identifying || jsonb_build_object('k8s.namespace.name', 'a')"));
        assertThat(STORE.workloads(AgentQuery.all()).getFirst().queued()).isEqualTo(queued);

        set(first, "online = FALSE");
        assertThat(standing(first).health()).isEqualTo(HealthState.OFFLINE);
        set(first, "online = TRUE");
        assertThat(standing(first).health()).isEqualTo(HealthState.DROPPING_DATA);
        DroppingAgents.stopAll(DATABASE.database());
        assertThat(standing(first).health()).isEqualTo(HealthState.HEALTHY);
        assertThat(STORE.troubles(20, FleetScope.EVERYTHING)).isEmpty();
    }

    private static AgentId healthy(int number) {
        AgentId agent = add(number, AgentKind.COLLECTOR, "h" + number);
        set(agent, "fleet_name = 'edge'");
        AgentReports.health(STORE, agent, true, Value.emptyMapping(), NOW);
        return agent;
    }

    private static void report(AgentId agent, String unhealthy) {
        AgentReports.health(STORE, agent, false, Json.read(unhealthy), NOW);
    }

    @Test
    void collectorsWithTheSameCauseAreOneTroubleAndFoundByIt() {
        for (int number = 1; number <= 4; number++) {
            AgentId agent = add(number, AgentKind.COLLECTOR, number == 4 ? "B" : "a" + number);
            set(
                    agent,
                    "fleet_name = 'edge', assigned_config_hash = '%1$s', desired_config_hash ="
                            + " '%1$s', failed_config_hash = '%1$s'");
            AgentReports.remoteConfig(
                    STORE,
                    agent,
                    new Reported.RemoteConfig(
                            Optional.of(HASH),
                            RemoteConfigStatus.FAILED,
                            "failed to get config: 'receivers' unknown type: \"x\" for id: \"x/"
                                    + number
                                    + "\"",
                            NOW));
            AgentReports.failed(STORE, agent, HASH);
        }
        add(5, AgentKind.COLLECTOR, "c");
        add(6, AgentKind.UPDATER, "d");

        List<SharedTrouble> troubles = STORE.troubles(20, FleetScope.EVERYTHING);

        assertThat(troubles)
                .extracting(SharedTrouble::state, SharedTrouble::cause, SharedTrouble::agents)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(
                                AgentState.CONFIG_FAILED, "unknown receiver type x", 4L),
                        org.assertj.core.groups.Tuple.tuple(AgentState.NO_FLEET, "", 1L));
        assertThat(troubles.getFirst().examples())
                .extracting(SharedTrouble.Example::hostName)
                .containsExactly("a1", "a2", "a3");
        AgentQuery same = AgentQuery.all().with("cause", List.of("unknown receiver type x"));
        assertThat(STORE.list(same).items())
                .extracting(agent -> agent.description().hostName())
                .containsExactly("a1", "a2", "a3", "B");
        assertThat(STORE.list(AgentQuery.all().page("state", 50, 0)).items().getLast().kind())
                .isEqualTo(AgentKind.UPDATER);
        assertThat(STORE.troubles(1, FleetScope.EVERYTHING)).hasSize(1);
    }

    @Test
    void aCollectorKnowsWhatBecameOfItsUpdate() {
        AgentId collector = add(1, AgentKind.COLLECTOR, "a");
        AgentId updater = add(2, AgentKind.UPDATER, "a");
        set(collector, "fleet_name = 'edge'");
        assertThat(standing(collector).updater()).isEqualTo("none");
        set(updater, "linked_collector = '" + collector + "'");
        assertThat(standing(collector).updater()).isEqualTo("ready");

        AgentReports.health(STORE, updater, true, update("downloading", ""), NOW);
        assertThat(standing(collector))
                .isEqualTo(
                        new AgentStanding(
                                AgentState.OK,
                                "",
                                "updating",
                                HealthState.UNKNOWN,
                                SyncState.UNMANAGED,
                                false));
        AgentReports.health(STORE, updater, true, update("rolled_back", "no disk"), NOW);
        assertThat(standing(collector))
                .isEqualTo(
                        new AgentStanding(
                                AgentState.UPDATE_FAILED,
                                "no disk",
                                "rolled_back",
                                HealthState.UNKNOWN,
                                SyncState.UNMANAGED,
                                false));
        AgentReports.health(STORE, updater, true, update("succeeded", ""), NOW);
        assertThat(standing(collector))
                .isEqualTo(
                        new AgentStanding(
                                AgentState.OK,
                                "",
                                "ready",
                                HealthState.UNKNOWN,
                                SyncState.UNMANAGED,
                                false));

        set(updater, "online = false");
        assertThat(STORE.delete(updater)).isTrue();
        assertThat(standing(collector).updater()).isEqualTo("none");
    }

    @Test
    void aFailedUpdateStopsCountingWhenTheTargetReturnsToTheRunningVersion() {
        AgentId collector = add(1, AgentKind.COLLECTOR, "a");
        AgentId updater = add(2, AgentKind.UPDATER, "a");
        set(collector, "fleet_name = 'edge', version = '1.0.0', target_version = '1.1.0'");
        set(updater, "linked_collector = '" + collector + "'");
        Value failed =
                Json.read(
                        """
                        {"healthy":true,"components":{"dev.myriarch.update":{"healthy":true,"status":"rolled_back",
                          "lastError":"no disk","components":{"version":{"status":"v1.1.0"}}}}}
                        """);
        AgentReports.health(STORE, updater, true, failed, NOW);
        assertThat(standing(collector).state()).isEqualTo(AgentState.UPDATE_FAILED);

        set(collector, "target_version = '1.0.0'");
        assertThat(standing(collector).state()).isEqualTo(AgentState.OK);
        assertThat(standing(collector).updater()).isEqualTo("ready");

        set(collector, "target_version = '1.1.0'");
        assertThat(standing(collector).state()).isEqualTo(AgentState.UPDATE_FAILED);
        set(collector, "version = '1.1.0'");
        assertThat(standing(collector).state())
                .as("another distribution failed")
                .isEqualTo(AgentState.UPDATE_FAILED);
    }

    private static Value update(String phase, String error) {
        return Json.read(
                """
                {"healthy":true,"components":{"dev.myriarch.update":{"healthy":true,"status":"%s","lastError":"%s"}}}
                """
                        .formatted(phase, error));
    }

    private static AgentStanding standing(AgentId agent) {
        return Objects.requireNonNull(STORE.standings(List.of(agent)).get(agent));
    }

    private static AgentState state(AgentId agent) {
        return standing(agent).state();
    }

    private static AgentId add(int number, AgentKind kind, String host) {
        AgentId id = new AgentId(new UUID(0, number));
        Description description =
                new Description(Map.of(), Map.of("host.name", host), Map.of(), Map.of(), 0);
        AgentReports.describe(STORE, id, kind, description, "none", NOW);
        AgentReports.online(STORE, id, "r1", "websocket", "10.0.0.1", NOW);
        return id;
    }

    private static void set(AgentId agent, String columns) {
        DATABASE.database()
                .update(
                        "UPDATE agents SET " + columns.formatted(HASH.hex()) + " WHERE id = ?",
                        parameters -> parameters.uuid(agent.uuid()));
    }
}
