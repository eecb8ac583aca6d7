package dev.myriarch.delivery.opamp;

import dev.myriarch.delivery.opamp.session.Presence;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Closes the connections of a stopping replica when its {@link DrainSchedule} says so. */
final class ConnectionDrain {
    /** A close waits for the database, which may be down. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private ConnectionDrain() {}

    static void run(
            OpenConnections connections,
            DrainSchedule schedule,
            BooleanSupplier hasPeer,
            Executor threads)
            throws InterruptedException {
        Queue<OpampConnection> waiting = new ArrayDeque<>(connections.all());
        Semaphore finished = new Semaphore(0);
        int started = 0;
        long start = System.nanoTime();
        while (!waiting.isEmpty()) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            int due = schedule.due(elapsed, waiting.size(), hasPeer.getAsBoolean());
            for (int i = 0; i < due; i++) {
                OpampConnection connection = waiting.remove();
                threads.execute(() -> close(connection, finished));
            }
            started += due;
            if (!waiting.isEmpty()) {
                Thread.sleep(DrainSchedule.STEP);
                waiting.removeIf(connection -> !connections.contains(connection));
            }
        }
        // After a timeout, the listener closes the rest.
        boolean _ = finished.tryAcquire(started, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static void close(OpampConnection connection, Semaphore finished) {
        try {
            connection.goAway(Presence.Ending.of(DisconnectCause.REPLICA_STOPPED));
        } finally {
            finished.release();
        }
    }
}
