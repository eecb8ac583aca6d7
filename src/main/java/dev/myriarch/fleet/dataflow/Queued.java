package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.Plural;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An agent counts as dropping data because a queue has stalled, and has lost nothing so far.
 *
 * @param fullAt when its first queue is full at the present growth; empty if none grows, or not
 *     within a year
 */
public record Queued(Optional<Instant> fullAt) {
    private static final Duration HORIZON = Duration.ofDays(365);

    /**
     * @param samples oldest first
     */
    public static Optional<Queued> of(Dropping dropping, List<FlowSample> samples) {
        if (dropping.reason() != Dropping.Reason.QUEUE_STALLED
                || samples.isEmpty()
                || hasShrunkAtRestart(dropping, samples)
                || IntStream.range(0, samples.size())
                        .filter(index -> !samples.get(index).to().isBefore(dropping.since()))
                        .anyMatch(index -> showsLoss(samples, index))) {
            return Optional.empty();
        }
        List<FlowSample> process = FlowHistory.lastProcess(samples);
        return Optional.of(
                new Queued(
                        process.getLast().figures().components().keySet().stream()
                                .flatMap(key -> whenFull(key, process).stream())
                                .min(Comparator.naturalOrder())));
    }

    private static boolean showsLoss(List<FlowSample> samples, int index) {
        FlowFigures figures = samples.get(index).figures();
        return figures.components().keySet().stream()
                .anyMatch(key ->
                        figures.of(key).isFull()
                                || (key.component().losesItemsOnRetry()
                                        && DroppingRule.isStuck(figures.of(key)))
                                || figures.of(key).refused() > 0
                                || (figures.of(key).failed() > 0
                                        && !isKeptOverStop(key, samples, index)));
    }

    /**
     * A stored queue counts the requests that a stop interrupts as failed, although it keeps them.
     * The next process shows that.
     */
    private static boolean isKeptOverStop(
            ComponentSignal key, List<FlowSample> samples, int index) {
        if (!FlowHistory.isStopWithFailures(samples, index)) {
            return false;
        }
        double held = samples.get(index - 1).figures().of(key).queueSize();
        return held > 0 && samples.get(index + 1).figures().of(key).queueSize() >= held;
    }

    /** A collector that crashes does not report what its in-memory queue held. */
    private static boolean hasShrunkAtRestart(Dropping dropping, List<FlowSample> samples) {
        for (int index = 1; index < samples.size(); index++) {
            FlowSample before = samples.get(index - 1);
            FlowSample after = samples.get(index);
            ComponentFigures exporter = after.figures().of(dropping.source());
            if (after.to().isAfter(dropping.since())
                    && !after.processStart().equals(before.processStart())
                    && exporter.sent() == 0
                    && exporter.queueSize() < before.figures().of(dropping.source()).queueSize()) {
                return true;
            }
        }
        return false;
    }

    private static Optional<Instant> whenFull(ComponentSignal key, List<FlowSample> process) {
        List<FlowSample> stalled =
                process.reversed().stream()
                        .limit(FlowHistory.UNMERGED)
                        .takeWhile(each -> DroppingRule.isStuck(each.figures().of(key)))
                        .toList()
                        .reversed();
        if (stalled.isEmpty()) {
            return Optional.empty();
        }
        FlowSample first = stalled.getFirst();
        FlowSample last = stalled.getLast();
        ComponentFigures queue = last.figures().of(key);
        double growth = queue.queueSize() - first.figures().of(key).queueSize();
        double millis =
                (queue.queueCapacity() - queue.queueSize())
                        / growth
                        * (double) Duration.between(first.to(), last.to()).toMillis();
        return growth > 0 && millis > 0 && millis < (double) HORIZON.toMillis()
                ? Optional.of(last.to().plusMillis((long) millis))
                : Optional.empty();
    }

    /** Such as {@code nothing is lost so far, and the first queue is full in about 3 hours}. */
    public String describe(Instant now) {
        return "nothing is lost so far"
                + fullAt.map(at ->
                                ", and the first queue is full in "
                                        + rounded(Duration.between(now, at)))
                        .orElse("");
    }

    private static String rounded(Duration left) {
        if (left.toMinutes() < 1) {
            return "less than a minute";
        }
        if (left.toHours() < 2) {
            return "about " + Plural.of(left.toMinutes(), "minute");
        }
        return "about " + (left.toDays() < 2 ? left.toHours() + " hours" : left.toDays() + " days");
    }
}
