package dev.myriarch.opamp;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits how many messages are worked on at once; the others wait in the order in which they came.
 * The scheduler of virtual threads empties one queue before it looks at the next. Without a limit,
 * a replica that is short of CPU only starts new messages, while its open transactions and its
 * lease time out. Thread-safe.
 */
final class Workplaces {
    private final int most;
    private final Duration longest;

    /** Held by the first in line. */
    private final ReentrantLock line = new ReentrantLock(true);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition freed = lock.newCondition();
    private final SequencedSet<Place> taken = new LinkedHashSet<>();
    private volatile long firstCame = System.nanoTime();

    /**
     * @param longest after this time a place goes to the next in line, so that agents that stall
     *     their own messages cannot stop everybody's
     */
    Workplaces(int most, Duration longest) {
        this.most = most;
        this.longest = longest;
    }

    /** Closing gives it back. */
    final class Place implements AutoCloseable {
        private final long until = System.nanoTime() + longest.toNanos();

        @Override
        public void close() {
            lock.lock();
            try {
                taken.remove(this);
                freed.signal();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Waits for a place. An interrupted thread gets one at once. */
    Place take() {
        long came = System.nanoTime();
        line.lock();
        try {
            firstCame = came;
            return takeAsFirst();
        } finally {
            line.unlock();
        }
    }

    /** How long the first in line has waited; zero when nobody is behind it. */
    Duration delay() {
        return line.hasQueuedThreads()
                ? Duration.ofNanos(System.nanoTime() - firstCame)
                : Duration.ZERO;
    }

    private Place takeAsFirst() {
        lock.lock();
        try {
            awaitRoom();
            Place place = new Place();
            taken.add(place);
            return place;
        } finally {
            lock.unlock();
        }
    }

    private void awaitRoom() {
        try {
            while (taken.size() >= most) {
                long left = taken.getFirst().until - System.nanoTime();
                if (left > 0) {
                    long _ = freed.awaitNanos(left);
                } else {
                    taken.removeFirst();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
