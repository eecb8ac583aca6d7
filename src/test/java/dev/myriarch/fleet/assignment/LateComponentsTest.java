package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.fleet.assignment.AssignmentDecider.Decision;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.InventoryAgents;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** An agent reports its components after it was offered the content counters. */
final class LateComponentsTest {
    private static final Snapshot GOOD = revision("r1");
    private static final AssignmentHistory AT_REST = TestRevisions.none(GOOD);
    private static final AssignmentHistory ROLLED_BACK =
            TestRevisions.inMemory(
                    revision("r2"),
                    Map.of(
                            "f",
                            FleetRevisions.none("f")
                                    .settled("r1", Instant.EPOCH)
                                    .decided(
                                            new UUID(0, 1),
                                            "r2",
                                            Instant.EPOCH,
                                            FleetRevisions.State.STOPPED,
                                            () -> false)),
                    List.of(GOOD));

    @Test
    void collectorWithoutAComponentGetsTheSameRevisionWithoutTheCountersAtOnce() {
        for (AssignmentHistory history : List.of(AT_REST, ROLLED_BACK)) {
            Agent offered = offered(history);

            for (Agent agent : List.of(offered, reporting(offered, RemoteConfigStatus.FAILED))) {
                assertThat(desired(decide(agent, withConnector("count"), history)))
                        .contains("r1.example")
                        .doesNotContain(ContentBranch.INPUT);
            }
        }
    }

    @Test
    void collectorWithAllComponentsKeepsItsOffer() {
        for (AssignmentHistory history : List.of(AT_REST, ROLLED_BACK)) {
            Agent agent = offered(history);

            assertThat(decide(agent, withConnector("forward"), history).change().desired())
                    .isEqualTo(agent.assignment().desired());
        }
    }

    @Test
    void collectorThatIsRolledBackToABuildWithoutAComponentLosesTheAppliedCountersAtOnce() {
        Agent agent = reporting(offered(AT_REST), RemoteConfigStatus.APPLIED);

        assertThat(desired(decide(agent, withConnector("count"), AT_REST)))
                .contains("r1.example")
                .doesNotContain(ContentBranch.INPUT);
    }

    @Test
    void collectorThatGainsTheComponentGetsTheCountersOnlyByARollout() {
        AssignmentChange first = decide(offered(AT_REST), withConnector("count"), AT_REST).change();
        Agent agent =
                TestAgents.linux(
                        1, TestAgents.assignment(first.fleet(), first.assigned(), first.desired()));

        AssignmentChange next = decide(agent, withConnector("forward"), AT_REST).change();

        assertThat(next.assigned()).isNotEqualTo(first.assigned());
        assertThat(next.desired()).isEqualTo(first.desired());
    }

    private static Agent offered(AssignmentHistory history) {
        Decision first = decide(TestAgents.linux(1, TestAgents.NONE), Optional.empty(), history);
        assertThat(desired(first)).contains("r1.example", ContentBranch.INPUT);
        AssignmentChange change = first.change();
        return TestAgents.linux(
                1, TestAgents.assignment(change.fleet(), change.assigned(), change.desired()));
    }

    private static Agent reporting(Agent agent, RemoteConfigStatus status) {
        var report =
                new Reported.RemoteConfig(agent.assignment().desired(), status, "", TestAgents.NOW);
        return InventoryAgents.with(
                agent,
                new Reported(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(report),
                        Optional.empty(),
                        ReportedFields.NONE));
    }

    private static String desired(Decision decision) {
        RenderedConfig desired =
                decision.renderings().stream()
                        .filter(each ->
                                decision.change().desired().equals(Optional.of(each.hash())))
                        .findFirst()
                        .orElseThrow();
        return new String(desired.body(), StandardCharsets.UTF_8);
    }

    private static Optional<ComponentSet> withConnector(String type) {
        return Optional.of(
                new ComponentSet(
                        Map.of(
                                "receivers", List.of("nop"),
                                "processors", List.of("filter"),
                                "connectors", List.of(type),
                                "exporters", List.of("nop", "otlp_http"))));
    }

    private static Decision decide(
            Agent agent, Optional<ComponentSet> components, AssignmentHistory history) {
        return AssignmentDecider.decide(
                agent, components, _ -> Optional.empty(), history, TestRevisions.NO_MASKS);
    }

    private static Snapshot revision(String name) {
        return TestRepository.empty()
                .blueprint(
                        "b",
                        """
                        receivers: {nop: {}}
                        exporters: {otlp_http: {endpoint: "https://%s.example"}}
                        service: {pipelines: {logs: {receivers: [nop], exporters: [otlp_http]}}}
                        """
                                .formatted(name))
                .object(
                        "Fleet",
                        "f",
                        """
                        selector: {}
                        blueprint: b
                        collector: {version: 0.164.0}
                        selfTelemetry: {enabled: true, endpoint: "https://fleet.example/otlp", contents: {oneIn: 10}}
                        """)
                .snapshot(name);
    }
}
