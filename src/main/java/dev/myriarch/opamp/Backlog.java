package dev.myriarch.opamp;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * How much of what agents sent is being worked on. What a replica cannot keep up with waits for the
 * database until it fails, and comes again as a full report, so that less and less gets done.
 * Whoever would bring more work, newcomers and pushes, slows down before that. Neither stops,
 * because agents could bring that about. Thread-safe.
 */
final class Backlog {
    /** Enough to fill the groups in which agents are read and written. */
    static final int MOST = 100;

    /**
     * An offer may be the way back from a bad configuration, so it goes first until reports wait
     * this long.
     */
    private static final Duration LATE = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int MOST_PAUSES = 50;

    private final AtomicInteger open = new AtomicInteger();

    private final Workplaces places = new Workplaces(MOST, Duration.ofSeconds(2));

    /** Waits until the message may be worked on. */
    Workplaces.Place takePlace() {
        return places.take();
    }

    void begin() {
        open.incrementAndGet();
    }

    void end() {
        open.decrementAndGet();
    }

    boolean isLong() {
        return open.get() > MOST;
    }

    /** Waits while reports are late, for some seconds at most. */
    void giveWay() {
        for (int pause = 0; pause < MOST_PAUSES && places.delay().compareTo(LATE) > 0; pause++) {
            LockSupport.parkNanos(this, PAUSE.toNanos());
        }
    }
}
