package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckFinding.Severity;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.lib.base.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes findings of symptoms, and continues those of the round before. Pure. */
final class Findings {
    private static final int MAX_FINDINGS = 50;
    private static final int MAX_POINTS = 40;
    private static final int SMOOTHING = 4;
    private static final int ID_BYTES = 4;

    private Findings() {}

    /** The finding of one agent. */
    static CheckFinding of(
            Observation seen,
            Symptom symptom,
            Severity severity,
            int wave,
            Optional<Measurement> measurement) {
        return new CheckFinding(
                symptom.subject(),
                severity,
                symptom.text(),
                extent(seen, wave, symptom.since()),
                measurement,
                Optional.empty(),
                Optional.empty(),
                symptom.trait());
    }

    static CheckFinding.Extent extent(Observation seen, int wave, Instant since) {
        String host = seen.target().host();
        return new CheckFinding.Extent(
                wave,
                since,
                1,
                host.isEmpty() ? List.of() : List.of(host),
                List.of(seen.target().agent()));
    }

    /** Without the series, which is costly. */
    static Measurement figures(Observation seen, Symptom.Chart chart) {
        return measurement(seen, chart, List.of());
    }

    private static Measurement measurement(
            Observation seen, Symptom.Chart chart, List<Measurement.Point> series) {
        return new Measurement(
                chart.metric().field().unit,
                chart.before(),
                chart.after(),
                chart.factor(),
                seen.target().startedAt(),
                series,
                chart.effect());
    }

    /**
     * A warning, a crash or a silence has no series of its own, so it shows the exported items,
     * across restarts. Empty if the agent has never reported with the change.
     */
    static Optional<Measurement> measure(
            Observation seen, Symptom symptom, ControlGroup control, RoundInput round) {
        if (symptom.chart().isPresent() || seen.history().isEmpty()) {
            return symptom.chart().map(chart -> measure(seen, seen.after(), chart, control, round));
        }
        AgentSeries after = new AgentSeries(seen.history());
        SeriesKey exported =
                SeriesKey.items(
                        Stream.of(seen.before(), after)
                                .flatMap(each -> ChangeScope.exporters(each).stream())
                                .collect(Collectors.toSet()));
        long window = round.millis(Comparison.WINDOW);
        Symptom.Chart chart =
                new Symptom.Chart(
                        exported,
                        seen.before().series(exported).last(window).mean(),
                        after.series(exported).last(window).mean(),
                        1);
        return Optional.of(measure(seen, after, chart, control, round));
    }

    private static Measurement measure(
            Observation seen,
            AgentSeries after,
            Symptom.Chart chart,
            ControlGroup control,
            RoundInput round) {
        List<Series.Point> own =
                new ArrayList<>(
                        seen.before()
                                .series(chart.metric())
                                .last(round.millis(Comparison.WINDOW))
                                .points());
        List<Series.Point> later = after.series(chart.metric()).points();
        if (chart.metric().field() == SeriesKey.Field.PASSED
                || chart.metric().field() == SeriesKey.Field.MATCHED) {
            // A processor that did not exist yet, or had no input, has not dropped everything.
            own.replaceAll(each ->
                    each.base() > 0
                            ? each
                            : new Series.Point(each.from(), each.to(), chart.before(), 1));
            later = later.stream().filter(each -> each.base() > 0).toList();
        }
        own.addAll(later);
        return measurement(seen, chart, chart(own, chart.metric(), control, round));
    }

    static List<Measurement.Point> chart(
            List<Series.Point> own, SeriesKey metric, ControlGroup control, RoundInput round) {
        return chart(
                own,
                round.millis(1),
                point -> control.mean(metric, controlPeriod(metric, point, round)));
    }

    /**
     * The latest points, each with the control group's value. A chart has a value at its end, so a
     * merged one is also given at its start; otherwise a step would look like a slow change.
     */
    static List<Measurement.Point> chart(
            List<Series.Point> own,
            long interval,
            Function<Series.Point, Optional<Double>> control) {
        return own.subList(Math.max(0, own.size() - MAX_POINTS), own.size()).stream()
                .flatMap(point ->
                        point.span() > 2 * interval
                                ? Stream.of(point.first(interval), point)
                                : Stream.of(point))
                .map(point ->
                        new Measurement.Point(
                                Instant.ofEpochMilli(point.to()),
                                rounded(point.value()),
                                control.apply(point).map(Findings::rounded)))
                .toList();
    }

    /**
     * Other agents have their scrapes and batches in other reports, so their items are averaged.
     */
    private static Series.Period controlPeriod(
            SeriesKey metric, Series.Point point, RoundInput round) {
        boolean isTraffic =
                metric.field() == SeriesKey.Field.ITEMS || metric.field() == SeriesKey.Field.BYTES;
        long length = isTraffic ? round.millis(SMOOTHING) : 0;
        return new Series.Period(Math.min(point.from(), point.to() - length), point.to());
    }

