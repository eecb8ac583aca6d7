package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.assignment.AssignmentDecider.Decision;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A new agent enters a fleet whose revision r2 was rolled back. */
class JoiningAgentTest {
    private static final Snapshot GOOD =
            revision(
                    "r1",
                    TestRepository.MINIMAL_CONFIG
                            .replace("nop", "debug")
                            .replace("receivers: {debug", "receivers: {nop")
                            .replace("receivers: [debug", "receivers: [nop"));
    private static final Snapshot STOPPED = revision("r2", TestRepository.MINIMAL_CONFIG);
    private static final FleetRevisions REVISIONS =
            FleetRevisions.none("f")
                    .settled("r1", Instant.EPOCH)
                    .decided(
                            new UUID(0, 1),
                            "r2",
                            Instant.EPOCH,
                            FleetRevisions.State.STOPPED,
                            () -> false);

    @Test
    void isAssignedTheActiveRevisionAndOfferedTheGoodOne() {
        Decision decision = decide(List.of(GOOD), Optional.empty());

        assertThat(decision.renderings())
                .extracting(RenderedConfig::revision)
                .containsExactly("r2", "r1");
        assertThat(decision.change().assigned()).hasValue(decision.renderings().getFirst().hash());
        assertThat(decision.change().desired()).hasValue(decision.renderings().getLast().hash());
    }

    @Test
    void isOfferedNothingWhenTheGoodRevisionDoesNotRenderForIt() {
        ComponentSet withoutDebug =
                new ComponentSet(Map.of("receivers", List.of("nop"), "exporters", List.of("nop")));

        Decision decision = decide(List.of(GOOD), Optional.of(withoutDebug));

        assertThat(decision.change().desired()).isEmpty();
        assertThat(decision.change().error())
                .as("an error would keep it out of rollouts")
                .isEmpty();
        assertThat(decision.withheld()).contains("r1 does not render for this agent", "debug");
    }

    @Test
    void isOfferedNothingWhenTheFilesOfTheGoodRevisionAreMissing() {
        Decision decision = decide(List.of(), Optional.empty());

        assertThat(decision.change().desired()).isEmpty();
        assertThat(decision.withheld()).contains("no good revision");
    }

    private static Decision decide(List<Snapshot> kept, Optional<ComponentSet> components) {
        return AssignmentDecider.decide(
                TestAgents.linux(1, TestAgents.NONE),
                components,
                _ -> Optional.empty(),
                TestRevisions.inMemory(STOPPED, Map.of("f", REVISIONS), kept),
                TestRevisions.NO_MASKS);
    }

    private static Snapshot revision(String name, String config) {
        return TestRepository.empty()
                .blueprint("b", config)
                .object("Fleet", "f", "selector: {}\nblueprint: b")
                .snapshot(name);
    }
}
