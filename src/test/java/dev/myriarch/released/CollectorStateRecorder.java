package dev.myriarch.released;

import static dev.myriarch.released.CollectorState.LOGS;
import static dev.myriarch.released.CollectorState.REPOSITORY;
import static dev.myriarch.released.CollectorState.STATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the {@link CollectorState} of a real collector that runs a release's rendering and is
 * stopped during a backend outage. Two queues hold lines: that of the gateway from {@code myrctl
 * init}, and that of the destination {@code otlp-http}. The log files are:
 *
 * <ul>
 *   <li>{@code app.log.1}: rotated to a name that {@code include} does not match. Its first lines
 *       are older than the collector's first start, and were never sent.
 *   <li>{@code audit.log.1}: rotated during the outage, to a name that {@code include} matches.
 *   <li>{@code app.log}: longer than the 1,000 bytes by which the receiver identifies a file.
 *   <li>{@code audit.log} and {@code short.log}: shorter than that.
 *   <li>{@code empty.log}: has no read position.
 * </ul>
 */
record CollectorStateRecorder(Release release, Build build, Path work) {
    void record() throws IOException {
        assertThat(Supervisor.folder())
                .as("MYRIARCH_TEST_PEERS names the directory that scripts/tools/peers builds")
                .isPresent();
        Files.createDirectories(work);
        build.run(work, Build.MYRCTL, "init");
        add("log-files", "include=logs/*.log,logs/audit.log.*");
        add("otlp-http", "endpoint=https://otlp.example.com:4318");
        String rendered = CollectorState.render(build, work.resolve(REPOSITORY));
        append("app.log", "skipped", 5);
        append("empty.log", "skipped", 0);

        Path recording = release.directory().resolve(CollectorState.DIRECTORY);
        try (CollectorProcess collector = CollectorProcess.start(work, rendered)) {
            List<String> delivered = deliver(collector);
            collector.stopBackends();
            List<String> queued = enqueue(collector, delivered.size());
            collector.stop();
            assertThat(collector.received().values())
                    .allSatisfy(lines ->
                            assertThat(lines).containsExactlyInAnyOrderElementsOf(delivered));
            HostFiles.save(work, List.of(REPOSITORY, LOGS, STATE), recording);
            Files.write(recording.resolve(CollectorState.DELIVERED), delivered);
            Files.write(recording.resolve(CollectorState.QUEUED), queued);
        }
        Files.writeString(recording.resolve("rendered.yaml"), rendered);
        Files.writeString(recording.resolve("program.txt"), Supervisor.COLLECTOR + "\n");
    }

    private void add(String entry, String parameter) {
        build.run(
                work, Build.MYRCTL, "add", entry, "--blueprint=linux-host", "--param=" + parameter);
    }

    private List<String> deliver(CollectorProcess collector) throws IOException {
        // The arrival of these lines shows that the collector has its position in app.log.
        List<String> lines = new ArrayList<>(append("short.log", "delivered", 2));
        collector.awaitDelivery(lines);
        lines.addAll(append("app.log", "delivered-before-rotation", 30));
        lines.addAll(append("audit.log", "delivered", 30));
        collector.awaitDelivery(lines);
        rotate("app.log");
        lines.addAll(append("app.log", "delivered", 30));
        collector.awaitDelivery(lines);
        return lines;
    }

    private List<String> enqueue(CollectorProcess collector, int delivered) throws IOException {
        List<String> lines = new ArrayList<>(append("app.log", "queued", 5));
        lines.addAll(append("audit.log", "queued-before-rotation", 5));
        // Each exporter takes these lines from its queue and retries them; the next ones wait.
        collector.awaitRetries();
        rotate("audit.log");
        lines.addAll(append("audit.log", "queued", 5));
        lines.addAll(append("short.log", "queued", 2));
        collector.awaitRead(delivered + lines.size());
        return lines;
    }

    private List<String> append(String name, String phase, int count) throws IOException {
        return CollectorState.append(work, name, phase, count);
    }

    private void rotate(String name) throws IOException {
        Path file = work.resolve(LOGS).resolve(name);
        Files.move(file, file.resolveSibling(name + ".1"));
    }
}
