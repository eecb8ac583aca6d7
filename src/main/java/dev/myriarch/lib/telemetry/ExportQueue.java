package dev.myriarch.lib.telemetry;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A queue of encoded records that wait for export, limited in count and bytes and taken in batches.
 * Adding never waits for space: a full queue drops the record. Thread-safe.
 */
final class ExportQueue {
    static final int MAX_RECORDS = 8192;
    private static final long MAX_BYTES = 8 << 20;

    private static final int BATCH = 512;
    private static final long BATCH_BYTES = 1 << 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition full = lock.newCondition();
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private final Duration delay;
    private long bytes;
    private boolean closed;

    /**
     * @param delay how long a batch may take to fill
     */
    ExportQueue(Duration delay) {
        this.delay = delay;
    }

    /** False when there is no room; the record is lost then. */
    boolean add(byte[] item) {
        lock.lock();
        try {
            if (closed || waiting.size() >= MAX_RECORDS || bytes + item.length > MAX_BYTES) {
                return false;
            }
            waiting.add(item);
            bytes += item.length;
            if (isFull()) {
                full.signalAll();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private boolean isFull() {
        return waiting.size() >= BATCH || bytes >= BATCH_BYTES;
    }

    /** The next batch, as soon as it is full or its time is over; then it may be empty. */
    List<byte[]> take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = delay.toNanos();
            while (!closed && !isFull() && left > 0) {
                left = full.awaitNanos(left);
            }
            List<byte[]> batch = new ArrayList<>();
            long taken = 0;
            while (!waiting.isEmpty() && batch.size() < BATCH && taken < BATCH_BYTES) {
                byte[] item = waiting.remove();
                batch.add(item);
                taken += item.length;
            }
            bytes -= taken;
            return batch;
        } finally {
            lock.unlock();
        }
    }

    int size() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    /** Takes nothing more; what waits can still be taken, without waiting for more. */
    void close() {
        lock.lock();
        try {
            closed = true;
            full.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
