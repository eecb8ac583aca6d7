package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Source;
import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.ConfigChange;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.expectation.SampleRange;
import dev.myriarch.delivery.rollout.expectation.Undo;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.myrctl.pipeline.SampleDrops;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Declares a generated change with the code behind {@code myrctl add change}. That code gets the
 * two configurations and one host's sample, and never the change's true effect. Pure.
 */
final class GeneratedAuthor {
    static final String FLEET = "generated";

    private GeneratedAuthor() {}

    /**
     * @param file with the {@code Change}; empty if there is nothing to declare
     * @param isAsked the author has to name a total loss, or is asked for a direction and gives
     *     none
     * @param showsFault the total loss is that of the source which a faulty filter drops
     */
    record Proposal(String file, boolean isAsked, boolean showsFault) {}

    static Proposal propose(EverydayKind kind, Scenario scenario, GeneratedFleet fleet) {
        if (kind == EverydayKind.UNDECLARED_FALL || kind == EverydayKind.UNDECLARED_RISE) {
            return new Proposal("", false, false);
        }
        DeclarationPlanner planner = planner(scenario);
        Selection selection = scenario.change().selection().orElseThrow();
        List<Drop> losses = List.of();
        if (!selection.isAtReceiver()
                && kind != EverydayKind.NEW_SAMPLER
                && kind != EverydayKind.SAMPLER_OVERFLOWS) {
            int host = sampledHost(kind, scenario, fleet);
            Selection sampled =
                    kind == EverydayKind.FILTER_WIDENED_LATER
                            ? new Selection(
                                    selection.mix(),
                                    false,
                                    selection.before(),
                                    EverydayScenario.DROPS_MATCHING)
                            : selection;
            GeneratedSample sample =
                    GeneratedSample.of(
                            scenario, sampled, host, source -> fleet.weight(host, source));
            planner.subjects()
                    .forEach(each ->
                            planner.addMeasured(each, SampleRange.of(List.of(sample.total()))));
            losses = SampleDrops.unconfirmed(sample.drops(), Set.of());
        }
        Optional<String> source = Optional.of(scenario.change().source().id());
        return new Proposal(
                file(planner),
                !losses.isEmpty() || !planner.missingFactors().isEmpty(),
                kind == EverydayKind.FILTER_DROPS_A_SOURCE
                        && losses.stream().anyMatch(each -> each.source().equals(source)));
    }

    /** For a harmless change of {@link Scenario#of}, whose filter keeps one share everywhere. */
    static String proposeForAlikeHosts(Scenario scenario) {
        DeclarationPlanner planner = planner(scenario);
        if (scenario.change().kind() == ChangeKind.FILTER_DROPS_SOME) {
            double kept =
                    new Draws(scenario.seed())
                            .binomial(GeneratedSample.MAX_RECORDS, scenario.change().size());
            var counts = new SampleRange.Counts(GeneratedSample.MAX_RECORDS, (long) kept);
            planner.subjects()
                    .forEach(each -> planner.addMeasured(each, SampleRange.of(List.of(counts))));
        }
        return file(planner);
    }

    static Expectations expectations(String file) {
        List<Declaration> declared =
                file.isEmpty()
                        ? List.of()
                        : TestRepository.empty()
                                .file("changes/change.yaml", file)
                                .snapshot()
                                .declarations(FLEET);
        return new Expectations(declared, List.of(), List.of(), false);
    }

    /** Any host on which the source has traffic, if there is one. It need not be the canary. */
    private static int sampledHost(EverydayKind kind, Scenario scenario, GeneratedFleet fleet) {
        Source source = scenario.change().source();
        return IntStream.range(0, scenario.agents())
                .filter(kind::maySample)
                .boxed()
                .min(
                        Comparator.comparing((Integer host) -> fleet.weight(host, source) == 0)
                                .thenComparingDouble(
                                        host -> Draws.fixed(source.traffic().seed(), host)))
                .orElseThrow();
    }

    private static DeclarationPlanner planner(Scenario scenario) {
        String from = "0".repeat(64);
        ConfigChange change =
                ConfigChange.of(
                        from,
                        "1".repeat(64),
                        hash ->
                                Optional.of(
                                        (hash.hex().equals(from)
                                                        ? scenario.before()
                                                        : scenario.change().after())
                                                .yaml()
                                                .getBytes(StandardCharsets.UTF_8)));
        var planner = new DeclarationPlanner();
        planner.add(FLEET, change, Expectations.NONE, () -> Undo.NONE);
        return planner;
    }

    private static String file(DeclarationPlanner planner) {
        return planner.drafts(TestRepository.empty().snapshot(), Set.of()).stream()
                .map(ChangeDraft::yaml)
                .collect(Collectors.joining("---\n"));
    }
}
