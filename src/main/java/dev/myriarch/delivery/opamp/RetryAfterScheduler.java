package dev.myriarch.delivery.opamp;

import dev.myriarch.delivery.opamp.spi.OpampSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Spreads the {@code Retry-After} times of rejected handshakes, so that agents return at the rate
 * at which they are admitted. With the same delay for all, the number of rejections would grow with
 * the square of the number of agents. Not thread-safe.
 */
final class RetryAfterScheduler {

    private final Duration min;
    private final Duration spacing;
    private final Duration max;
    private Instant next = Instant.MIN;

    RetryAfterScheduler(Duration min, OpampSettings.Limits limits) {
        this.min = min;
        this.spacing = Duration.ofSeconds(1).dividedBy(limits.connectRate());
        this.max = min.plus(spacing.multipliedBy(limits.maxConnections()));
    }

    /** In whole seconds. */
    Duration take(Instant now) {

        // A schedule beyond the connection limit includes clients that retried early: restart it.
        if (next.isBefore(now.plus(min)) || next.isAfter(now.plus(max))) {
            next = now.plus(min);
        }
        Duration wait = Duration.between(now, next).truncatedTo(ChronoUnit.SECONDS);
        next = next.plus(spacing);
        return wait;
    }
}
