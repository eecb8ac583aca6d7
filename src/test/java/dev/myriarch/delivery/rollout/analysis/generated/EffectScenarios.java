package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.Result;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Generated rollouts under {@code onUndeclaredEffect: pause}, on the fleets of {@link Scenario}.
 */
final class EffectScenarios {
    private static final List<ChangeKind> STEPS =
            List.of(
                    ChangeKind.SOURCE_FALLS,
                    ChangeKind.SOURCE_MULTIPLIES,
                    ChangeKind.FILTER_DROPS_MOST,
                    ChangeKind.OUTPUT_MULTIPLIES);

    /** The canary decides, so further agents mostly cost time. */
    private static final int MAX_AGENTS = 10;

    private EffectScenarios() {}

    /**
     * An undeclared fall or rise of 20 % at a changed receiver or processor, whose source is
     * continuous or a scrape.
     */
    static Scores steps(LongStream seeds) {
        return new Scores(
                seeds.mapToObj(
                                seed -> {
                                    ChangeKind kind = STEPS.get(Math.floorMod(seed, STEPS.size()));
                                    return planted(
                                            seed,
                                            kind,
                                            kind.isFoundBy(FindingCode.VOLUME_FELL) ? 0.8 : 1.2);
                                })
                        .flatMap(Optional::stream)
                        .map(each -> run(each, List.of()))
                        .toList());
    }

    /** Filters that declare a factor of 0.4, and have this one. */
    static Scores declaredFilters(LongStream seeds, double factor) {
        return new Scores(
                seeds.mapToObj(seed -> planted(seed, ChangeKind.FILTER_DROPS_MOST, factor))
                        .flatMap(Optional::stream)
                        .map(each -> declaring(each, 0.4))
                        .toList());
    }

    /**
     * The harmless changes of the odd seeds, on any traffic. An intended filter declares its
     * factor, and an added source is declared as {@code plan} prints it.
     */
    static Scores harmless(LongStream seeds) {
        return new Scores(
                seeds.filter(seed -> seed % 2 != 0)
                        .mapToObj(Scenario::of)
                        .map(each ->
                                each.change().kind() == ChangeKind.FILTER_DROPS_SOME
                                        ? declaring(each, each.change().size())
                                        : run(with(each, each.change()), newSources(each)))
                        .toList());
    }

    private static List<DeclaredEffect> newSources(Scenario scenario) {
        List<String> before = scenario.before().sources().stream().map(each -> each.id()).toList();
        List<String> after =
                scenario.change().after().sources().stream().map(each -> each.id()).toList();
        return after.stream()
                .filter(id -> after.containsAll(before) && !before.contains(id))
                .map(id ->
                        DeclaredEffect.of(
                                new ComponentRef(FlowComponentKind.RECEIVER, id),
                                Optional.empty(),
                                DeclaredEffect.Type.NEW))
                .toList();
    }

    static boolean isAtReceiver(Result result) {
        ChangeKind kind = result.scenario().change().kind();
        return kind == ChangeKind.SOURCE_FALLS || kind == ChangeKind.SOURCE_MULTIPLIES;
    }

    private static Optional<Scenario> planted(long seed, ChangeKind kind, double size) {
        Scenario drawn = Scenario.of(seed);
        Pipelines before = drawn.before();
        return before.sources().stream()
                .filter(each ->
                        each.traffic().shape() == Traffic.Shape.STEADY
                                || each.traffic().shape() == Traffic.Shape.SCRAPE)
                .findFirst()
                .map(source -> {
                    String exporter = before.routeOf(source).exporters().getFirst();
                    return with(
                            drawn,
                            new Change(
                                    kind,
                                    Change.after(kind, before, source, exporter),
                                    false,
                                    source,
                                    exporter,
                                    size,
                                    0));
                });
    }

    /**
     * The rollout of a seed under the policy of {@code myrctl init}. A harmless change declares
     * what {@code add change} proposes, and a fault declares nothing.
     */
    static GeneratedRollout underInitPolicy(long seed) {
        Scenario drawn = Scenario.of(seed);
        boolean isFilter = drawn.change().kind() == ChangeKind.FILTER_DROPS_SOME;
        var scenario =
                new Scenario(
                        seed,
                        drawn.agents(),
                        drawn.skew(),
                        Scenario.Policy.INIT,
                        drawn.before(),
                        isFilter ? inEveryFilter(drawn) : drawn.change(),
                        drawn.disturbances());
        return new GeneratedRollout(scenario)
                .underInitPolicy(
                        drawn.change().kind().isFault()
                                ? ""
                                : GeneratedAuthor.proposeForAlikeHosts(scenario));
    }

    /** A generated filter acts in every pipeline to its exporter. */
    private static List<String> filters(Scenario scenario) {
        Change change = scenario.change();
        Pipelines before = scenario.before();
        return before.routes().stream()
                .filter(each ->
                        each.signal() == before.routeOf(change.source()).signal()
                                && each.exporters().contains(change.exporter()))
                .map(Pipelines.Route::processor)
                .toList();
    }

    private static Change inEveryFilter(Scenario scenario) {
        Change change = scenario.change();
        Pipelines after = scenario.before();
        for (String filter : filters(scenario)) {
            after = after.touching(filter);
        }
        return new Change(
                change.kind(), after, false, change.source(), change.exporter(), change.size(), 0);
    }

    private static Result declaring(Scenario scenario, double factor) {
        return run(
                with(scenario, inEveryFilter(scenario)),
                filters(scenario).stream()
                        .map(id ->
                                DeclaredEffect.ofFactor(
                                        new ComponentRef(FlowComponentKind.PROCESSOR, id),
                                        Optional.empty(),
                                        factor))
                        .toList());
    }

    private static Scenario with(Scenario drawn, Change change) {
        return new Scenario(
                drawn.seed(),
                Math.min(drawn.agents(), MAX_AGENTS),
                drawn.skew(),
                drawn.policy(),
                drawn.before(),
                change,
                drawn.disturbances());
    }

    private static Result run(Scenario scenario, List<DeclaredEffect> effects) {
        return new GeneratedRollout(scenario).expecting(effects).run(Duration.ZERO);
    }
}
