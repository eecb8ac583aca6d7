package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TermsTest {
    @Test
    void aStoppedRolloutKeepsTheReleasedCell() {
        Value agent =
                new Value.Mapping(
                        Map.of("syncState", Value.of("waiting"), "rolloutStopped", Value.of(true)));

        assertThat(Terms.syncOf(new AgentSummaryView(agent))).isEqualTo("waiting for rollout");
    }

    @Test
    void queuedDataIsNamedAfterTheReleasedHealth() {
        Value agent =
                new Value.Mapping(
                        Map.of("healthState", Value.of("dropping_data"), "queued", Value.of(true)));
        assertThat(Terms.healthOf(new AgentSummaryView(agent)))
                .isEqualTo("dropping data (queued, no loss)");
    }

    @Test
    void prefersTheHealthAndSyncStates() {
        Value agent =
                Value.ofTexts(
                        Map.of(
                                "health",
                                "healthy",
                                "healthState",
                                "dropping_data",
                                "configSync",
                                "pending",
                                "syncState",
                                "pending"));

        assertThat(Terms.healthOf(new AgentSummaryView(agent))).isEqualTo("dropping data");
        assertThat(Terms.syncOf(new AgentSummaryView(agent))).isEqualTo("waiting for agent");
    }
}
