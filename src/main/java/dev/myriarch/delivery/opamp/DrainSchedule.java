package dev.myriarch.delivery.opamp;

import java.time.Duration;

/**
 * Decides when a stopping replica closes its connections: at even gaps, the last one before the
 * time limit. It reads no clock. Confined to the draining thread.
 */
public final class DrainSchedule {
    /** The agents of one step share database writes, here and on the replica they move to. */
    static final Duration STEP = Duration.ofMillis(250);

    /** Connections a second. A slower drain would only make a small fleet wait. */
    private static final int MIN_RATE = 20;

    /** Without another replica, agents gain nothing from a slow drain. */
    private static final Duration WITHOUT_PEER = Duration.ofSeconds(3);

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final int drainRate;

    // Nanoseconds since the start of the drain.
    private final long limit;
    private long end;
    private long nextClose;

    DrainSchedule(Duration limit, int drainRate) {
        this.drainRate = drainRate;
        this.limit = limit.toNanos();
        this.end = this.limit;
    }

    /** How long a drain to another replica takes when no limit hurries it; rounded up. */
    public static Duration unhurried(int connections, int drainRate) {
        return Duration.ofSeconds(Math.ceilDiv(connections, Math.min(MIN_RATE, drainRate)));
    }

    /**
     * How many connections to close in the step that starts now.
     *
     * @param hasPeer whether another replica accepts agents
     */
    int due(Duration elapsed, int remaining, boolean hasPeer) {
        long now = elapsed.toNanos();
        end = hasPeer ? limit : Math.min(end, now + WITHOUT_PEER.toNanos());
        long maxGap = SECOND / (hasPeer ? Math.min(MIN_RATE, drainRate) : drainRate);
        // What a pause of the process has delayed is spread over the remaining time.
        nextClose = Math.max(nextClose, now - STEP.toNanos());
        int due = 0;
        while (due < remaining && nextClose < now + STEP.toNanos()) {
            nextClose += Math.clamp((end - nextClose) / (remaining - due), 0, maxGap);
            due++;
        }
        return due;
    }
}
