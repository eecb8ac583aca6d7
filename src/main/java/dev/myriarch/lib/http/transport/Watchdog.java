package dev.myriarch.lib.http.transport;

import dev.myriarch.lib.base.CriticalThread;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * One thread that looks at the deadlines of all connections. A timeout per read costs a third more
 * CPU per request, and a blocked write has no timeout at all.
 */
public final class Watchdog {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.http");

    /** Many connections are looked at less often: deadlines are ten seconds and more. */
    private static final long NANOS_EACH = 100_000;

    private static final long LONGEST_NANOS = 2_000_000_000;

    private final Set<HttpConnection> connections;
    private final Duration interval;
    private final Thread thread;
    private volatile boolean ended;

    public Watchdog(Set<HttpConnection> connections, Duration interval) {
        this.connections = connections;
        this.interval = interval;
        thread =
                Thread.ofPlatform()
                        .name("http-watchdog")
                        .daemon(true)
                        .unstarted(
                                CriticalThread.work("watching deadlines", () -> ended, this::run));
    }

    public void start() {
        thread.start();
    }

    public void end() {
        ended = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!ended) {
            LockSupport.parkNanos(
                    this,
                    Math.max(
                            interval.toNanos(),
                            Math.min(LONGEST_NANOS, NANOS_EACH * connections.size())));
            long now = System.nanoTime();
            for (HttpConnection connection : connections) {
                check(connection, now);
            }
        }
    }

    private static void check(HttpConnection connection, long now) {
        try {
            connection.checkDeadlines(now);
        } catch (RuntimeException failure) {
            // The watchdog must survive: without it nothing ends a stuck peer.
            LOG.log(System.Logger.Level.ERROR, "checking a deadline failed", failure);
        }
    }
}
