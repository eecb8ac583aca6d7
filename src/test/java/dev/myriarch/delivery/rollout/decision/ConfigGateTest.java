package dev.myriarch.delivery.rollout.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.decision.ConfigGate.Fit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConfigGateTest {
    /** Agents come in any order, and each news is an event of the rollout. */
    @Test
    void theSameIssuesInAnotherOrderAreNoNews() {
        assertThat(new Fit(List.of("b", "a", "b"), List.of(), List.of()))
                .isEqualTo(new Fit(List.of("a", "b"), List.of(), List.of()));
    }

    @Test
    void aFleetWhoseHostsAllHaveIssuesOfTheirOwnDoesNotFillTheDatabase() {
        List<String> issues = IntStream.range(0, 5_000).mapToObj(host -> "issue " + host).toList();
        assertThat(new Fit(issues, List.of(), List.of()).issues()).hasSize(100);
    }
}