    private static double rounded(double value) {
        return Math.rint(value * 1000) / 1000;
    }

    /** The senders of each fleet and exporter, which make one finding. */
    static List<List<SenderFailure>> byExporter(List<SenderFailure> failures) {
        return failures.stream()
                .collect(
                        Collectors.groupingBy(
                                Findings::subject, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MAX_FINDINGS)
                .toList();
    }

    private static Subject subject(SenderFailure sender) {
        return senderSubject(sender.fleet(), sender.exporter());
    }

    /** A reader may not see the sender's fleet, so the ID has only a digest of the names. */
    static Subject senderSubject(String fleet, ComponentSignal exporter) {
        String names = fleet + " " + exporter.component().id();
        return new Subject(
                FindingCode.SENDERS_FAILING,
                Optional.empty(),
                Optional.of(exporter.signal()),
                HexFormat.of()
                        .formatHex(
                                Sha256.digest(names.getBytes(StandardCharsets.UTF_8)),
                                0,
                                ID_BYTES));
    }

    static CheckFinding ofSenders(
            List<SenderFailure> senders,
            Severity severity,
            int wave,
            Optional<Measurement> measurement) {
        SenderFailure first = Collections.min(senders, Comparator.comparing(SenderFailure::since));
        String dropping =
                "which sends to this one, began to drop " + first.exporter().signal().text();
        String details =
                "fleet %s, %s at %s%s"
                        .formatted(
                                first.fleet(),
                                dropping,
                                first.exporter().component().id(),
                                first.error().isEmpty() ? "" : ": " + ErrorCause.of(first.error()));
        return new CheckFinding(
                subject(first),
                severity,
                "another fleet, " + dropping,
                new CheckFinding.Extent(
                        wave,
                        first.since(),
                        senders.size(),
                        List.of(),
                        senders.stream().map(SenderFailure::agent).toList()),
                measurement,
                Optional.empty(),
                Optional.of(
                        new CheckFinding.OtherFleet(
                                first.fleet(),
                                details,
                                senders.stream().map(SenderFailure::host).toList())),
                CheckFinding.Trait.NONE);
    }

    /**
     * The findings after a round. Those of failed targets and accepted ones stay; an open one stays
     * until the reports show that its cause has gone away.
     *
     * @param found in this round; of failed targets only those that fail now
     */
    static List<CheckFinding> next(
            List<CheckFinding> earlier,
            List<CheckFinding> found,
            Predicate<CheckFinding> hasEnded) {
        Map<FindingKey, CheckFinding> next = new LinkedHashMap<>();
        for (CheckFinding each : earlier) {
            boolean stays =
                    each.severity() == Severity.FAIL
                            || !each.isOpen()
                            || each.subject().equals(Analysis.WHOLE_VOLUME)
                            || !hasEnded.test(each);
            if (stays) {
                next.put(key(each), each);
            }
        }
        for (CheckFinding each : found) {
            if (each.severity() == Severity.FAIL) {
                next.merge(key(each), each, CheckFinding::plus);
            } else if (earlier.stream().noneMatch(known -> known.covers(each))) {
                // It replaces an open finding about the same series.
                next.values()
                        .removeIf(known ->
                                known.isOpen()
                                        && known.severity() == each.severity()
                                        && !found.contains(known)
                                        && Tally.family(known.subject())
                                                .equals(Tally.family(each.subject()))
                                        && found.stream()
                                                .noneMatch(other -> key(other).equals(key(known))));
                next.put(
                        key(each),
                        earlier.stream()
                                .filter(known -> known.isOpen() && key(known).equals(key(each)))
                                .findFirst()
                                .map(known -> each.since(known.extent().since()))
                                .orElse(each));
            }
        }
        List<CheckFinding> sorted = next.values().stream().sorted(CheckFinding.ORDER).toList();
        // The limit must not hide that the rollout is paused, nor forget what an operator accepted.
        return Stream.of(
                        sorted.stream()
                                .filter(each -> each.isOpen() && each.severity() == Severity.FAIL)
                                .limit(MAX_FINDINGS),
                        sorted.stream()
                                .filter(each -> each.isOpen() && each.severity() != Severity.FAIL)
                                .limit(MAX_FINDINGS),
                        sorted.stream().filter(each -> !each.isOpen()))
                .flatMap(Function.identity())
                .toList();
    }

    /** A later finding with the same key replaces or extends an earlier one. */
    private record FindingKey(Subject subject, Severity severity, boolean isOpen) {}

    private static FindingKey key(CheckFinding finding) {
        return new FindingKey(finding.subject(), finding.severity(), finding.isOpen());
    }
}
