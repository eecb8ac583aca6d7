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
    /** A replica that has just started is behind for a moment, and then keeps up. */
    private static final Duration A_MOMENT = Duration.ofSeconds(20);

    private static final int SLOWER = 3;

    private final Duration least;
    private final Duration between;
    private final Duration most;
    private Instant next = Instant.MIN;
    private Instant behindSince = Instant.MIN;
    private Instant behindUntil = Instant.MIN;

    ReturnTimes(Duration least, OpampSettings.Limits limits) {
        this.least = least;
        this.between = Duration.ofSeconds(1).dividedBy(limits.connectRate());
        this.most = least.plus(between.multipliedBy((long) SLOWER * limits.maxConnections()));
    }

    /** Refusing is work too, so a replica that stays behind has them come back more slowly. */
    Duration takeWhileBehind(Instant now) {
        if (now.isAfter(behindUntil)) {
            behindSince = now;
        }
        behindUntil = now.plus(A_MOMENT);
        return take(now, now.isAfter(behindSince.plus(A_MOMENT)) ? SLOWER : 1);
    }

    /** In whole seconds. */
    Duration take(Instant now) {
        return take(now, 1);
    }

    private Duration take(Instant now, int places) {
        // A line of more than have room holds some who did not wait: it begins anew.
        if (next.isBefore(now.plus(least)) || next.isAfter(now.plus(most))) {
            next = now.plus(least);
        }
        Duration wait = Duration.between(now, next).truncatedTo(ChronoUnit.SECONDS);
        next = next.plus(between.multipliedBy(places));
        return wait;
    }
}
