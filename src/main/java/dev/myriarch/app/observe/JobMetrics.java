package dev.myriarch.app.observe;

import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.Histogram;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.cluster.JobRunner;
import java.time.Duration;
import java.util.List;

/** Counts the runs of jobs. Thread-safe. */
public final class JobMetrics implements JobRunner.Observer {
    private static final List<Double> SECONDS = List.of(0.01, 0.1, 1.0, 10.0, 60.0, 600.0);

    private final Counter runs;
    private final Histogram durations;

    public JobMetrics(MetricRegistry metrics) {
        runs =
                metrics.counter(
                        "myriarch_job_runs_total",
                        "Background job runs by result (success, failure).",
                        "job",
                        "result");
        durations =
                metrics.histogram(
                        "myriarch_job_cycle_duration_seconds",
                        "Duration of background job runs.",
                        SECONDS,
                        "job");
    }

    @Override
    public void ended(String job, boolean succeeded, Duration took) {
        runs.begin(job, "failure");
        runs.increment(job, succeeded ? "success" : "failure");
        durations.observe(took, job);
    }
}
