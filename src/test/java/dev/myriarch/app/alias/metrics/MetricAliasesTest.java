package dev.myriarch.app.alias.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.metrics.Histogram;
import dev.myriarch.lib.metrics.MetricRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricAliasesTest {
    private final MetricRegistry registry = new MetricRegistry(MetricAliases::expand);

    @Test
    void deprecatedMetricsShowTheValuesOfTheirReplacements() {
        Histogram assignments =
                registry.histogram(
                        "myriarch_assignment_duration_seconds", "A.", List.of(1.0), "result");
        assignments.observe(Duration.ofSeconds(5), "assigned");
        assignments.observe(Duration.ofSeconds(5), "assigned");
        registry.histogram("myriarch_job_cycle_duration_seconds", "J.", List.of(1.0), "job")
                .observe(Duration.ofSeconds(3), "sync");
        registry.counter("myriarch_eventbus_dropped_total", "D.", "subscriber").add(4, "live");
        registry.counter("myriarch_gitops_sync_total", "S.", "result").add(7, "error");

        assertThat(registry.expose().lines())
                .contains(
                        "# TYPE myriarch_assignments_total counter",
                        "myriarch_assignments_total{result=\"assigned\"} 2",
                        "myriarch_job_duration_seconds_bucket{job=\"sync\",le=\"+Inf\"} 1",
                        "myriarch_job_duration_seconds_sum{job=\"sync\"} 3",
                        "myriarch_bus_dropped_total{subscriber=\"live\"} 4",
                        "myriarch_gitops_syncs_total{result=\"failed\"} 7",
                        "myriarch_gitops_sync_total{result=\"error\"} 7");
    }

    @Test
    void deprecatedLabelsAddNoSeries() {
        registry.counter("myriarch_http_requests_total", "R.", "route", "code")
                .increment("/x", "404");
        registry.counter("myriarch_housekeeping_deleted_total", "H.", "job")
                .increment("agent_events");

        assertThat(registry.expose().lines().filter(line -> !line.startsWith("#")))
                .containsExactly(
                        "myriarch_housekeeping_deleted_total{job=\"agent_events\",data=\"agent_events\"} 1",
                        "myriarch_http_requests_total{route=\"/x\",code=\"404\",status=\"4xx\"} 1");
    }
}
