package dev.myriarch.app.observe;

import dev.myriarch.fleet.assignment.AssignmentDecider;
import dev.myriarch.lib.metrics.Histogram;
import dev.myriarch.lib.metrics.MetricRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Counts and times what evaluations of agents come to. Thread-safe. */
public final class AssignmentMetrics {
    private static final List<Double> SECONDS =
            List.of(0.001, 0.0025, 0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 1.0);

    private final Histogram evaluations;

    public AssignmentMetrics(MetricRegistry metrics) {
        evaluations =
                metrics.histogram(
                        "myriarch_assignment_duration_seconds",
                        "Time to resolve an agent's fleet and configuration, by result (assigned, unassigned, ambiguous, bridge_locked, render_error).",
                        SECONDS,
                        "result");
    }

    public void evaluated(AssignmentDecider.Result result, Duration took) {
        evaluations.observe(took, result.name().toLowerCase(Locale.ROOT));
    }
}
