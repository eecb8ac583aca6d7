package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ContentCounters;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.names.ContentCheck;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;

/** The reports of a collector that samples one log record in ten at random, and counts them. */
final class SampledLogs {
    static final ComponentRef EDITOR = new ComponentRef(FlowComponentKind.PROCESSOR, "transform");
    private static final int SECONDS = 5;

    /**
     * Records that are alike.
     *
     * @param rate a second
     * @param isDropped by {@link #EDITOR}
     */
    record Kind(int rate, Set<ContentCheck> properties, boolean isDropped) {
        static Kind of(int rate, ContentCheck... properties) {
            return new Kind(rate, Set.of(properties), false);
        }

        Kind dropped() {
            return new Kind(rate, properties, true);
        }

        Kind times(double factor) {
            return new Kind((int) (rate * factor), properties, isDropped);
        }

        Kind with(ContentCheck property, boolean has) {
            Set<ContentCheck> next = EnumSet.noneOf(ContentCheck.class);
            next.addAll(properties);
            boolean _ = has ? next.add(property) : next.remove(property);
            return new Kind(rate, next, isDropped);
        }
    }

    private SampledLogs() {}

    /** Report 0 is the first one with the change. */
    static IntFunction<FlowFigures> of(long seed, List<Kind> before, List<Kind> after) {
        return of(seed, report -> report < 0 ? before : after);
    }

    static IntFunction<FlowFigures> of(long seed, IntFunction<List<Kind>> kinds) {
        Random random = new Random(seed);
        Map<Integer, FlowFigures> reports = new HashMap<>();
        return report -> reports.computeIfAbsent(report, _ -> figures(kinds.apply(report), random));
    }

    private static FlowFigures figures(List<Kind> kinds, Random random) {
        int received = kinds.stream().mapToInt(Kind::rate).sum();
        int sent = kinds.stream().filter(each -> !each.isDropped).mapToInt(Kind::rate).sum();
        double sampled = 0;
        Map<ContentCheck, Double> matching = new EnumMap<>(ContentCheck.class);
        for (Kind kind : kinds) {
            int records = kind.isDropped ? 0 : kind.rate * SECONDS;
            double rate =
                    random.ints(records, 0, 10).filter(each -> each == 0).count()
                            / (double) SECONDS;
            sampled += rate;
            kind.properties.forEach(each -> matching.merge(each, rate, Double::sum));
        }
        var components =
                new HashMap<>(WrittenFleet.flow(Map.of("otlp", received), sent, 0).components());
        components.put(new ComponentSignal(EDITOR, FlowSignal.LOGS), passing(received, sent));
        components.put(ContentCounters.SAMPLER, passing(sent, sampled));
        for (ContentCheck check : ContentCheck.values()) {
            components.put(
                    ContentCounters.key(check),
                    passing(sampled, sampled - matching.getOrDefault(check, 0.0)));
        }
        return new FlowFigures(components, 100 << 20, 0);
    }

    private static ComponentFigures passing(double incoming, double outgoing) {
        return new ComponentFigures(incoming, 0, outgoing, 0, 0, 0);
    }
}
