package dev.myriarch.delivery.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.Preview.FleetChange;
import dev.myriarch.delivery.preview.Preview.PlannedRollout;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.RolloutTarget.Refs;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.validate.BuildComponentCheck;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreviewPgTest {
    private static final int STEPS = 60;
    private static final String POLICY =
            "waves: [{name: one, count: 1}, {name: half, percent: 50}]\nhealthWait: 10s\n"
                    + "onFailure: pause\nmaxConcurrent: 2";

    /**
     * Agents come, apply, refuse and fail at random, so that rollouts are under way, paused and
     * over when the next revision is held against the fleet; then it rules.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void whatIsSaidHappensWhateverWasBefore(long seed) {
        Random random = new Random(seed);
        int started = 0;
        try (FleetInDatabase fleet = new FleetInDatabase(POLICY)) {
            fleet.activate("r0", variant(0));
            fleet.run();
            int agents = 3;
            for (int agent = 0; agent < agents; agent++) {
                fleet.connect(agent, Map.of());
            }
            RolloutRunner runner = fleet.replica();
            for (int step = 1; step <= STEPS; step++) {
                String about = "seed %d, step %d".formatted(seed, step);
                if (random.nextInt(4) == 0 && agents < 12) {
                    fleet.connect(agents++, Map.of());
                }
                live(fleet, agents, random);

                String more = variant(random.nextInt(4));
                Optional<RolloutId> before = current(fleet);
                Preview preview =
                        fleet.previewer()
                                .of(fleet.candidate("r" + step, more), _ -> Optional.empty());
                fleet.activate("r" + step, more);
                runner.configPlans().plan();

                Optional<FleetChange> change = preview.fleets().stream().findFirst();
                Optional<PlannedRollout> planned = change.flatMap(FleetChange::rollout);
                boolean isStarted =
                        planned.filter(each -> each.underWay().isEmpty() || each.replaces())
                                .isPresent();
                Optional<RolloutId> after = current(fleet);
                if (isStarted) {
                    started++;
                    assertThat(after).as(about).isPresent().isNotEqualTo(before);
                    check(about, fleet, after.get(), change.orElseThrow(), planned.orElseThrow());
                } else {
                    assertThat(after).as(about).isIn(before, Optional.empty());
                }
            }
        }
        assertThat(started).as("rollouts that were compared").isGreaterThan(STEPS / 6);
    }

    @Test
    void theApprovalOfAnEmptyWaveIsAnnouncedWhereItIsAskedFor() {
        String policy =
                "waves: [{name: one, count: 1}, {name: few, percent: 10, requireApproval: true},"
                        + " {name: half, percent: 50}, {name: all, percent: 100}]";
        try (FleetInDatabase fleet = new FleetInDatabase(policy)) {
            fleet.activate("r0", variant(0));
            for (int agent = 0; agent < 4; agent++) {
                fleet.connect(agent, Map.of());
                fleet.applied(agent);
            }

            Preview preview =
                    fleet.previewer().of(fleet.candidate("r1", variant(1)), _ -> Optional.empty());

            assertThat(preview.fleets().getFirst().rollout().orElseThrow().waves())
                    .filteredOn(Preview.PlannedWave::requireApproval)
                    .extracting(Preview.PlannedWave::name)
                    .containsExactly("half");
        }
    }

    @Test
    void latestEndIncludesSevenReportIntervalsForEachWave() {
        try (FleetInDatabase fleet = new FleetInDatabase("")) {
            fleet.activate("r0", variant(0));
            for (int agent = 0; agent < 2; agent++) {
                fleet.connect(agent, Map.of());
                fleet.applied(agent);
            }

            assertThat(Duration.between(latestEnd(fleet, false), latestEnd(fleet, true)))
                    .isEqualTo(Duration.ofSeconds(45).multipliedBy(2 * 7));
        }
    }

    private static Instant latestEnd(FleetInDatabase fleet, boolean hasSelfTelemetry) {
        TestRepository repository =
                TestRepository.empty()
                        .object(
                                "RolloutPolicy",
                                "default",
                                "waves: [{name: canary, count: 1}, {name: all, percent: 100}]")
                        .blueprint("b", TestRepository.MINIMAL_CONFIG + variant(1))
                        .object(
                                "Fleet",
                                "f",
                                "selector: {}\nblueprint: b\nselfTelemetry: {enabled: %s, interval: 45s}"
                                        .formatted(hasSelfTelemetry));
        Preview preview = fleet.previewer().of(repository.snapshot("r1"), _ -> Optional.empty());
        return preview.fleets()
                .getFirst()
                .rollout()
                .flatMap(PlannedRollout::estimate)
                .flatMap(Estimate::latestEnd)
                .orElseThrow();
    }

    @Test
    void namesOnceWhatConnectedAgentsUseAndTheBuildOfTheirFleetLacks() {
        try (FleetInDatabase fleet = new FleetInDatabase("waves: [{name: all, percent: 100}]")) {
            fleet.activate("r0", variant(0));
            fleet.connect(0, Map.of());
            fleet.connect(1, Map.of());
            BuildComponentCheck.Build build =
                    new BuildComponentCheck.Build.Listed(
                            SemanticVersion.parse("1.2.0").orElseThrow(),
                            new ComponentSet(Map.of("extensions", List.of("opamp"))));

            Preview preview =
                    fleet.previewer()
                            .of(fleet.candidate("r1", variant(1)), _ -> Optional.of(build));

            assertThat(preview.components())
                    .extracting(Issue::message)
                    .doesNotHaveDuplicates()
                    .anyMatch(message ->
                            message.matches(
                                    "the collector contains no receiver .* 1.2.0 in fleet f."));
        }
    }

    @Test
    void aMoveToAnotherDistributionIsAChangeEvenAtTheSameVersion() {
        try (FleetInDatabase fleet = new FleetInDatabase("")) {
            fleet.activate("r0", running("otelcol-contrib"));
            fleet.connect(0, Map.of());
            fleet.applied(0);
            Previewer previewer = fleet.previewer();

            assertThat(
                            previewer
                                    .of(
                                            running("otelcol-contrib").snapshot("r1"),
                                            _ -> Optional.empty())
                                    .fleets())
                    .isEmpty();
            assertThat(previewer.of(running("acme").snapshot("r1"), _ -> Optional.empty()).fleets())
                    .extracting(change -> change.version().orElseThrow())
                    .containsExactly(new Preview.VersionChange("acme/0.150.0", 1, "updater"));
        }
    }

    private static TestRepository running(String distribution) {
        return TestRepository.empty()
                .blueprint("b", TestRepository.MINIMAL_CONFIG)
                .object(
                        "Fleet",
                        "f",
                        "selector: {}\nblueprint: b\nupdate: {executor: updater}\ncollector: {distribution: %s, version: 0.150.0}"
                                .formatted(distribution));
    }

    private static void check(
            String about,
            FleetInDatabase fleet,
            RolloutId id,
            FleetChange change,
            PlannedRollout planned) {
        Rollout rollout = fleet.rollouts().find(id).orElseThrow();
        assertThat(rollout.waves().stream().map(wave -> wave.counts().total()).toList())
                .as(about)
                .isEqualTo(planned.waves().stream().map(Preview.PlannedWave::agents).toList());
        if (change.atOnce() == 0) {
            assertThat(byRefs(fleet.rollouts().changes(id, 100, 0).items()))
                    .as(about)
                    .isEqualTo(byRefs(change.changes()));
        }
    }

    private static Map<Refs, Integer> byRefs(List<RefChange> changes) {
        return changes.stream().collect(Collectors.toMap(RefChange::refs, RefChange::agents));
    }

    private static Optional<RolloutId> current(FleetInDatabase fleet) {
        return fleet.rollouts().findLive("f", RolloutKind.CONFIG).map(Rollout::id);
    }

    /** Some time passes, in which agents say how they get on. */
    private static void live(FleetInDatabase fleet, int agents, Random random) {
        for (int round = random.nextInt(6); round > 0; round--) {
            fleet.run();
            for (int agent = 0; agent < agents; agent++) {
                switch (random.nextInt(8)) {
                    case 0 -> fleet.refused(agent, "no such receiver");
                    case 1, 2, 3, 4, 5 -> fleet.applied(agent);
                    default -> {}
                }
            }
            fleet.clock().advance(Duration.ofSeconds(random.nextInt(30)));
        }
    }

    @Test
    void aRenameOfAnExporterAndAVersionUpdateSayWhatTheirRestartsCost() {
        String config =
                """
                extensions: {file_storage: {directory: /state}}
                receivers: {udp_log: {listen_address: "127.0.0.1:5514"}}
                exporters: {otlphttp: {endpoint: "http://b", sending_queue: {storage: file_storage}}}
                service:
                  extensions: [file_storage]
                  pipelines: {logs: {receivers: [udp_log], exporters: [otlphttp]}}
                """;
        try (FleetInDatabase fleet = new FleetInDatabase("")) {
            fleet.activate("r0", repository(config, ""));
            for (int agent = 0; agent < 2; agent++) {
                fleet.connect(agent, Map.of());
                fleet.applied(agent);
            }

            assertThat(costs(fleet, repository(config.replace("otlphttp", "otlp_http"), "")))
                    .containsExactly("2 queue_abandoned otlphttp", "2 udp_source udp_log");
            assertThat(costs(fleet, repository(config, "\ncollector: {version: 0.166.0}")))
                    .containsExactly("2 udp_source udp_log");
        }
    }

    private static TestRepository repository(String config, String moreOfFleet) {
        return TestRepository.empty()
                .blueprint("b", config)
                .object("Fleet", "f", "selector: {}\nblueprint: b" + moreOfFleet);
    }

    private static List<String> costs(FleetInDatabase fleet, TestRepository next) {
        Preview preview = fleet.previewer().of(next.snapshot("r1"), _ -> Optional.empty());
        return preview.fleets().getFirst().restart().costs().stream()
                .map(each ->
                        "%d %s %s"
                                .formatted(
                                        each.agents(),
                                        each.cost().kind().text(),
                                        each.cost().component()))
                .toList();
    }

    private static String variant(int number) {
        return "extensions: {zpages: {endpoint: \"localhost:%d\"}}\n".formatted(55_679 + number);
    }
}
