package dev.myriarch.delivery.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.Preview.Loss;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.AssignmentDecider.Decision;
import dev.myriarch.fleet.assignment.AssignmentDecider.Result;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.testing.InventoryAgents;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DryRunResultsTest {
    /** Whoever sends a template that fails differently on each host gets no endless answer. */
    @Test
    void agentsThatAllFailForReasonsOfTheirOwnAreCountedTogether() {
        DryRunResults results =
                new DryRunResults(
                        Optional.empty(), TestRepository.empty().snapshot(), (_, _) -> false);
        for (int host = 0; host < 5_000; host++) {
            results.onDecision(agent(host), failed("no port for host " + host));
        }
        assertThat(results.losses()).hasSize(101);
        assertThat(results.losses().getFirst())
                .extracting(Loss::reason, Loss::agents)
                .containsExactly("for other reasons", 4_900);
        assertThat(results.losses().stream().mapToInt(Loss::agents).sum()).isEqualTo(5_000);
    }

    private static Agent agent(int number) {
        return InventoryAgents.online(
                new AgentId(new UUID(1, number)),
                AgentKind.COLLECTOR,
                Map.of(),
                InventoryAgents.assignment(Optional.empty(), Optional.empty(), Optional.empty()));
    }

    private static Decision failed(String reason) {
        return new Decision(
                Result.RENDER_ERROR,
                new AssignmentChange(
                        Map.of(),
                        Optional.of("edge"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        reason),
                List.of(),
                "");
    }
}
