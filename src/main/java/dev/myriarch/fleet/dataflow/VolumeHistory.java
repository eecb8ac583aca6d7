package dev.myriarch.fleet.dataflow;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the exporters of one agent queued in the last two weeks, in at most 50 buckets: two hours
 * each for the last days, and one for each day before.
 *
 * @param buckets oldest first
 */
public record VolumeHistory(List<VolumeBucket> buckets) {
    public static final VolumeHistory EMPTY = new VolumeHistory(List.of());

    private static final Duration FINE = Duration.ofHours(2);
    private static final Duration DAY = Duration.ofDays(1);

    /** A range is compared with the one before it. */
    private static final Duration FINE_AGE = Duration.ofDays(2);

    private static final Duration MAX_AGE = Duration.ofDays(14);

    public VolumeHistory {
        buckets = List.copyOf(buckets);
    }

    /** The history with a new sample, which counts only if it has bytes. */
    public VolumeHistory add(FlowSample sample) {
        if (buckets.isEmpty() && sample.figures().bytes().isEmpty()) {
            return this;
        }
        Instant now = sample.to();
        double seconds = sample.span().toMillis() / 1000.0;
        List<VolumeBucket> all = new ArrayList<>(buckets);
        sample.figures()
                .sentBytes()
                .ifPresent(rate ->
                        all.add(
                                new VolumeBucket(
                                        now,
                                        now,
                                        rate * seconds,
                                        seconds,
                                        ByteTotals.exporterCoverage(
                                                ByteTotals.of(sample.figures())))));
        Instant fineFrom = SeriesPoint.floor(now.minus(FINE_AGE), DAY);
        SortedMap<Instant, VolumeBucket> merged = new TreeMap<>();
        for (VolumeBucket each : all) {
            Duration step = each.from().isBefore(fineFrom) ? DAY : FINE;
            Instant from = SeriesPoint.floor(each.from(), step);
            merged.merge(
                    from,
                    new VolumeBucket(
                            from, from.plus(step), each.bytes(), each.seconds(), each.coverage()),
                    VolumeBucket::plus);
        }
        return new VolumeHistory(
                List.copyOf(merged.tailMap(SeriesPoint.floor(now.minus(MAX_AGE), DAY)).values()));
    }
}
