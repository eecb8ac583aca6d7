package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Route;
import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Source;
import dev.myriarch.delivery.rollout.analysis.generated.Selection.Rule;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.LossCounter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates an everyday commit for 3 to 30 unlike hosts under the policy of {@code myrctl init}.
 * The source that it affects has bursts in two of three fleets. Used once.
 */
final class EverydayScenario {
    static final Rule DROPS_MATCHING = (_, part) -> 1 - part.matching();

    private static final String FILTER = "filter/step";
    private static final String ONE_CONDITION = "logs: {log_record: ['severity_number == 5']}";
    private static final String TWO_CONDITIONS =
            "logs: {log_record: ['severity_number == 5', 'body == \"retry\"']}";
    private static final String ONE_FILE = "include: [a.log]";

    private final long seed;
    private final Draws draws;
    private final DataMix mix;
    private final Source source;
    private final Pipelines base;

    private EverydayScenario(long seed, EverydayKind kind) {
        this.seed = seed;
        draws = new Draws(seed);
        mix = DataMix.draw(draws);
        boolean needsTraces = kind == EverydayKind.SAMPLER_OVERFLOWS;
        String type = kind == EverydayKind.SENDERS_LOST || needsTraces ? "otlp" : "file_log";
        Pipelines drawn =
                Stream.generate(() -> Pipelines.draw(draws))
                        .filter(each -> each.sources().getFirst().id().startsWith(type))
                        .filter(each ->
                                !needsTraces
                                        || each.routes().getFirst().signal() == FlowSignal.TRACES)
                        .findFirst()
                        .orElseThrow();
        Source first = drawn.sources().getFirst();
        Traffic traffic =
                Traffic.draw(
                        draws, draws.chance(2 / 3.0) ? Traffic.Shape.BURSTS : Traffic.Shape.STEADY);
        source = new Source(first.id(), first.origin(), first.route(), traffic, first.kept());
        List<Source> sources = new ArrayList<>(drawn.sources());
        sources.set(0, source);
        base =
                drawn.withSources(sources)
                        .withQueuesInBytes(draws.chance(0.5) ? draws.logBetween(100, 2_000) : 0);
    }

    static Scenario of(long seed, EverydayKind kind) {
        return new EverydayScenario(seed, kind).generate(kind);
    }

    private Scenario generate(EverydayKind kind) {
        double third = draws.between(1 / 3.0, 0.5);
        double remaining = draws.between(0.3, 0.6);
        // The further condition matches 80% of what the first one leaves of one service.
        Rule twoConditions =
                (_, part) ->
                        (1 - part.matching()) * (part.service() == DataMix.RARE_SERVICE ? 0.2 : 1);
        Rule withoutOneService = (_, part) -> part.service() == 0 ? 0 : 1;
        return switch (kind) {
            case NEW_FILTER -> newFilter(DROPS_MATCHING);
            case FILTER_FOR_FEW_HOSTS, FILTER_FOR_OTHER_HOSTS ->
                    editedFilter(ONE_CONDITION, DROPS_MATCHING, TWO_CONDITIONS, twoConditions);
            case SERVICE_DROPPED_ON_PURPOSE -> newFilter(withoutOneService);
            case CONDITION_REMOVED ->
                    editedFilter(TWO_CONDITIONS, twoConditions, ONE_CONDITION, DROPS_MATCHING);
            case NEW_SAMPLER -> newSampler(draws.oneOf(List.of(5, 10, 25, 50, 75)));
            case FILES_EXCLUDED ->
                    editedReceiver(Rule.ALL, ONE_FILE + ", exclude: [b.log]", withoutOneService);
            case FILES_INCLUDED ->
                    editedReceiver(withoutOneService, "include: [a.log, b.log]", Rule.ALL);
            case NEW_SOURCE -> newSource(Rule.ALL);
            case FILTER_REWRITTEN ->
                    editedFilter(
                            ONE_CONDITION,
                            DROPS_MATCHING,
                            ONE_CONDITION.replace("5", "SEVERITY_NUMBER_DEBUG"),
                            DROPS_MATCHING);
            case POLL_INTERVAL ->
                    editedReceiver(Rule.ALL, ONE_FILE + ", poll_interval: 1s", Rule.ALL);
            case NEW_IDLE_SOURCE -> newSource((_, _) -> 0);
            case FILTER_DROPS_A_SOURCE ->
                    newFilter((each, part) -> each.equals(source) ? 0 : 1 - part.matching());
            case FILTER_WIDENED_LATER ->
                    newFilter((_, part) -> part.service() < 2 ? 0 : 1 - part.matching());
            case SERVICE_LOST_ELSEWHERE ->
                    newFilter((_, part) ->
                            part.service() == DataMix.RARE_SERVICE ? 0 : 1 - part.matching());
            case UNDECLARED_FALL ->
                    editedReceiver(Rule.ALL, ONE_FILE + ", exclude: [b.log]", (_, _) -> remaining);
            case LINES_SPLIT ->
                    editedReceiver(Rule.ALL, ONE_FILE + ", max_log_size: 64", (_, _) -> 1 + third);
            case SENDERS_LOST ->
                    scenario(
                            base,
                            base.touching(source.id()),
                            source,
                            new Selection(mix, true, Rule.ALL, (_, _) -> 1 - third));
            case CANARY_SPARED -> sparingCanary(newFilter(DROPS_MATCHING));
            case SAMPLER_OVERFLOWS -> onBusiestHost(editedTailSampler(), 1 - third);
            case UNDECLARED_RISE -> {
                double factor = draws.between(1.5, 2.5);
                yield editedReceiver(Rule.ALL, ONE_FILE + ", max_log_size: 64", (_, _) -> factor);
            }
            case SERVICE_LOST_ON_ONE_HOST ->
                    harming(newFilter((_, _) -> 0.8), host -> kind.hidesHarmOn(host) ? 0.5 : 1);
        };
    }

