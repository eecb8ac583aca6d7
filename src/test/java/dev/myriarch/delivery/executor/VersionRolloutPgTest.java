package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.preview.RolloutNotice;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.VersionFit;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rollouts of versions that somebody outside carries out, from the plan to the end. */
class VersionRolloutPgTest {
    private static final String MANUAL = "{executor: manual}";
    private static final String POLICY = "{healthWait: 30s, applyTimeout: 10m}";

    private final VersionLab lab = new VersionLab();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void aNewTargetInGitReachesEveryCollector() {
        apply("r1", "0.149.0");
        lab.report(1, "0.149.0");
        lab.report(2, "0.149.0");
        lab.run();
        assertThat(lab.newest()).as("everybody has the target").isEmpty();

        apply("r2", "0.149.1");
        lab.run();
        lab.awaitStates("host-1 in_progress", "host-2 in_progress");
        assertThat(lab.rollout().change().to()).isEqualTo("0.149.1");

        lab.report(1, "0.149.1");
        lab.report(2, "0.149.1");
        lab.awaitStates("host-1 verifying", "host-2 verifying");
        lab.clock().advance(Duration.ofSeconds(31));
        lab.await("the end", each -> each.state().status() == RolloutStatus.COMPLETED);
        lab.run();
        assertThat(lab.rollouts().live()).isEmpty();
        assertThat(lab.audit()).containsExactly("rollout.create");
    }

    @Test
    void aRollbackAsksForWhatEachCollectorHadBefore() {
        apply("r1", "0.149.1");
        lab.report(1, "0.149.0");
        lab.report(2, "0.148.0");
        lab.run();
        lab.awaitStates("host-1 in_progress", "host-2 in_progress");
        lab.report(1, "0.149.1");
        lab.report(2, "0.149.1");
        lab.awaitStates("host-1 verifying", "host-2 verifying");

        lab.act(OperatorAction.ROLLBACK);
        lab.await(
                "two on their way back",
                rollout ->
                        lab.targetsOf(rollout).stream()
                                .allMatch(
                                        each -> each.observations().returningSince().isPresent()));
        lab.report(1, "0.149.0");
        lab.report(2, "0.148.0");
        lab.await("the way back", each -> each.state().status() == RolloutStatus.ROLLED_BACK);
        assertThat(lab.states()).containsExactly("host-1 rolled_back", "host-2 rolled_back");

        lab.run();
        assertThat(lab.rollouts().live()).as("nobody is asked again by itself").isEmpty();
    }

    @Test
    void pauseOutlastsARenameAndAFixOfTheConfigurationButNotAnotherVersion() {
        applyFleet("r1", "f", "0.149.1", "logs");
        lab.report(1, "0.148.0");
        lab.run();
        lab.awaitStates("host-1 in_progress");
        lab.act(OperatorAction.PAUSE, "looks wrong");

        assertThat(applyFleet("r2", "g", "0.149.1", "traces").orElseThrow().reason())
                .contains("rejects the configuration", "paused: looks wrong");
        assertThat(applyFleet("r3", "g", "0.149.1", "logs").map(Rollout.State::status))
                .contains(RolloutStatus.PAUSED);
        assertThat(applyFleet("r4", "g", "0.149.2", "logs").map(Rollout.State::status))
                .contains(RolloutStatus.RUNNING);
    }

    @Test
    void fixOfTheConfigurationEndsNoPauseThatAnOperatorHasAdded() {
        applyFleet("r1", "f", "0.149.1", "traces");
        lab.report(1, "0.148.0");
        lab.run();
        assertThat(lab.act(OperatorAction.PAUSE, "").state().reason())
                .contains("rejects the configuration");

        assertThat(applyFleet("r2", "f", "0.149.1", "logs").map(Rollout.State::status))
                .contains(RolloutStatus.PAUSED);
    }

