package dev.myriarch.delivery.opamp.throttle;

import dev.myriarch.lib.http.net.PeerMemory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Limits how many agent messages are processed at once; the others wait for a permit in arrival
 * order. The virtual thread scheduler is not fair: without a limit, a replica that is short of CPU
 * keeps starting new messages while its open transactions and its lease time out.
 *
 * <p>A long queue slows down new connections and pushes. Otherwise messages would wait until they
 * fail and return as full reports, so that throughput collapses. Neither stops completely, because
 * agents could provoke that.
 *
 * <p>The permit is bound to a scoped value, so that code further down the call stack can {@link
 * #releasePermit} before it blocks. Thread-safe.
 */
public final class MessageConcurrencyLimiter {
    /** Enough to fill the groups in which agents are read and written. */
    public static final int MAX_CONCURRENT = 100;

    /** More than the burst of new agents at the default rate. */
    public static final int OVERLOAD_THRESHOLD = 5 * MAX_CONCURRENT;

    /**
     * An offer may be the rollback of a bad configuration, so it goes first until reports wait this
     * long.
     */
    private static final Duration MAX_REPORT_DELAY = Duration.ofSeconds(10);

    /** Well below the time after which a silent agent counts as offline. */
    private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * A third of the memory that agents may fill; when all of it is taken, they lose their
     * connections.
     */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 24;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int MAX_PAUSES = 50;

    private static final ScopedValue<Permit> HELD = ScopedValue.newInstance();

    private final Semaphore free;
    private final Duration acquireTimeout;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong openBytes = new AtomicLong();
    private volatile long lastWait;

    public MessageConcurrencyLimiter() {
        this(MAX_CONCURRENT, ACQUIRE_TIMEOUT);
    }

    /**
     * @param acquireTimeout after this time a message proceeds without a permit
     */
    MessageConcurrencyLimiter(int maxConcurrent, Duration acquireTimeout) {
        this.free = new Semaphore(maxConcurrent, true);
        this.acquireTimeout = acquireTimeout;
    }

    /** Confined to the thread that took it. */
    private final class Permit {
        private boolean isHeld = acquire();

        void release() {
            if (isHeld) {
                isHeld = false;
                free.release();
            }
        }
    }

    /**
     * Processes a message of this size once it has a permit and the memory for parsing it. In this
     * order, because messages that wait for a permit would use up that memory.
     *
     * @return empty when there is no memory in time
     */
    public <T> Optional<T> run(PeerMemory memory, int bytes, Supplier<T> work) {
        begin(bytes);
        Permit permit = new Permit();
        try {
            Optional<PeerMemory.Turn> turn =
                    memory.turn(PeerMemory.Kind.AGENTS, bytes, permit::release);
            try {
                return turn.map(_ -> ScopedValue.where(HELD, permit).call(work::get));
            } finally {
                turn.ifPresent(PeerMemory.Turn::close);
            }
        } finally {
            permit.release();
            end(bytes);
        }
    }

    /** Releases the permit of this thread, if any, before a wait that an agent can prolong. */
    public static void releasePermit() {
        if (HELD.isBound()) {
            HELD.get().release();
        }
    }

    /** Counts a message as in progress until {@link #end}. */
    public void begin(int bytes) {
        open.incrementAndGet();
        openBytes.addAndGet(bytes);
    }

    public void end(int bytes) {
        open.decrementAndGet();
        openBytes.addAndGet(-bytes);
    }

    /** Messages and bursts that wait for a permit. */
    public int waiting() {
        return free.getQueueLength();
    }

    /** Whether reports wait so long that their agents may look slow or unhealthy. */
    public boolean delaysReports() {
        return delay().compareTo(MAX_REPORT_DELAY) > 0;
    }

    boolean delaysPushes() {
        return delaysReports() || (open.get() > MAX_CONCURRENT && openBytes.get() > MAX_BYTES);
    }

    /** From 1 down to 0 at {@link #OVERLOAD_THRESHOLD}: the part of its rate for new agents. */
    public double headroom() {
        return Math.clamp((OVERLOAD_THRESHOLD - open.get()) / (2.0 * MAX_CONCURRENT), 0, 1);
    }

    /** Waits while reports are late, for some seconds at most. */
    public void yieldToReports() {
        for (int pause = 0; pause < MAX_PAUSES && delaysPushes(); pause++) {
            LockSupport.parkNanos(this, PAUSE.toNanos());
        }
    }

    /** How long the latest message has waited; zero when none is waiting. */
    Duration delay() {
        return free.hasQueuedThreads() ? Duration.ofNanos(lastWait) : Duration.ZERO;
    }

    private boolean acquire() {
        long arrival = System.nanoTime();
        try {
            return free.tryAcquire(acquireTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lastWait = System.nanoTime() - arrival;
        }
    }
}
