package dev.myriarch.fleet.dataflow;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The rates of one collector process between two reports. Times are on the server's clock.
 *
 * @param processStart equal in all samples of a process
 * @param isStartPlanned the server has caused the start of the process. Not stored: the canary
 *     analysis derives it
 */
public record FlowSample(
        Instant processStart,
        Instant from,
        Instant to,
        FlowFigures figures,
        boolean isStartPlanned) {
    public FlowSample {
        if (!to.isAfter(from)) {
            throw new IllegalArgumentException("a sample must end after it starts");
        }
    }

    public FlowSample(Instant processStart, Instant from, Instant to, FlowFigures figures) {
        this(processStart, from, to, figures, false);
    }

    public Duration span() {
        return Duration.between(from, to);
    }

    /**
     * The time-weighted mean, with the queues, memory and process of the last sample.
     *
     * @param samples at least one, oldest first
     */
    public static FlowSample merge(List<FlowSample> samples) {
        FlowSample last = samples.getLast();
        if (samples.size() == 1) {
            return last;
        }
        double total = samples.stream().mapToDouble(sample -> sample.span().toNanos()).sum();
        FlowFigures mean =
                FlowFigures.sum(
                        samples.stream()
                                .map(sample ->
                                        sample.figures.times(sample.span().toNanos() / total))
                                .toList());
        return new FlowSample(
                last.processStart,
                samples.getFirst().from,
                last.to,
                mean.withGaugesOf(last.figures));
    }
}
