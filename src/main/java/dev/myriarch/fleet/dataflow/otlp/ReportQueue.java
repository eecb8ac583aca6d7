package dev.myriarch.fleet.dataflow.otlp;

import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.MetricsReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Holds accepted reports until a job stores them in batches, so that no collector waits for the
 * database. Thread-safe; one thread drains it.
 */
public final class ReportQueue {
    /** Estimated. Logs may fill half of it, so that a flood of errors leaves room for metrics. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int BATCH = 250;
    private static final int OBJECT_BYTES = 200;

    private final Queue<AgentReport> reports = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger size = new AtomicInteger();
    private final DiscardedReports discarded;

    public ReportQueue(DiscardedReports discarded) {
        this.discarded = discarded;
    }

    /** False when there is no room. */
    boolean offer(AgentReport report) {
        long weight = weight(report);
        long limit = report.report() instanceof LogsReport ? MAX_BYTES / 2 : MAX_BYTES;
        if (bytes.addAndGet(weight) > limit) {
            bytes.addAndGet(-weight);
            return false;
        }
        reports.add(report);
        size.incrementAndGet();
        return true;
    }

    public int size() {
        return size.get();
    }

    /**
     * Passes the reports that are waiting now to {@code writer}, in batches. A batch that fails is
     * not retried: the next cumulative report has its counts.
     */
    public void drain(Consumer<List<AgentReport>> writer) {
        for (int left = size.get(); left > 0; left -= BATCH) {
            List<AgentReport> batch = new ArrayList<>();
            while (batch.size() < Math.min(left, BATCH)) {
                AgentReport report = reports.remove();
                size.decrementAndGet();
                bytes.addAndGet(-weight(report));
                batch.add(report);
            }
            try {
                writer.accept(batch);
            } catch (RuntimeException e) {
                discarded.add();
                throw e;
            }
        }
    }

    private static long weight(AgentReport report) {
        return OBJECT_BYTES
                + switch (report.report()) {
                    case MetricsReport metrics ->
                            metrics.counts().components().keySet().stream()
                                    .mapToLong(key ->
                                            OBJECT_BYTES + 2L * key.component().id().length())
                                    .sum();
                    case LogsReport logs ->
                            logs.entries().stream()
                                            .mapToLong(entry ->
                                                    2 * OBJECT_BYTES
                                                            + 2L * entry.message().length())
                                            .sum()
                                    + logs.rejected().stream()
                                            .mapToLong(each ->
                                                    OBJECT_BYTES
                                                            + 2L
                                                                    * each.exporter()
                                                                            .component()
                                                                            .id()
                                                                            .length())
                                            .sum();
                };
    }
}