    /** Every third host is of the canary's kind. */
    private static Scenario sparingCanary(Scenario harmless) {
        int canary =
                GeneratedHost.number(new GeneratedFleet(harmless).targets().getFirst().agent());
        return harming(harmless, host -> host % 3 == canary % 3 ? 1 : 0.25);
    }

    private Scenario onBusiestHost(Scenario harmless, double remaining) {
        var fleet = new GeneratedFleet(harmless);
        int busiest =
                IntStream.range(0, harmless.agents())
                        .boxed()
                        .max(Comparator.comparingDouble(host -> fleet.weight(host, source)))
                        .orElseThrow();
        return harming(harmless, host -> host == busiest ? remaining : 1);
    }

    private static Scenario harming(Scenario harmless, IntToDoubleFunction harm) {
        Change change = harmless.change();
        return new Scenario(
                harmless.seed(),
                harmless.agents(),
                harmless.skew(),
                harmless.policy(),
                harmless.before(),
                new Change(
                        change.kind(),
                        change.after(),
                        change.isVersion(),
                        change.source(),
                        change.exporter(),
                        change.size(),
                        change.delay(),
                        change.selection()
                                .map(each ->
                                        new Selection(
                                                each.mix(),
                                                each.isAtReceiver(),
                                                each.before(),
                                                each.after(),
                                                harm))),
                harmless.disturbances());
    }

    private Scenario editedTailSampler() {
        String id = LossCounter.TAIL_SAMPLING.type();
        String settings =
                "decision_wait: 2s, policies: [{name: all, type: always_sample}], num_traces: ";
        return scenario(
                withStep(id, settings + 50_000),
                withStep(id, settings + 200),
                source,
                new Selection(mix, false, Rule.ALL, Rule.ALL));
    }

    private Scenario newFilter(Rule rule) {
        return scenario(
                base,
                withStep(FILTER, ONE_CONDITION),
                source,
                new Selection(mix, false, Rule.ALL, rule));
    }

    private Scenario editedFilter(String old, Rule before, String next, Rule after) {
        return scenario(
                withStep(FILTER, old),
                withStep(FILTER, next),
                source,
                new Selection(mix, false, before, after));
    }

    private Scenario newSampler(int percent) {
        return scenario(
                base,
                withStep("probabilistic_sampler", "sampling_percentage: " + percent),
                source,
                new Selection(mix, false, Rule.ALL, (_, _) -> percent / 100.0));
    }

    private Scenario editedReceiver(Rule before, String settings, Rule after) {
        return scenario(
                base.withSettings(source.id(), ONE_FILE),
                base.withSettings(source.id(), settings),
                source,
                new Selection(mix, true, before, after));
    }

    private Scenario newSource(Rule rule) {
        var added =
                new Source(
                        "file_log/new",
                        base.sources().size(),
                        source.route(),
                        Traffic.draw(draws, source.traffic().shape()),
                        1);
        return scenario(
                base,
                Change.after(ChangeKind.NEW_SOURCE, base, added, ""),
                added,
                new Selection(mix, true, rule, rule));
    }

    private Pipelines withStep(String id, String settings) {
        Route route = base.routeOf(source);
        return base.withRoute(
                        route,
                        new Route(
                                route.processor(),
                                Optional.of(id),
                                route.signal(),
                                route.exporters()))
                .withSettings(id, settings);
    }

    /** The selection has the whole effect, so the kind of the change is one without any. */
    private Scenario scenario(
            Pipelines before, Pipelines after, Source affected, Selection selection) {
        ChangeKind kind =
                selection.isAtReceiver()
                        ? ChangeKind.RECEIVER_SETTING
                        : ChangeKind.PROCESSOR_SETTING;
        String exporter = before.routeOf(affected).exporters().getFirst();
        return new Scenario(
                seed,
                (int) draws.logBetween(3, 31),
                draws.between(0, 1.5),
                Scenario.Policy.INIT,
                before,
                new Change(kind, after, false, affected, exporter, 1, 0, Optional.of(selection)),
                Disturbances.draw(draws, before));
    }
}
