package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.api.SampleAgents;
import dev.myriarch.testing.LayeredBlueprints;
import dev.myriarch.testing.Scopes;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class AgentExplanationTest {
    /** Agents are evaluated one after the other, which takes minutes where there are many. */
    @Test
    void anAgentThatLeavesForAFleetOfOthersTellsNothingOfIt() {
        AgentExplanation explanation =
                AgentExplanation.of(
                        TestRevisions.none(LayeredBlueprints.REPOSITORY.snapshot()),
                        SampleAgents.healthy(),
                        Optional.empty(),
                        "",
                        () -> false);
        assertThat(explanation.fleet()).isPresent();
        assertThat(explanation.within(Scopes.only(Set.of("stores"))))
                .satisfies(own -> {
                    assertThat(own.fleet()).isEqualTo(explanation.fleet());
                    assertThat(own.rendering()).isEqualTo(explanation.rendering());
                });

        AgentExplanation told = explanation.within(Scopes.only(Set.of("rest")));

        assertThat(told.fleet()).isEmpty();
        assertThat(told.rendering()).isEmpty();
        assertThat(told.toString()).doesNotContain("stores");
    }
}