    @Test
    void planEndsAPauseOnlyForAnotherVersion() {
        lab.apply(
                "r1",
                fleet("f", "0.149.1")
                        .object(
                                "Fleet",
                                "other",
                                "priority: 10\nselector: {matchAttributes: {host.name: host-2}}\nblueprint: b"));
        lab.report(1, "0.149.0");
        lab.report(2, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 in_progress");
        lab.act(OperatorAction.PAUSE);

        assertThat(notices(fleet("f", "0.149.1"))).as("host-2 moves in").isEmpty();
        assertThat(notices(fleet("f", "0.149.2"))).containsExactly(RolloutNotice.Kind.PAUSE_ENDS);
        assertThat(notices(fleet("g", "0.149.1"))).containsExactly(RolloutNotice.Kind.PAUSE_STAYS);

        lab.apply("r2", fleet("f", "0.149.1"));
        lab.run();
        assertThat(lab.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
    }

    private List<RolloutNotice.Kind> notices(TestRepository repository) {
        return lab
                .previewer()
                .of(repository.snapshot("next"), _ -> Optional.empty())
                .notices()
                .stream()
                .map(RolloutNotice::kind)
                .toList();
    }

    private static TestRepository fleet(String name, String version) {
        return fleet(name, version, TestRepository.MINIMAL_CONFIG);
    }

    private static TestRepository fleet(String name, String version, String config) {
        return TestRepository.empty()
                .blueprint("b", config)
                .object(
                        "Fleet",
                        name,
                        "selector: {}\nblueprint: b\ncollector: {version: '%s'}\nupdate: %s"
                                .formatted(version, MANUAL));
    }

    /** Release 0.149 rejects the signal {@code traces} in this receiver. */
    private Optional<Rollout.State> applyFleet(
            String revision, String fleet, String version, String signal) {
        String config =
                """
                receivers: {fluentforward: {endpoint: "localhost:24224"}}
                exporters: {nop: {}}
                service: {pipelines: {%s: {receivers: [fluentforward], exporters: [nop]}}}
                """
                        .formatted(signal);
        lab.apply(revision, fleet(fleet, version, config));
        lab.run();
        return lab.rollouts().findLive(fleet, RolloutKind.VERSION).map(Rollout::state);
    }

    @Test
    void versionRolloutFollowsADeletedFreezeWhateverItsName() {
        String frozen =
                "freezes: [{name: \"sale\\0\", from: '2000-01-01T00:00', to: '2100-01-01T00:00'}]";
        lab.apply("r1", "0.149.1", MANUAL, frozen, "");
        lab.report(1, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 waiting_window");

        apply("r2", "0.149.1");
        lab.awaitStates("host-1 in_progress");
    }

    @Test
    void anotherTargetTakesThePlaceOfARollout() {
        apply("r1", "0.149.1");
        lab.report(1, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 in_progress");
        Rollout first = lab.rollout();

        apply("r2", "0.150.0");
        lab.run();

        assertThat(lab.rollouts().find(first.id()).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.SUPERSEDED);
        assertThat(lab.rollout().change().to()).isEqualTo("0.150.0");
    }

    @Test
    void aFleetWithoutATargetEndsItsRollout() {
        apply("r1", "0.149.1");
        lab.report(1, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 in_progress");

        apply("r2", "");
        lab.run();

        assertThat(lab.rollouts().live()).isEmpty();
        assertThat(lab.newest().orElseThrow().state().reason())
                .isEqualTo("the fleet no longer manages the collector version");
    }

    @Test
    void aVersionThatOnlyBeginsLikeTheTargetIsNotTheTarget() {
        apply("r1", "1.10.0");
        lab.report(1, "1.9.0");
        lab.report(2, "1.1.0");
        lab.report(3, "v1.10.0");
        lab.report(4, "1.9");
        lab.run();
        lab.awaitStates("host-1 in_progress", "host-2 in_progress", "host-4 in_progress");

        lab.report(1, "1.10.0");
        lab.report(2, "1.100.0");
        lab.awaitStates("host-1 verifying", "host-2 in_progress", "host-4 in_progress");
    }

    @Test
    void aBridgeIsLeftOutAndThatIsToldOnceInEachTerm() {
        apply("r1", "0.149.1");
        lab.report(1, "0.149.0");
        lab.report(2, AgentKind.BRIDGE, "0.100.0");
        lab.run();
        lab.run();
        lab.awaitStates("host-1 in_progress");
        assertThat(lab.audit()).containsExactly("rollout.create", "agent.bridge_held_back refused");

        lab.beginTerm();
        lab.run();
        assertThat(lab.audit()).hasSize(3);
    }

    /** Release 0.149 has no traces in this receiver; of 0.148 nothing is known. */
    @Test
    void aVersionThatDoesNotTakeTheConfigurationWaitsForGitOrAReason() {
        String config =
                """
                receivers: {fluentforward: {endpoint: "localhost:24224"}}
                exporters: {nop: {}}
                service: {pipelines: {%s: {receivers: [fluentforward], exporters: [nop]}}}
                """;
        lab.apply("r1", "0.149.1", MANUAL, POLICY, "", config.formatted("traces"));
        lab.report(1, "0.148.0");
        lab.run();
        lab.run();
        assertThat(lab.states()).containsExactly("host-1 pending");
        assertThat(lab.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.rollout().state().reason())
                .startsWith("0.149.1 rejects the configuration: ")
                .contains("fluentforward", "Blueprint-b.yaml:");
        assertThatThrownBy(() -> lab.act(OperatorAction.RESUME, ""))
                .hasMessageContaining("give a reason to continue");
        int fits = lab.fits();
        lab.run();
        assertThat(lab.fits()).as("the same revision is not rendered again").isEqualTo(fits);
        lab.clock().advance(Duration.ofMinutes(1));
        lab.run();
        assertThat(lab.fits()).as("agents may have left").isEqualTo(fits + 1);

        lab.apply("r2", "0.149.1", MANUAL, POLICY, "", config.formatted("logs"));
        lab.run();
        lab.awaitStates("host-1 in_progress");

        lab.apply("r3", "0.149.2", MANUAL, POLICY, "", config.formatted("traces"));
        lab.run();
        assertThat(lab.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
        lab.act(OperatorAction.RESUME);
        lab.awaitStates("host-1 in_progress");
        assertThat(lab.audit()).contains("rollout.resume refused", "rollout.resume");
    }

    @Test
    void aVersionThatWaitsForAFixResumesOnceTheFixHasRolledOut() {
        String config =
                """
                receivers: {fluentforward: {endpoint: "localhost:24224"}}
                exporters: {nop: {}}
                service: {pipelines: {%s: {receivers: [fluentforward], exporters: [nop]}}}
                """;
        lab.apply("r1", "0.149.1", MANUAL, POLICY, "", config.formatted("traces"));
        lab.report(1, "0.148.0");
        lab.run();
        Rollout version = lab.rollout();

        lab.apply("r2", "0.149.1", MANUAL, POLICY, "", config.formatted("logs"));
        FleetInDatabase.letAllLack(lab.database());
        lab.leader().runner().configPlans().plan();
        lab.leader().plans().plan();
        assertThat(lab.rollouts().live()).hasSize(2);
        assertThat(lab.rollouts().find(version.id()).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.PAUSED);

        lab.database()
                .update(
                        "UPDATE rollouts SET status = 'completed' WHERE kind = 'config'",
                        Jdbc.Binder.NONE);
        lab.leader().plans().plan();
        assertThat(lab.rollout().state().status()).isEqualTo(RolloutStatus.RUNNING);
    }

    /** The exporter {@code prometheus} got the setting {@code keepalive} after 0.149. */
    @Test
    void whoeverGoesBackWouldHaveAConfigurationThatTheVersionDoesNotTake() {
        String config =
                """
                receivers: {nop: {}}
                exporters: {prometheus: {endpoint: "localhost:8889"%s}}
                service: {pipelines: {metrics: {receivers: [nop], exporters: [prometheus]}}}
                """;
        lab.apply("r1", "0.149.0", MANUAL, POLICY, "", config.formatted(""));
        lab.report(1, "0.149.0");
        lab.run();
        lab.apply("r2", "0.161.0", MANUAL, POLICY, "", config.formatted(", keepalive: {idle: 5s}"));
        lab.run();

        lab.awaitStates("host-1 in_progress");
        assertThat(lab.rollouts().events(lab.rollout().id(), Long.MAX_VALUE, 100))
                .extracting(RolloutStore.NumberedEvent::event)
                .filteredOn(event -> event.type().equals("config_one_way"))
                .singleElement()
                .satisfies(event ->
                        assertThat(event.text()).contains("keepalive", "Blueprint-b.yaml:"));
    }

    @Test
    void aMoveThatAddsTheComponentsOfContentCountersIsOneWay() {
        lab.apply(
                "r1",
                TestRepository.empty()
                        .blueprint(
                                "b",
                                """
                                receivers: {nop: {}}
                                exporters: {otlp_http: {endpoint: "https://backend.example"}}
                                service: {pipelines: {logs: {receivers: [nop], exporters: [otlp_http]}}}
                                """)
                        .object(
                                "Fleet",
                                "f",
                                "selector: {}\nblueprint: b\nselfTelemetry: {enabled: true, contents: {}}"));
        lab.report(1, "0.164.0");
        AgentReports.components(
                lab.agents(),
                VersionLab.id(1),
                ConfigHash.of(new byte[1]),
                withConnector("count"),
                VersionLab.NOW);

        assertThat(oneWay(Optional.of(withConnector("forward"))))
                .singleElement()
                .asString()
                .contains("content counters", "connector forward");
        assertThat(oneWay(Optional.of(withConnector("count")))).isEmpty();
        assertThat(oneWay(Optional.empty())).isEmpty();
    }

    private List<String> oneWay(Optional<Map<String, List<String>>> target) {
        Snapshot snapshot = lab.snapshot().current().orElseThrow();
        return new VersionFit(lab.agents())
                .check(
                        new FleetSource(snapshot, snapshot.fleets().getFirst()),
                        List.of(VersionLab.id(1)),
                        "0.164.1",
                        target.map(ComponentSet::new))
                .oneWay();
    }

    private static Map<String, List<String>> withConnector(String type) {
        return Map.of(
                "receivers", List.of("nop"),
                "processors", List.of("filter"),
                "connectors", List.of(type),
                "exporters", List.of("nop", "otlp_http"));
    }

    private void apply(String revision, String version) {
        lab.apply(revision, version, MANUAL, POLICY, "");
    }
}
