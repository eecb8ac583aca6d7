package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Source;
import dev.myriarch.delivery.rollout.expectation.SampleRange.Counts;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Stands in for {@code myrctl tap} with its defaults, and for the collector that replays the
 * sample: it counts the records that pass a step without the change and with it.
 */
record GeneratedSample(Map<String, Counts> bySource, Map<String, Counts> byService) {
    static final int MAX_RECORDS = 1_000;

    private static final int SECONDS = 60;
    private static final int STEP = 10;

    /** The tap starts half an hour before the commit. */
    private static final int START = -1_800;

    private record Records(Source source, DataMix.Part part, double mean) {}

    /**
     * @param weights the host's multiple of each source's rate
     */
    static GeneratedSample of(
            Scenario scenario, Selection step, int host, ToDoubleFunction<Source> weights) {
        List<Records> offered = new ArrayList<>();
        for (Source source :
                scenario.before().sources().stream()
                        .filter(each -> each.route() == scenario.change().source().route())
                        .toList()) {
            for (int time = START; time < START + SECONDS; time += STEP) {
                double items =
                        weights.applyAsDouble(source)
                                * source.kept()
                                * source.traffic().items(host, START, time, time + STEP);
                step.mix()
                        .parts(host, source, time, time + STEP)
                        .forEach(part ->
                                offered.add(new Records(source, part, items * part.share())));
            }
        }
        double rate = Math.min(1, MAX_RECORDS / offered.stream().mapToDouble(Records::mean).sum());
        Draws draws = new Draws(scenario.seed() + START);
        var sample = new GeneratedSample(new TreeMap<>(), new TreeMap<>());
        for (Records each : offered) {
            for (int left = (int) draws.poisson(rate * each.mean); left > 0; left--) {
                double position = draws.between(0, 1);
                var passed =
                        new Counts(
                                position < step.before().factor(each.source, each.part) ? 1 : 0,
                                position < step.after().factor(each.source, each.part) ? 1 : 0);
                sample.bySource.merge(each.source.id(), passed, GeneratedSample::sum);
                sample.byService.merge(
                        "service-" + each.part.service(), passed, GeneratedSample::sum);
            }
        }
        return sample;
    }

    Counts total() {
        return bySource.values().stream().reduce(new Counts(0, 0), GeneratedSample::sum);
    }

    List<Drop> drops() {
        List<Drop> drops = new ArrayList<>();
        bySource.forEach((name, each) ->
                drops.add(
                        new Drop(
                                Optional.empty(),
                                Optional.of(name),
                                Optional.empty(),
                                each.before() - each.after(),
                                each.before())));
        byService.forEach((name, each) ->
                drops.add(
                        new Drop(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(name),
                                each.before() - each.after(),
                                each.before())));
        return drops.stream().filter(each -> each.dropped() > 0).toList();
    }

    private static Counts sum(Counts one, Counts other) {
        return new Counts(one.before() + other.before(), one.after() + other.after());
    }
}
