package dev.myriarch.sim;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs scheduled tasks on virtual threads; one platform thread waits for the next due time.
 * Thread-safe.
 */
final class SimScheduler implements AutoCloseable {
    /** Alarms within this time go off together. */
    private static final Duration PRECISION = Duration.ofMillis(5);

    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** Brief actions that share a thread: few enough that one that waits holds up few. */
    private static final int TOGETHER = 16;

    /**
     * @param brief whether it ends soon, so that it needs no thread of its own
     */
    private record Alarm(Instant at, Runnable action, boolean brief) {}

    private final InstantSource clock;
    private final PriorityQueue<Alarm> alarms =
            new PriorityQueue<>(Comparator.comparing(Alarm::at));
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition earlier = lock.newCondition();
    private final Thread thread =
            Thread.ofPlatform().name("sim-alarms").daemon(true).unstarted(this::run);
    private boolean closed;

    SimScheduler(InstantSource clock) {
        this.clock = clock;
    }

    void start() {
        thread.start();
    }

    /** Runs {@code action} at this time, or at once when it is over. */
    void set(Instant at, Runnable action) {
        set(new Alarm(at, action, false));
    }

    /** The same for what hardly ever waits, such as for a heartbeat to be handed over. */
    void setBrief(Instant at, Runnable action) {
        set(new Alarm(at, action, true));
    }

    private void set(Alarm alarm) {
        lock.lock();
        try {
            Alarm first = alarms.peek();
            alarms.add(alarm);
            if (first == null || alarm.at().isBefore(first.at())) {
                earlier.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        while (true) {
            List<Alarm> due = new ArrayList<>();
            lock.lock();
            try {
                if (closed) {
                    return;
                }
                Instant now = clock.instant();
                while (!alarms.isEmpty() && !alarms.peek().at().isAfter(now)) {
                    due.add(alarms.remove());
                }
                if (due.isEmpty()) {
                    awaitFirst(now);
                }
            } catch (InterruptedException stopped) {
                return;
            } finally {
                lock.unlock();
            }
            begin(due);
        }
    }

    private static void begin(List<Alarm> due) {
        List<Runnable> brief = new ArrayList<>();
        for (Alarm alarm : due) {
            if (!alarm.brief()) {
                Thread.startVirtualThread(alarm.action());
                continue;
            }
            brief.add(alarm.action());
            if (brief.size() == TOGETHER) {
                beginTogether(brief);
                brief = new ArrayList<>();
            }
        }
        beginTogether(brief);
    }

    private static void beginTogether(List<Runnable> actions) {
        if (!actions.isEmpty()) {
            Thread.startVirtualThread(() -> actions.forEach(Runnable::run));
        }
    }

    /** The caller looks again, so waking up too early does no harm. */
    @SuppressWarnings("WaitNotInLoop")
    private void awaitFirst(Instant now) throws InterruptedException {
        Alarm first = alarms.peek();
        Duration wait = first == null ? MAX_WAIT : Duration.between(now, first.at());
        Duration bounded = wait.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : wait;
        long nanos = Math.max(bounded.toNanos(), PRECISION.toNanos());
        boolean _ = earlier.await(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            earlier.signal();
        } finally {
            lock.unlock();
        }
    }
}
