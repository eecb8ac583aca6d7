package dev.myriarch.delivery.rollout.analysis.source;

import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.UnplannedRestarts;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How an agent was when it was offered a change.
 *
 * @param samples of its last collector process, oldest first; at least one
 * @param wasReporting false if they are from before a gap, such as an outage of the server
 * @param wasRestarting whether its collector kept restarting
 * @param warnings {@link #key}s of what it was logging repeatedly
 * @param hasWarnings false if release 0.3.0 stored it, which kept no warnings
 */
public record FlowBaseline(
        List<FlowSample> samples,
        boolean wasReporting,
        boolean wasRestarting,
        Set<Integer> warnings,
        boolean hasWarnings) {
    /** Older reports and warnings say nothing about the present. */
    public static final Duration MAX_AGE = Duration.ofHours(2);

    /** With more samples than this, the one with the collector's start is left out. */
    private static final int ENOUGH = 4;

    public FlowBaseline {
        samples = List.copyOf(samples);
        warnings = Set.copyOf(warnings);
    }

    public FlowBaseline(
            List<FlowSample> samples,
            boolean wasReporting,
            boolean wasRestarting,
            Set<Integer> warnings) {
        this(samples, wasReporting, wasRestarting, warnings, true);
    }

    /** Whether the agent was already logging this when the baseline ended. */
    public boolean wasLogging(CollectorLogEntry entry) {
        return hasWarnings
                ? warnings.contains(key(entry))
                : entry.firstAt().isBefore(samples.getLast().to());
    }

    /**
     * @param history of the agent, oldest first
     * @param logs its repeated warnings and errors
     * @return empty if the agent has not reported for {@link #MAX_AGE}
     */
    public static Optional<FlowBaseline> of(
            List<FlowSample> history, List<CollectorLogEntry> logs, Instant now) {
        if (history.isEmpty() || history.getLast().to().plus(MAX_AGE).isBefore(now)) {
            return Optional.empty();
        }
        List<FlowSample> process = FlowHistory.lastProcess(history);
        Instant start = process.getFirst().processStart();
        return Optional.of(
                new FlowBaseline(
                        process.size() > ENOUGH ? withoutStart(process) : process,
                        FlowHistory.expiry(history).filter(now::isBefore).isPresent(),
                        UnplannedRestarts.isChronic(history, FlowHistory.interval(history), now),
                        logs.stream()
                                .filter(each -> each.lastAt().isAfter(start))
                                .map(FlowBaseline::key)
                                .collect(Collectors.toSet())));
    }

    /**
     * If the second sample drains a backlog of the first, it is left out too. Without the first, it
     * would seem to export more than it received.
     */
    private static List<FlowSample> withoutStart(List<FlowSample> process) {
        return process.subList(
                AgentSeries.drainsBacklog(process.get(0), process.get(1)) ? 2 : 1, process.size());
    }

    /** Equal for the repeats of a message, also from a renamed component. */
    public static int key(CollectorLogEntry entry) {
        return new CollectorLogEntry(
                        entry.firstAt(),
                        entry.lastAt(),
                        1,
                        false,
                        Optional.empty(),
                        entry.message())
                .foldingKey()
                .hashCode();
    }
}
