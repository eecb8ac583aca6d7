package dev.myriarch.fleet.dataflow;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a component is dropping data or is stalled, for the agent list and for rollouts.
 * An agent's state is harder to leave than to keep, so that it does not flap:
 *
 * <ul>
 *   <li>It starts when a component lost at least 1% of a signal in the latest report and in another
 *       of the last ten, or when a queue grew (or was full) over two reports with nothing sent. A
 *       batch that is still filling is no stall.
 *   <li>It ends after three reports in which the component lost less than 0.5%, if the component
 *       delivered data or is gone. An idle component proves nothing, and needs ten minutes.
 * </ul>
 */
public final class DroppingRule {
    /** Reports without trouble that end an agent's dropping. */
    public static final int CLEAN_REPORTS = 3;

    private static final double ENTER_SHARE = 0.01;
    private static final double LEAVE_SHARE = 0.005;
    private static final Duration IDLE_RECOVERY = Duration.ofMinutes(10);

    private static final int RECENT_REPORTS = 10;

    private DroppingRule() {}

    /**
     * @param share of the component's items that did not get through in the period; 1 for a stall
     * @param isConfirmed false after one report, which may be the collector's start or a slow
     *     request
     */
    public record Problem(
            Dropping.Reason reason,
            double share,
            Instant since,
            Instant until,
            boolean isConfirmed) {}

    /**
     * The state after a report.
     *
     * @param samples oldest first
     */
    public static Optional<Dropping> next(Optional<Dropping> state, List<FlowSample> samples) {
        if (samples.isEmpty()) {
            return Optional.empty();
        }
        if (state.isPresent() && !hasRecovered(state.get().source(), samples)) {
            return state;
        }
        FlowSample latest = samples.getLast();
        Instant since = state.map(Dropping::since).orElse(latest.to());
        List<FlowSample> process = FlowHistory.lastProcess(samples);
        return latest.figures().components().keySet().stream()
                // Only trouble in the latest report starts the state.
                .filter(key -> isTroubled(latest.figures().of(key)))
                .flatMap(key ->
                        problem(key, process, ENTER_SHARE)
                                .filter(each ->
                                        each.isConfirmed() && each.until().equals(latest.to()))
                                .map(each ->
                                        new Dropping(
                                                since,
                                                key,
                                                each.reason(),
                                                each.reason() == Dropping.Reason.EXPORT_FAILED
                                                        && latest.figures()
                                                                .of(key)
                                                                .hasSilentLoss()))
                                .stream())
                .min(Comparator.comparing(Dropping::reason).thenComparing(Dropping::source));
    }

    /**
     * What is wrong with a component now, or was within its last three reports.
     *
     * @param process the samples of one collector process, oldest first
     * @param limit the share of its items from which a loss counts
     */
    public static Optional<Problem> problem(
            ComponentSignal key, List<FlowSample> process, double limit) {
        if (process.isEmpty()) {
            return Optional.empty();
        }
        Optional<Problem> loss = loss(key, process, limit);
        Optional<Problem> stall = stall(key, process);
        return Stream.of(loss, stall)
                .flatMap(Optional::stream)
                .min(
                        Comparator.comparing((Problem each) -> !each.isConfirmed())
                                .thenComparing(Problem::until, Comparator.reverseOrder())
                                .thenComparing(Problem::reason));
    }

    private static Optional<Problem> loss(
            ComponentSignal key, List<FlowSample> process, double limit) {
        int first = -1;
        int last = -1;
        int deliveriesSince = 0;
        long covered = 0;
        long recent = FlowHistory.interval(process).toMillis() * RECENT_REPORTS;
        for (int index = process.size() - 1; index >= 0 && covered < recent; index--) {
            ComponentFigures figures = process.get(index).figures().of(key);
            if (lostShare(figures) >= limit) {
                first = index;
                last = Math.max(last, index);
            } else if (last < 0 && delivered(figures) > 0 && ++deliveriesSince >= CLEAN_REPORTS) {
                return Optional.empty();
            }
            covered += process.get(index).span().toMillis();
        }
        if (last < 0) {
            return Optional.empty();
        }
        FlowSample period = FlowSample.merge(process.subList(first, last + 1));
        ComponentFigures mean = period.figures().of(key);
        boolean isExport =
                key.component().kind() == FlowComponentKind.EXPORTER
                        && process.get(last).figures().of(key).failed() > 0;
        return Optional.of(
                new Problem(
                        isExport ? Dropping.Reason.EXPORT_FAILED : Dropping.Reason.REFUSED,
                        lostShare(mean),
                        period.from(),
                        period.to(),
                        first < last && lostShare(mean) >= limit));
    }

    /**
     * A queue that stays the same may be a filling batch of a collector that reports no requests.
     */
    private static Optional<Problem> stall(ComponentSignal key, List<FlowSample> process) {
        int first = process.size();
        while (first > 0 && isStuck(process.get(first - 1).figures().of(key))) {
            first--;
        }
        if (first == process.size()) {
            return Optional.empty();
        }
        ComponentFigures latest = process.getLast().figures().of(key);
        boolean isConfirmed =
                first < process.size() - 1
                        && (latest.isFull()
                                || latest.queueSize()
                                        > process.get(first).figures().of(key).queueSize());
        return Optional.of(
                new Problem(
                        Dropping.Reason.QUEUE_STALLED,
                        1,
                        process.get(first).from(),
                        process.getLast().to(),
                        isConfirmed));
    }

    /** The share of its items that a component lost or could not send in one report. */
    public static double heldShare(ComponentFigures figures) {
        return isStuck(figures) ? 1 : lostShare(figures);
    }

    /**
     * Whether the reports end a component's dropping.
     *
     * @param samples oldest first; not empty
     */
    public static boolean hasRecovered(ComponentSignal key, List<FlowSample> samples) {
        List<FlowSample> recent = newest(samples, CLEAN_REPORTS);
        if (recent.stream().anyMatch(sample -> isTroubled(sample.figures().of(key)))) {
            return false;
        }
        FlowSample latest = samples.getLast();
        Instant idleSince = latest.to().minus(IDLE_RECOVERY);
        return !latest.figures().components().containsKey(key)
                || recent.stream().anyMatch(sample -> delivered(sample.figures().of(key)) > 0)
                || samples.stream()
                        .filter(sample -> sample.to().isAfter(idleSince))
                        .noneMatch(sample -> isTroubled(sample.figures().of(key)));
    }

    /** Whether an exporter sends data, and no component loses any or is stalled. */
    public static boolean delivers(FlowFigures figures) {
        return figures.components().values().stream().noneMatch(DroppingRule::isTroubled)
                && figures.components().keySet().stream()
                        .anyMatch(key ->
                                key.component().kind() == FlowComponentKind.EXPORTER
                                        && figures.of(key).sent() > 0);
    }

    private static boolean isTroubled(ComponentFigures figures) {
        return lostShare(figures) >= LEAVE_SHARE || isStuck(figures);
    }

    /** Whether one report shows a stall: data is queued, and nothing was sent. */
    public static boolean isStuck(ComponentFigures figures) {
        return figures.queueSize() > 0 && figures.sent() == 0 && !figures.isBatching();
    }

    private static double delivered(ComponentFigures figures) {
        return Math.max(figures.accepted(), figures.sent());
    }

    private static double lostShare(ComponentFigures figures) {
        return figures.lost() == 0 ? 0 : figures.lost() / (figures.lost() + delivered(figures));
    }

    private static List<FlowSample> newest(List<FlowSample> samples, int count) {
        return samples.subList(Math.max(0, samples.size() - count), samples.size());
    }
}
