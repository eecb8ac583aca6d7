package dev.myriarch.app.observe;

import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.Gauge;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.retention.Housekeeping;
import dev.myriarch.platform.retention.RetainedData;
import java.time.Instant;

/** Counts what housekeeping removes and where it fails. Thread-safe. */
public final class HousekeepingMetrics implements Housekeeping.Observer {
    private static final double MILLIS_PER_SECOND = 1000;

    private final Counter deleted;
    private final Counter failures;
    private final Gauge lastRun;

    public HousekeepingMetrics(MetricRegistry metrics) {
        deleted =
                metrics.counter(
                        "myriarch_housekeeping_deleted_total",
                        "Rows deleted after their retention period.",
                        "job");
        failures =
                metrics.counter(
                        "myriarch_housekeeping_failures_total",
                        "Runs that could not delete all expired data of a kind.",
                        "job");
        for (RetainedData data : RetainedData.values()) {
            failures.begin(data.text());
        }
        lastRun =
                metrics.gauge(
                        "myriarch_housekeeping_last_run_timestamp_seconds",
                        "When this replica last finished housekeeping, as a Unix timestamp.");
    }

    @Override
    public void removed(RetainedData data, int rows) {
        deleted.add(rows, data.text());
    }

    @Override
    public void failed(RetainedData data) {
        failures.increment(data.text());
    }

    /** Everything that was due is removed. */
    public void finished(Instant now) {
        lastRun.set(now.toEpochMilli() / MILLIS_PER_SECOND);
    }
}
