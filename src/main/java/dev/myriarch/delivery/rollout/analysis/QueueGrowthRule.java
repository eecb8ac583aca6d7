package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Finds an exporter that sends less than it gets, so that its queue keeps growing. Pure. */
record QueueGrowthRule(RoundInput round, ControlGroup control) {
    /** How often a queue must have grown. */
    private static final int GROWTH_STEPS = 3;

    private static final int MAX_REPORTS_PER_STEP = 4;
    private static final double MIN_GROWTH_FACTOR = 2.5;

    /** Reports are not in step, so a peer may show only a part of the growth. */
    private static final double MIN_PEER_GROWTH = AgentSeries.REQUESTS_IN_FLIGHT / 3.0;

    /** A queue whose capacity changes by this factor counts something else, such as bytes. */
    private static final double OTHER_UNIT = 100;

    /** With this much more input than before, a growing queue may be a burst. */
    private static final double BURST = 1.5;

    Optional<Symptom> of(Observation seen, ComponentSignal key) {
        if (key.component().kind() != FlowComponentKind.EXPORTER
                || !round.rules().failOnStalledQueue()) {
            return Optional.empty();
        }
        Set<ComponentSignal> keys = seen.scope().keys(key);
        SeriesKey metric = SeriesKey.of(SeriesKey.Field.QUEUE, keys);
        Series queue = seen.after().series(metric);
        Series run = risingRun(sinceRecovery(seen.after(), metric));
        if (run.points().size() < 2) {
            return Optional.empty();
        }
        Series before = seen.before().series(metric);
        double inFlight = seen.after().inFlight(keys);
        double resized = inFlight / seen.before().inFlight(keys);
        // Without a baseline in the same unit, only a long run tells a backlog from large requests.
        boolean hasSameUnit = Math.max(resized, 1 / resized) < OTHER_UNIT;
        double usual = hasSameUnit ? highest(before) : 0;
        double size = size(run);
        if (size <= usual + 1) {
            return Optional.empty();
        }
        double first = run.points().getFirst().value();
        Symptom fault =
                new Symptom(
                        Subject.of(FindingCode.QUEUE_GROWING, key),
                        Grade.FAIL,
                        "%s: the queue of %s keeps growing, %s%s"
                                .formatted(
                                        key.component().id(),
                                        key.signal().text(),
                                        Figures.change(Measurement.Unit.QUEUE_SIZE, first, size),
                                        seen.scope()
                                                .endpoint(key)
                                                .flatMap(ChangeScope.Endpoint::queueUnit)
                                                .map(unit -> " " + unit.text())
                                                .orElse("")),
                        run.period().start(),
                        Optional.of(new Symptom.Chart(metric, before.last(1).mean(), size, 1)));
        if (!isBacklog(run, hasSameUnit ? inFlight : Double.POSITIVE_INFINITY)
                || size < 2 * usual) {
            // Requests in flight come and go, so two of them after an empty queue mean nothing.
            boolean keepsRising = run.points().size() >= GROWTH_STEPS + (first > 0 ? 0 : 1);
            boolean hasJumped = hasSameUnit && grown(run) > inFlight && size >= 2 * usual;
            return Optional.of(fault.graded(Grade.SUSPECTED, ""))
                    .filter(_ -> keepsRising || hasJumped);
        }
        // The run starts with the report before the growth.
        if (seen.scope()
                .mayBeBatch(key, run.withoutFirst(round.millis(1)).period(), round.millis(1))) {
            return Optional.of(fault.graded(Grade.SUSPECTED, "a batch may still be filling"));
        }
        if (isBacklog(
                risingRun(withoutIdleReports(seen.before(), metric)),
                seen.before().inFlight(keys))) {
            return Optional.of(fault.graded(Grade.BEFORE, "it did so before the change"));
        }
        Series.Period period = new Series.Period(run.period().from(), queue.period().to());
        IntFunction<ControlGroup.Shared> growingIn =
                steps ->
                        control.shares(
                                seen.hasWorked(
                                        key,
                                        Instant.ofEpochMilli(run.points().getFirst().to()),
                                        round),
                                new PeerQuestion.QueueGrows(metric, control.window(period), steps),
                                peer -> growsToo(peer.stable(), metric, period, steps));
        ControlGroup.Shared shared = growingIn.apply(GROWTH_STEPS);
        // An outage that has just begun is one jump on other agents.
        if (shared == ControlGroup.Shared.NO && growingIn.apply(2) != ControlGroup.Shared.NO) {
            return Optional.of(fault.graded(Grade.SUSPECTED, ""));
        }
        return Optional.of(
                shared == ControlGroup.Shared.NO && hasMoreInput(seen, key, period)
                        ? fault.graded(Grade.PAUSE, "its input has risen")
                        : ControlGroup.graded(fault, shared));
    }

    /**
     * A peer's queue may count in another unit or get other traffic, so it is compared with its own
     * earlier size.
     */
    private Optional<Boolean> growsToo(
            AgentSeries peer, SeriesKey metric, Series.Period period, int steps) {
        Series all = peer.series(metric);
        Series queue = all.over(period);
        if (queue.isEmpty() || !peer.hasTraffic(metric.keys())) {
            return Optional.empty();
        }
        Series run = risingRun(withoutIdleReports(peer, metric).over(period));
        double usual = highest(all.over(new Series.Period(0, period.from())));
        return Optional.of(
                run.points().size() >= steps
                        && grown(run)
                                >= Math.max(
                                        steps < GROWTH_STEPS
                                                ? peer.inFlight(metric.keys())
                                                : MIN_PEER_GROWTH,
                                        size(run) / 2)
                        && size(run) >= 2 * usual);
    }

