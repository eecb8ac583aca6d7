package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;

import dev.myriarch.lib.base.Value;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for a kubelet, and starts no container. A new pod is running after two seconds. It is
 * ready too, unless the ConfigMap of its first volume contains {@link #CRASH} at that time.
 */
final class PodStatusWriter implements AutoCloseable {
    static final String CRASH = "crashes-at-start";

    private static final Duration START = Duration.ofSeconds(2);

    private final ControlPlane cluster;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private PodStatusWriter(ControlPlane cluster) {
        this.cluster = cluster;
    }

    static PodStatusWriter start(ControlPlane cluster) {
        PodStatusWriter writer = new PodStatusWriter(cluster);
        var _ = writer.timer.scheduleWithFixedDelay(writer::startPods, 0, 1, TimeUnit.SECONDS);
        return writer;
    }

    private void startPods() {
        try {
            Value pending = cluster.get("/api/v1/pods?fieldSelector=status.phase%3DPending");
            RolloutApiClient.items(pending).forEach(this::start);
        } catch (UncheckedIOException _) {
            // A controller deleted the pod meanwhile. The others are still pending next time.
        }
    }

    private void start(Value pod) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        if (now.isBefore(Instant.parse(text(pod, "metadata.creationTimestamp")).plus(START))) {
            return;
        }
        String namespace = "/api/v1/namespaces/" + text(pod, "metadata.namespace");
        Value config =
                cluster.get(
                        namespace + "/configmaps/" + text(pod, "spec.volumes.0.configMap.name"));
        cluster.patch(
                namespace + "/pods/" + text(pod, "metadata.name") + "/status",
                """
                {"status": {"phase": "Running", "startTime": "%1$s",
                  "conditions": [{"type": "Ready", "status": "%2$s", "lastTransitionTime": "%1$s"}]}}
                """
                        .formatted(
                                now,
                                text(config, "data.relay").contains(CRASH) ? "False" : "True"));
    }

    @Override
    public void close() {
        timer.close();
    }
}
