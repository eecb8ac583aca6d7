package dev.myriarch.app.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.sync.SyncOutcome;
import dev.myriarch.lib.metrics.MetricRegistry;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SyncMetricsTest {
    /** The alert about Git looks at this time. */
    @Test
    void aRefusedRevisionThatStaysIsNoSuccess() throws InterruptedException {
        MetricRegistry registry = new MetricRegistry();
        Instant valid = Instant.ofEpochSecond(1_000);
        SyncMetrics metrics = new SyncMetrics(registry, () -> Optional.of(valid));

        metrics.measure(() -> new SyncOutcome.Unchanged("refused"), () -> valid.plusSeconds(500));

        assertThat(registry.expose())
                .contains("myriarch_gitops_last_success_timestamp_seconds 1000\n")
                .contains("myriarch_gitops_last_read_timestamp_seconds 1500\n")
                .contains("myriarch_gitops_sync_total{result=\"unchanged\"} 1\n");
    }
}