    /**
     * An exporter whose output has fallen while its queue filled has a slow backend, and no filter.
     * Only the text says so: a queue may fill in one round and not in the next, and a finding must
     * keep its ID.
     */
    Symptom explaining(Observation seen, ChangeScope.Endpoint exporter, Symptom fall) {
        SeriesKey metric = SeriesKey.of(SeriesKey.Field.QUEUE, exporter.keys());
        Series queue =
                seen.after()
                        .series(metric)
                        .over(new Series.Period(fall.since().toEpochMilli(), Long.MAX_VALUE));
        List<Double> sizes = queue.points().stream().map(each -> Math.rint(each.value())).toList();
        boolean fills =
                fall.subject().code() == FindingCode.OUTPUT_FELL
                        && fall.isCertain()
                        && sizes.getFirst() > 0
                        && sizes.equals(sizes.stream().sorted().toList())
                        && sizes.getLast()
                                > Math.max(sizes.getFirst(), highest(seen.before().series(metric)));
        return fills
                ? new Symptom(
                        fall.subject(),
                        fall.grade(),
                        "%s, and its queue grew %s"
                                .formatted(
                                        fall.text(),
                                        Figures.change(
                                                Measurement.Unit.QUEUE_SIZE,
                                                sizes.getFirst(),
                                                sizes.getLast())),
                        fall.since(),
                        fall.chart())
                : fall;
    }

    /** Leaves out a stall that has ended: its growth would count while the queue drains. */
    private static Series sinceRecovery(AgentSeries reports, SeriesKey metric) {
        List<Series.Point> queue = reports.series(metric).points();
        List<Series.Point> items = reports.series(SeriesKey.items(metric.keys())).points();
        Series all = withoutIdleReports(reports, metric);
        for (int first = queue.size() - GROWTH_STEPS; first >= 2; first--) {
            if (items.subList(first - 2, first).stream().allMatch(each -> each.amount() == 0)
                    && queue.get(first - 1).value() > queue.get(first - 2).value()
                    && items.subList(first, first + GROWTH_STEPS).stream()
                            .allMatch(each -> each.amount() > 0)) {
                long stalledUntil = queue.get(first - 1).to();
                return new Series(
                        all.points().stream().filter(each -> each.to() > stalledUntil).toList());
            }
        }
        return all;
    }

    /** Between two jobs, a backlog that is not sent keeps its size; that ends no growth. */
    private static Series withoutIdleReports(AgentSeries reports, SeriesKey metric) {
        List<Series.Point> queue = reports.series(metric).points();
        List<Series.Point> items = reports.series(SeriesKey.items(metric.keys())).points();
        return new Series(
                IntStream.range(0, queue.size())
                        .filter(index ->
                                index == 0
                                        || items.get(index).amount() > 0
                                        || queue.get(index).value() == 0
                                        || Math.abs(
                                                        queue.get(index).value()
                                                                - queue.get(index - 1).value())
                                                >= 0.5)
                        .mapToObj(queue::get)
                        .toList());
    }

    private double highest(Series queue) {
        return queue.last(round.millis(Comparison.WINDOW)).range(1).high();
    }

    private boolean hasMoreInput(Observation seen, ComponentSignal key, Series.Period period) {
        SeriesKey input =
                SeriesKey.items(
                        seen.scope()
                                .endpoint(key)
                                .map(ChangeScope.Endpoint::related)
                                .orElse(Set.of()));
        double before = seen.before().series(input).last(round.millis(Comparison.WINDOW)).mean();
        return before > 0 && seen.after().series(input).over(period).mean() > before * BURST;
    }

    /**
     * The latest steps of which each is above the one before. Behind a scrape a queue rises and
     * falls, so a step is the lowest point of one or more reports: as many as give the longest run.
     */
    private static Series risingRun(Series queue) {
        List<Series.Point> longest = List.of();
        for (int reports = 1; reports <= MAX_REPORTS_PER_STEP; reports++) {
            List<Series.Point> run = new ArrayList<>();
            for (int end = queue.points().size(); end > 0; end -= reports) {
                Series.Point lowest =
                        Collections.min(
                                queue.points().subList(Math.max(0, end - reports), end),
                                Comparator.comparingDouble(Series.Point::value));
                if (!run.isEmpty() && lowest.value() + 0.5 >= run.getFirst().value()) {
                    break;
                }
                run.addFirst(lowest);
            }
            longest = run.size() > longest.size() ? run : longest;
        }
        return new Series(longest);
    }

    /**
     * Whether requests in flight do not explain a rising run. A queue that counts bytes stays far
     * below its capacity for a long time, so a long run that has multiplied counts too.
     */
    private static boolean isBacklog(Series run, double inFlight) {
        List<Series.Point> points = run.points();
        boolean isLong =
                points.size() > 2 * GROWTH_STEPS
                        && points.getLast().value() > MIN_GROWTH_FACTOR * points.get(1).value();
        return points.size() > GROWTH_STEPS
                && steadyGrowth(run) >= (isLong ? AgentSeries.REQUESTS_IN_FLIGHT : inFlight);
    }

    /** The largest step counts as the mean of the others: one jump is the start of an outage. */
    private static double steadyGrowth(Series run) {
        List<Series.Point> points = run.points();
        double largest = 0;
        for (int index = 1; index < points.size(); index++) {
            largest = Math.max(largest, points.get(index).value() - points.get(index - 1).value());
        }
        return (grown(run) - largest) * (points.size() - 1) / (points.size() - 2);
    }

    private static double grown(Series run) {
        return size(run) - run.points().getFirst().value();
    }

    private static double size(Series run) {
        return run.points().getLast().value();
    }
}
