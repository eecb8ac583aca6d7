package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Comparison.Deviation;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds an exporter whose bytes rise or fall while its items raise no finding: the change makes
 * records larger, adds a heavy source, or drops the few records that are most of the volume. Pure.
 */
record ByteRule(RoundInput round, ControlGroup control) {
    /** Bytes per second, or 86 MB a day. A smaller difference is no finding. */
    private static final double MIN_DIFFERENCE = 1_000;

    /** Of fewer items, one large record decides the sum. */
    private static final double MIN_ITEMS = 50;

    /**
     * @param ofItems what the other rules have found
     */
    List<Symptom> of(Observation seen, List<Symptom> ofItems) {
        if (!seen.before().hasBytes() || !seen.after().hasBytes()) {
            return List.of();
        }
        List<Endpoint> exporters =
                seen.scope().endpoints().stream().filter(Endpoint::isExporter).toList();
        Map<List<Endpoint>, ComponentRef> groups = new LinkedHashMap<>();
        exporters.stream()
                .map(each -> each.name().component())
                .filter(seen.scope().affected()::contains)
                .distinct()
                .sorted()
                .forEach(each -> groups.putIfAbsent(countedWith(each, exporters), each));
        return groups.entrySet().stream()
                .flatMap(each -> symptom(seen, each.getValue(), each.getKey(), ofItems).stream())
                .toList();
    }

    /**
     * A collector counts the bytes of an exporter's signals together. So if one of them moves to
     * another exporter, only the sum of both can be compared.
     */
    private static List<Endpoint> countedWith(ComponentRef exporter, List<Endpoint> all) {
        Set<ComponentRef> components = new HashSet<>(Set.of(exporter));
        List<Endpoint> group;
        do {
            group =
                    all.stream()
                            .filter(each -> components(each).anyMatch(components::contains))
                            .toList();
        } while (components.addAll(group.stream().flatMap(ByteRule::components).toList()));
        return group;
    }

    private static Stream<ComponentRef> components(Endpoint endpoint) {
        return endpoint.keys().stream().map(ComponentSignal::component);
    }

    /**
     * @param signals of the exporter, and of those that it is compared together with
     */
    private Optional<Symptom> symptom(
            Observation seen,
            ComponentRef exporter,
            List<Endpoint> signals,
            List<Symptom> ofItems) {
        Set<ComponentSignal> keys = new HashSet<>();
        Set<ComponentSignal> sources = new HashSet<>();
        for (Endpoint each : signals) {
            keys.addAll(each.keys());
            sources.addAll(each.related());
        }
        if (ofItems.stream().anyMatch(each -> isCause(each, keys, sources))) {
            return Optional.empty();
        }
        DataFlowRules rules = round.rules();
        long delay = signals.stream().mapToLong(each -> each.delay().toMillis()).max().orElse(0);
        Comparison limits =
                new Comparison(
                        Math.max(round.millis(1), delay),
                        1 - rules.maxVolumeDropPercent() / 100.0,
                        rules.maxIncreaseFactor(),
                        MIN_DIFFERENCE);
        SeriesKey metric = SeriesKey.bytes(keys);
        return new ControlledComparison(round, control)
                .of(seen, metric, limits)
                .map(each ->
                        isEvident(seen, keys, each.deviation())
                                        && !followsSources(
                                                seen, metric, sources, each.deviation(), limits)
                                ? each
                                : each.unclear())
                .map(each -> describe(seen, exporter, signals, metric, each))
                // An unclear deviation only keeps an open finding from ending.
                .filter(each -> each.grade() != Grade.UNCLEAR || isOpen(each.subject()));
    }

    /** One cause is one finding. A filter's own finding is about the exporters behind it. */
    private static boolean isCause(
            Symptom symptom, Set<ComponentSignal> keys, Set<ComponentSignal> sources) {
        boolean isFilter =
                symptom.chart()
                        .filter(each -> each.metric().field() == SeriesKey.Field.PASSED)
                        .isPresent();
        return (symptom.isCertain() || symptom.grade() == Grade.SUSPECTED)
                && symptom.subject().code() != FindingCode.NEW_WARNING
                && (isFilter || symptom.isAbout(keys) || symptom.isAbout(sources));
    }

    private boolean isOpen(Subject subject) {
        return round.previous().findings().stream()
                .anyMatch(each ->
                        each.isOpen()
                                && Tally.family(each.subject()).equals(Tally.family(subject)));
    }

    private static boolean isEvident(Observation seen, Set<ComponentSignal> keys, Deviation own) {
        Symptom.Chart bytes = Symptom.Chart.of(seen, SeriesKey.bytes(keys), own);
        Series items = seen.after().series(SeriesKey.items(keys));
        return Math.abs(bytes.after() - bytes.before()) >= MIN_DIFFERENCE
                && seen.before().series(SeriesKey.items(keys)).over(own.before()).amount()
                        >= MIN_ITEMS
                && items.last(own.after().to() - own.after().from()).amount() >= MIN_ITEMS;
    }

    /**
     * Whether the traffic of a source has moved so far that the rest is within the limit. Any
     * source may have most of the exported bytes, so the one that moved furthest counts.
     */
    private static boolean followsSources(
            Observation seen,
            SeriesKey metric,
            Set<ComponentSignal> sources,
            Deviation own,
            Comparison limits) {
        List<Symptom.Chart> kept =
                InputTraffic.keptSources(seen, sources).stream()
                        .map(each -> Symptom.Chart.of(seen, each, own))
                        .toList();
        double total = kept.stream().mapToDouble(each -> each.before() + each.after()).sum();
        Symptom.Chart bytes = Symptom.Chart.of(seen, metric, own);
        return kept.stream()
                .filter(each -> each.before() + each.after() > InputTraffic.MIN_SHARE * total)
                .anyMatch(each -> {
                    double expected = bytes.before() * each.after() / each.before();
                    return own.isFall()
                            ? bytes.after() >= expected * limits.minFactor()
                            : bytes.after() <= expected * limits.maxFactor();
                });
    }

    private static Symptom describe(
            Observation seen,
            ComponentRef exporter,
            List<Endpoint> signals,
            SeriesKey metric,
            ControlledComparison.Graded graded) {
        Deviation own = graded.deviation();
        Symptom.Chart chart = Symptom.Chart.of(seen, metric, own);
        return new Symptom(
                new Subject(
                        own.isFall() ? FindingCode.OUTPUT_FELL : FindingCode.OUTPUT_ROSE,
                        Optional.of(exporter),
                        Optional.empty(),
                        "bytes"),
                graded.grade(),
                "%s: bytes %s, %s, uncompressed"
                        .formatted(
                                signals.stream()
                                        .map(each -> each.name().component().id())
                                        .distinct()
                                        .sorted()
                                        .collect(Collectors.joining(" + ")),
                                own.isFall()
                                        ? "fell by "
                                                + Figures.percent(
                                                        1 - chart.after() / chart.before())
                                        : "rose",
                                Figures.change(metric.field().unit, chart.before(), chart.after())),
                own.after().start(),
                Optional.of(chart));
    }
}
