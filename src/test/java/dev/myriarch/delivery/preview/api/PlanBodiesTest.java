package dev.myriarch.delivery.preview.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.PipelineChanges;
import dev.myriarch.delivery.preview.PlannedDeclarations;
import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.preview.Preview.FleetChange;
import dev.myriarch.delivery.preview.RestartCosts;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.RolloutTarget.Refs;
import dev.myriarch.fleet.gitops.model.InventoryCoverageCheck;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.testing.TestRedactor;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PlanBodiesTest {
    @Test
    void addsInventoryFindingsAndPrefersARealAgentToASample() {
        TestRepository repository =
                TestRepository.empty()
                        .object(
                                "Inventory",
                                "i",
                                "entries:\n- match: {host.name: web-1}\n- match: {host.name: gone}")
                        .object("SampleAgent", "s", "attributes: {host.name: Web-1}");
        List<Issue> ofSample =
                repository.issues().stream()
                        .filter(each -> each.is(IssueCode.INVENTORY_NEAR_MISS))
                        .toList();
        assertThat(ofSample).hasSize(1);
        InventoryCoverageCheck inventory =
                new InventoryCoverageCheck(repository.snapshot(), "an agent");
        inventory.add(Map.of("host.name", "WEB-1"));
        Preview preview =
                new Preview(
                        Optional.empty(),
                        List.of(),
                        1,
                        List.of(),
                        AgentMoves.NONE,
                        List.of(),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        inventory.result(),
                        List.of(),
                        List.of(),
                        List.of());

        assertThat(
                        new PlanBodies(
                                        _ -> Optional.empty(),
                                        TestRedactor.create(),
                                        (_, _) -> false,
                                        (_, revision) -> revision)
                                .plan(
                                        "r",
                                        Optional.empty(),
                                        ofSample,
                                        Optional.of(preview),
                                        PlannedDeclarations.NONE)
                                .issues())
                .extracting(GitOpsIssueDto::message)
                .containsExactly(
                        "the entry has host.name \"web-1\", but an agent reports \"WEB-1\": the letter case differs",
                        "no agent matches this entry: host.name is gone");
    }

    @Test
    void aStageNamesItsSoakAndWhatAlreadyWaits() {
        Preview preview =
                new Preview(
                        Optional.empty(),
                        List.of(),
                        1,
                        List.of(),
                        AgentMoves.NONE,
                        List.of(),
                        Map.of(),
                        Map.of(),
                        List.of(
                                new PromotionOrder.Step(
                                        1,
                                        "test",
                                        PromotionOrder.Wait.NONE,
                                        Optional.empty(),
                                        List.of()),
                                new PromotionOrder.Step(
                                        2,
                                        "live",
                                        new PromotionOrder.Wait(
                                                List.of("test"),
                                                Optional.of("r1"),
                                                Optional.empty(),
                                                Optional.empty()),
                                        Optional.of(Duration.ofHours(2)),
                                        List.of("test"))),
                        List.of(),
                        new InventoryCoverageCheck(new Snapshot("r", List.of()), "an agent")
                                .result(),
                        List.of(),
                        List.of(),
                        List.of());
        PlanBodies bodies =
                new PlanBodies(
                        _ -> Optional.empty(),
                        TestRedactor.create(),
                        (_, _) -> false,
                        (_, revision) -> revision);

        assertThat(
                        Json.write(
                                bodies.plan(
                                                "r",
                                                Optional.empty(),
                                                List.of(),
                                                Optional.of(preview),
                                                PlannedDeclarations.NONE)
                                        .toValue()
                                        .at("stages")))
                .isEqualToIgnoringWhitespace(
                        """
                        [{"stage": 1, "fleet": "test", "after": []},
                         {"stage": 2, "fleet": "live", "after": ["test"], "soak": "2h0m0s", "withoutAgents": ["test"], "behind": "r1"}]
                        """);
    }

    @Test
    void aDiffIsTheSameForARightAndAWrongGuess() {
        assertThat(diff("hunter2")).contains("[REDACTED]").isEqualTo(diff("letmein"));
    }

    private static String diff(String guess) {
        byte[] now = "password: hunter2".getBytes(UTF_8);
        byte[] then = ("name: other\npassword: " + guess).getBytes(UTF_8);
        Refs refs = new Refs(ConfigHash.of(now).hex(), ConfigHash.of(then).hex());
        List<RefChange> changes = List.of(new RefChange(refs, 1, new AgentId(new UUID(1, 1))));
        FleetChange fleet =
                new FleetChange(
                        "f",
                        1,
                        0,
                        changes,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        new RestartCosts(0, 0, List.of(), 0),
                        new PipelineChanges(List.of(), List.of(), 0, 0));
        Preview preview =
                new Preview(
                        Optional.empty(),
                        List.of(),
                        1,
                        List.of(),
                        AgentMoves.NONE,
                        List.of(fleet),
                        Map.of(ConfigHash.of(then), then),
                        Map.of(),
                        List.of(),
                        List.of(),
                        new InventoryCoverageCheck(new Snapshot("r", List.of()), "an agent")
                                .result(),
                        List.of(),
                        List.of(),
                        List.of());
        return new PlanBodies(
                        _ -> Optional.of(now),
                        TestRedactor.create(),
                        (_, _) -> false,
                        (_, revision) -> revision)
                .plan(
                        "r",
                        Optional.empty(),
                        List.of(),
                        Optional.of(preview),
                        PlannedDeclarations.NONE)
                .fleets()
                .getFirst()
                .changes()
                .getFirst()
                .diff()
                .orElseThrow();
    }
}
