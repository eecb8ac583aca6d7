package dev.myriarch.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.agent.Agent;
import dev.myriarch.assignment.AssignmentChange;
import dev.myriarch.assignment.AssignmentDecider.Decision;
import dev.myriarch.assignment.AssignmentDecider.Result;
import dev.myriarch.domain.AgentId;
import dev.myriarch.domain.AgentKind;
import dev.myriarch.preview.Preview.Loss;
import dev.myriarch.testing.InventoryAgents;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FindingsTest {
    /** Whoever sends a template that fails differently on each host gets no endless answer. */
    @Test
    void agentsThatAllFailForReasonsOfTheirOwnAreCountedTogether() {
        Findings findings = new Findings(TestRepository.empty().snapshot());
        for (int host = 0; host < 5_000; host++) {
            findings.onDecision(agent(host), failed("no port for host " + host));
        }
        assertThat(findings.losses()).hasSize(101);
        assertThat(findings.losses().getFirst())
                .extracting(Loss::reason, Loss::agents)
                .containsExactly("for other reasons", 4_900);
        assertThat(findings.losses().stream().mapToInt(Loss::agents).sum()).isEqualTo(5_000);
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
