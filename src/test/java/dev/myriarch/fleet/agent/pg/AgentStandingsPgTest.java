package dev.myriarch.fleet.agent.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.AgentStanding;
import dev.myriarch.fleet.agent.AgentState;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.SharedTrouble;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestDatabase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AgentStandingsPgTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final ConfigHash HASH = new ConfigHash("aa".repeat(32));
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
        AgentReports.health(STORE, agent, false, Json.read("{\"healthy\":false}"), NOW);
        assertThat(state(agent)).isEqualTo(AgentState.UNHEALTHY);
        set(agent, "fleet_name = NULL");
        assertThat(state(agent)).isEqualTo(AgentState.NO_FLEET);
        set(agent, "fleet_name = 'edge'");
        set(agent, "online = FALSE");
        assertThat(state(agent)).isEqualTo(AgentState.OFFLINE);
        set(agent, "assignment_error = 'no parameter'");
        assertThat(standing(agent))
                .isEqualTo(new AgentStanding(AgentState.CONFIG_ERROR, "no parameter", "none"));
        set(agent, "fleet_name = NULL");
        assertThat(state(agent)).isEqualTo(AgentState.SEVERAL_FLEETS);
        set(agent, "failed_config_hash = '%1$s'");
        assertThat(state(agent)).isEqualTo(AgentState.CONFIG_FAILED);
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
        assertThat(standing(collector)).isEqualTo(new AgentStanding(AgentState.OK, "", "updating"));
        AgentReports.health(STORE, updater, true, update("rolled_back", "no disk"), NOW);
        assertThat(standing(collector))
                .isEqualTo(new AgentStanding(AgentState.UPDATE_FAILED, "no disk", "rolled_back"));
        AgentReports.health(STORE, updater, true, update("succeeded", ""), NOW);
        assertThat(standing(collector)).isEqualTo(new AgentStanding(AgentState.OK, "", "ready"));

        set(updater, "online = false");
        assertThat(STORE.delete(updater)).isTrue();
        assertThat(standing(collector).updater()).isEqualTo("none");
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
