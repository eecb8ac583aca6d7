package dev.myriarch.lib.http.transport;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;

/** The open connections of a server, at most {@code max}. Thread-safe. */
public final class ConnectionRegistry {
    private final int max;
    private final Set<HttpConnection> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicInteger upgraded = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile boolean stopping;
    private volatile IntSupplier upgradedElsewhere = () -> 0;

    public ConnectionRegistry(int max) {
        this.max = max;
    }

    /** The upgraded connections of {@code other} count against the limit here too. */
    public void countUpgradedOf(ConnectionRegistry other) {
        upgradedElsewhere = other::upgraded;
    }

    /** False when too many are open; the caller closes the connection. */
    public boolean add(HttpConnection connection) {
        if (count.incrementAndGet() + upgradedElsewhere.getAsInt() > max) {
            count.decrementAndGet();
            return false;
        }
        open.add(connection);
        return true;
    }

    /** Called once, by the thread that serves the connection, before anybody can remove it. */
    public void markUpgraded(HttpConnection connection) {
        connection.markUpgraded();
        upgraded.incrementAndGet();
    }

    public int upgraded() {
        return upgraded.get();
    }

    /** With those of another registry, see {@link #countUpgradedOf}. */
    public int usedUpgradeSlots() {
        return upgraded() + upgradedElsewhere.getAsInt();
    }

    public void remove(HttpConnection connection) {
        if (!open.remove(connection)) {
            return;
        }
        if (connection.upgraded()) {
            upgraded.decrementAndGet();
        }
        if (count.decrementAndGet() == 0) {
            lock.lock();
            try {
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    public int size() {
        return count.get();
    }

    public boolean isFull() {
        return count.get() + upgradedElsewhere.getAsInt() >= max;
    }

    /** A live view. */
    public Set<HttpConnection> open() {
        return open;
    }

    public boolean stopping() {
        return stopping;
    }

    void markStopping() {
        stopping = true;
    }

    /** Waits until none is open or the moment has come; true when none is open. */
    boolean awaitEmpty(long deadline) throws InterruptedException {
        lock.lock();
        try {
            while (count.get() > 0) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                if (changed.awaitNanos(left) <= 0) {
                    return count.get() == 0;
                }
            }
            return true;
        } finally {
            lock.unlock();
        }
    }
}
