package dev.myriarch.opamp;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Tells those of a crowd who are refused when to come back, one after the other at the rate at
 * which they are let in. With the same wait for all, refusals would grow with the square of their
 * number. Not thread-safe.
 */
final class ReturnTimes {

    private final Duration least;
    private final Duration between;
    private final Duration most;
    private Instant next = Instant.MIN;

    ReturnTimes(Duration least, OpampSettings.Limits limits) {
        this.least = least;
        this.between = Duration.ofSeconds(1).dividedBy(limits.connectRate());
        this.most = least.plus(between.multipliedBy(limits.maxConnections()));
    }

    /** In whole seconds. */
    Duration take(Instant now) {

        // A line of more than have room holds some who did not wait: it begins anew.
        if (next.isBefore(now.plus(least)) || next.isAfter(now.plus(most))) {
            next = now.plus(least);
        }
        Duration wait = Duration.between(now, next).truncatedTo(ChronoUnit.SECONDS);
        next = next.plus(between);
        return wait;
    }
}
