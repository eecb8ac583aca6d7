package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.GoDuration;
import java.time.Duration;
import java.util.Optional;

/** A range of durations, with both ends included. */
public record DurationRange(Duration least, Duration most) {
    private static final Duration MAX_DURATION = Duration.ofDays(1);

    public DurationRange {
        if (least.isNegative() || most.compareTo(least) < 0 || most.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException("not between 0s and 24h, or the range is reversed");
        }
    }

    /** Always the same. */
    public static DurationRange of(Duration duration) {
        return new DurationRange(duration, duration);
    }

    /** Reads {@code 5s} or {@code 1s-5s}. */
    public static Optional<DurationRange> parse(String text) {
        int dash = text.indexOf('-');
        Optional<Duration> least = duration(dash < 0 ? text : text.substring(0, dash));
        Optional<Duration> most = duration(text.substring(dash + 1));
        if (least.isEmpty() || most.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new DurationRange(least.get(), most.get()));
        } catch (IllegalArgumentException outOfRange) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> duration(String text) {
        return GoDuration.parse(text.strip()).map(GoDuration::toDuration);
    }

    /**
     * @param share 0 for the shortest, towards 1 for the longest
     */
    public Duration at(double share) {
        return least.plusNanos((long) (share * most.minus(least).toNanos()));
    }

    /** As {@link #parse} reads it. */
    @Override
    public String toString() {
        String shortest = GoDuration.format(least);
        return least.equals(most) ? shortest : shortest + "-" + GoDuration.format(most);
    }
}
