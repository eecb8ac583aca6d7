package dev.myriarch.myrctl.declare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.GitOpsPlanDeclarationDto;
import dev.myriarch.platform.gen.view.GitOpsPlanView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PlanDeclarationsTest {
    @Test
    void aMeasuredRangeReplacesTheServersDirectionAndConfirmsNoTotalLoss() {
        List<DeclaredEffect> effects =
                ChangeFiles.parse(
                        List.of(
                                "processor: filter, signal: logs, effect: fewer",
                                "receiver: otlp, effect: new"));
        List<String> fleets = List.of("web");
        Value draft =
                new GitOpsPlanDeclarationDto(
                                "changes/a.yaml",
                                fleets,
                                new ChangeDraft.Spec(fleets, effects, Map.of(), Set.of()).yaml("a"))
                        .toValue();
        Value plan =
                new Value.Mapping(
                        Map.of("missingDeclarations", new Value.Sequence(List.of(draft))));
        var measured = new DeclarationPlanner();
        measured.addStated(
                new Subject(
                        "web",
                        new ComponentSignal(effects.getFirst().component(), FlowSignal.LOGS)),
                new Bounds(0.3, 1));
        measured.addDrops(
                "web",
                List.of(new Drop(Optional.empty(), Optional.empty(), Optional.of("cart"), 9, 9)));

        GitOpsPlanView result =
                PlanDeclarations.withMeasured(
                        new GitOpsPlanView(plan),
                        measured,
                        RepositoryParser.parse(List.of(), TimeBudget.UNLIMITED).snapshot(""),
                        Set.of(),
                        List.of("cart loses everything"));

        assertThat(PlanDeclarations.warnings(new GitOpsPlanView(plan)).toString())
                .contains("any fall at filter");
        assertThat(PlanDeclarations.warnings(result).toString())
                .contains("cart loses everything", "mayBeIdle")
                .doesNotContain("any fall");
        assertThat(PlanDeclarations.blocks(result, false))
                .singleElement()
                .asString()
                .contains(
                        "between: [0.3, 1]", "effect: new", "{service: 'cart', dropped: 9, of: 9}")
                .doesNotContain("fewer");
    }
}
