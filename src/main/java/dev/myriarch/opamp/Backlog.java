package dev.myriarch.opamp;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * How much of what agents sent is being worked on. What a replica cannot keep up with waits for the
 * database until it fails, and comes again as a full report, so that less and less gets done.
 * Whoever would bring more work, newcomers and pushes, slows down before that. Neither stops,
 * because agents could bring that about. Thread-safe.
 */
final class Backlog {
    /** Enough to fill the groups in which agents are read and written. */
    static final int MOST = 100;

    /** More than come with one {@link Beat} at the default rate, or with its burst. */
    static final int LONG = 5 * MOST;

    /**
     * An offer may be the way back from a bad configuration, so it goes first until reports wait
     * this long.
     */
    private static final Duration LATE = Duration.ofSeconds(10);

    /** Well below the time after which a silent agent counts as offline. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /**
     * A third of the memory that agents may fill; when all of it is taken, they lose their
     * connections.
     */
    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 24;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int MOST_PAUSES = 50;

    private final AtomicInteger open = new AtomicInteger();

    private final AtomicLong openBytes = new AtomicLong();
    private final Workplaces places = new Workplaces(MOST, PATIENCE);
    private final Beat beat = new Beat(System::nanoTime, LockSupport::parkNanos);

    Beat beat() {
        return beat;
    }

    /** Works on a message of this size when its turn has come. */
    <T> T work(int bytes, Supplier<T> work) {
        begin(bytes);
        try {
            return places.run(work);
        } finally {
            end(bytes);
        }
    }

    void begin(int bytes) {
        open.incrementAndGet();
        openBytes.addAndGet(bytes);
    }

    void end(int bytes) {
        open.decrementAndGet();
        openBytes.addAndGet(-bytes);
    }

    /** Messages and bursts that wait for their turn. */
    int waiting() {
        return places.waiting();
    }

    boolean holdsUpPushes() {
        return places.delay().compareTo(LATE) > 0
                || (open.get() > MOST && openBytes.get() > MOST_BYTES);
    }

    boolean isLong() {
        return open.get() > LONG;
    }

    /** Waits while reports are late, for some seconds at most. */
    void giveWay() {
        for (int pause = 0; pause < MOST_PAUSES && holdsUpPushes(); pause++) {
            LockSupport.parkNanos(this, PAUSE.toNanos());
        }
    }
}
