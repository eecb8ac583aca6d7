package dev.myriarch.lib.base;

import java.time.Duration;
import java.util.Optional;

/**
 * How long an agent waits before it connects again, as the client of the real supervisor does: half
 * a second, half as much again after each failure up to a minute, and by chance up to a half more
 * or less. What the server asks for counts more.
 *
 * @param failures one after the other
 */
public record ReconnectDelay(int failures) {
    private static final double FIRST_MILLIS = 500;
    private static final double GROWTH = 1.5;
    private static final double MOST_MILLIS = 60_000;

    public static final ReconnectDelay NONE = new ReconnectDelay(0);

    public ReconnectDelay next() {
        return new ReconnectDelay(failures + 1);
    }

    /**
     * @param retryAfter what the server asked for
     * @param chance from 0 to 1
     */
    public Duration delay(Optional<Duration> retryAfter, double chance) {
        double millis = Math.min(MOST_MILLIS, FIRST_MILLIS * Math.pow(GROWTH, failures));
        Duration own = Duration.ofMillis((long) (millis * (0.5 + chance)));
        // All who were refused together would come back together.
        return retryAfter.map(asked -> asked.plusMillis((long) (1000 * chance))).orElse(own);
    }
}
