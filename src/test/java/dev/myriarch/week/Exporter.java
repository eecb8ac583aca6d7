package dev.myriarch.week;

import dev.myriarch.released.CollectorTelemetry;
import java.util.Set;

/** The counters and the sending queue of a host's exporter. Not thread-safe. */
final class Exporter {
    private static final int RECORDS_PER_REQUEST = 50;

    /** The server needs two reports to see that a queue has stalled. */
    private static final int REPORTS_TO_SHOW = 2;

    private final Queue queue;
    private long sent;
    private long lost;
    private long queued;
    private int stalledReports;

    /** Where records wait while the backend is down. */
    enum Queue {
        NONE,
        MEMORY,
        STORED;

        static Queue of(Tree tree) {
            Set<String> keys = tree.values("all").keySet();
            if (keys.contains("storedQueue")) {
                return STORED;
            }
            return keys.contains("memoryQueue") ? MEMORY : NONE;
        }
    }

    Exporter(Queue queue) {
        this.queue = queue;
    }

    /** The backend takes these records and all queued ones. */
    void send(long records) {
        sent += queued + records;
        queued = 0;
        stalledReports = 0;
    }

    /** The backend rejects these records and all queued ones. */
    void fail(long records) {
        lost += queued + records;
        queued = 0;
        stalledReports = 0;
    }

    /** The backend is down. */
    void retryLater(long records) {
        if (queue == Queue.NONE) {
            fail(records);
        } else {
            queued += records;
            stalledReports++;
        }
    }

    /** The number of records that a restart would lose, once the reports have shown them. */
    long backlog() {
        return queue == Queue.MEMORY && stalledReports >= REPORTS_TO_SHOW ? queued : 0;
    }

    void restart() {
        sent = 0;
        lost = 0;
        stalledReports = 0;
        queued = queue == Queue.STORED ? queued : 0;
    }

    byte[] metrics(CollectorTelemetry telemetry, long received) {
        return queue == Queue.NONE
                ? telemetry.metrics(received, sent, lost)
                : telemetry.metrics(
                        received, sent, lost, Math.ceilDiv(queued, RECORDS_PER_REQUEST));
    }
}
