package dev.myriarch.bench.loss;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * What {@code myrctl init} and {@code myrctl add log-files} write. Each scenario has a copy of the
 * fleet, whose blueprint extends the generated one to move its two fixed ports.
 */
record StarterRepository(Path gitops, String fleet) {
    private static final String PORTS =
            """
            extends: linux-host
            config:
              receivers:
                otlp: {protocols: {grpc: {endpoint: "127.0.0.1:${env:OTLP_GRPC_PORT}"}}}
              service:
                telemetry:
                  metrics:
                    readers:
                      - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
            """;

    /** The generated limit is a share of the machine's memory, which is too large to fill here. */
    private static final String LIMITED =
            """
            extends: ports
            config:
              receivers:
                otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
              processors:
                memory_limiter: {limit_mib: %d}
            """;

    /** Its queue is full after a few large requests. */
    private static final String SMALL_QUEUE =
            """
            extends: ports
            config:
              exporters:
                otlp_grpc: {sending_queue: {queue_size: 8388608}}
            """;

    /** With fast retries, one minute of a full queue has as many of them as four hours. */
    private static final String SAMPLED =
            """
            extends: small-queue
            config:
              receivers:
                file_log/log-files: {retry_on_failure: {initial_interval: 100ms, max_interval: 125ms}}
            """;

    /** The blueprints that a fleet can have. */
    enum Blueprint {
        GENERATED("ports"),
        SMALL_MEMORY_LIMIT("small-memory-limit"),
        EXCEEDED_MEMORY_LIMIT("exceeded-memory-limit"),
        SMALL_QUEUE("small-queue"),
        SAMPLED("sampled");

        private final String name;

        Blueprint(String name) {
            this.name = name;
        }

        /** The share of the file's lines that it keeps. */
        int percent() {
            return this == SAMPLED ? 50 : 100;
        }
    }

    /**
     * What the commits of the scenarios change.
     *
     * @param version what the updater installs; empty for a host without an updater
     */
    record Settings(
            Blueprint blueprint,
            int gatewayPort,
            int memoryLimitPercent,
            Optional<String> version) {
        Settings(Blueprint blueprint, int gatewayPort, int memoryLimitPercent) {
            this(blueprint, gatewayPort, memoryLimitPercent, Optional.empty());
        }

        Settings withVersion(String newVersion) {
            return new Settings(
                    blueprint, gatewayPort, memoryLimitPercent, Optional.of(newVersion));
        }
    }

    static StarterRepository generate(Path directory) throws IOException {
        myrctl(Files.createDirectories(directory), "init", ".");
        myrctl(directory, "add", "log-files", "--blueprint=linux-host", "--param=include=app.log");
        Path gitops = directory.resolve("gitops");
        blueprint(gitops, Blueprint.GENERATED, PORTS);
        blueprint(gitops, Blueprint.SMALL_MEMORY_LIMIT, LIMITED.formatted(100));
        blueprint(gitops, Blueprint.EXCEEDED_MEMORY_LIMIT, LIMITED.formatted(1));
        blueprint(gitops, Blueprint.SMALL_QUEUE, SMALL_QUEUE);
        blueprint(gitops, Blueprint.SAMPLED, SAMPLED);
        myrctl(
                directory,
                "add",
                "sample-logs",
                "--blueprint=sampled",
                "--param=source=log-files",
                "--param=percent=" + Blueprint.SAMPLED.percent());
        Path file = gitops.resolve("fleets/linux-hosts.yaml");
        String fleet = Files.readString(file);
        Files.writeString(
                file, SupervisorFile.replace(fleet, "\nspec:\n", "\nspec:\n  priority: -1\n"));
        return new StarterRepository(gitops, fleet);
    }

    private static void blueprint(Path gitops, Blueprint blueprint, String spec) {
        String file = "blueprints/" + blueprint.name + ".yaml";
        CommandRun.object(gitops, file, "Blueprint", blueprint.name, spec);
    }

    private static void myrctl(Path directory, String... arguments) throws IOException {
        CommandRun run = CommandRun.in(directory, arguments);
        if (run.exitCode() != 0) {
            throw new IOException("myrctl " + arguments[0] + " failed: " + run.transcript());
        }
    }

    /** The server never reads half a file. */
    void writeFleet(String name, Settings settings) {
        String text = SupervisorFile.replace(fleet, "name: linux-hosts", "name: " + name);
        text = SupervisorFile.replace(text, "{os.type: linux}", "{site.id: " + name + "}");
        text =
                SupervisorFile.replace(
                        text, "blueprint: linux-host", "blueprint: " + settings.blueprint().name);
        text =
                SupervisorFile.replace(
                        text,
                        "gateway.example.com:4317",
                        "127.0.0.1:%d\n    memoryLimitPercent: %d"
                                .formatted(settings.gatewayPort(), settings.memoryLimitPercent()));
        text += "  temporaryChanges: {tap: true}\n";
        text +=
                settings.version()
                        .map(
                                "  collector: {version: %s}\n  update: {executor: updater}\n"
                                        ::formatted)
                        .orElse("");
        try {
            Path written = Files.writeString(gitops.resolveSibling(name + ".yaml"), text);
            Files.move(
                    written,
                    gitops.resolve("fleets").resolve(written.getFileName()),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
