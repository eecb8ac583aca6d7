package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real collector fails to parse a record, and then crashes. The server stores none of it. */
class PipelineDataScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final List<String> RECORD = List.of("jane.roe@example.com", "4111111111111111");

    private static final String REPOSITORY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: hosts}
            spec:
              blueprint: parsers
              selfTelemetry: {enabled: true, interval: 5s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: parsers}
            spec:
              config:
                receivers:
                  file_log:
                    include: [FILE]
                    start_at: beginning
                    operators:
                      - {type: copy, from: body, to: attributes.error}
                      - {type: key_value_parser}
                      - {type: add, field: attributes.n, value: EXPR(int(body))}
                processors:
                  transform/ignore:
                    error_mode: ignore
                    log_statements: ['set(log.attributes["n"], log.body + 1)']
                  transform/propagate:
                    error_mode: propagate
                    log_statements: ['set(log.time, Time(log.body, "%Y"))']
                exporters:
                  nop: {}
                service:
                  telemetry:
                    logs: {disable_stacktrace: true}
                    metrics:
                      readers:
                        - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
                  pipelines:
                    logs: {receivers: [file_log], processors: [transform/ignore, transform/propagate], exporters: [nop]}
            """;

    private static final List<String> STORED =
            List.of(
                    "Failed to process entry: cannot split [removed] into 2 items, got 1 item(s)",
                    "Failed to process entry: evaluate value_expr: invalid operation: [removed]",
                    "failed to execute statement: set(log.attributes[\\\"n\\\"], log.body + 1), [removed] must be int64",
                    "failed processing logs: failed to execute statement: set(log.time, Time(log.body, \\\"%Y\\\")), parsing time [removed]");

    @TempDir Path folder;

    @Test
    void neitherLogsNorACrashReportHoldTheRecord() throws Exception {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds"
                        + " it (needs a Go toolchain)");
        Path file = Files.writeString(folder.resolve("app.log"), String.join(",", RECORD) + "\n");
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(
                repository.resolve("all.yaml"), REPOSITORY.replace("FILE", file.toString()));
        try (DevServer server = DevServer.start(repository, folder.resolve("state"), 0);
                Supervisor supervisor = start(server)) {
            ApiClient api = server.api();
            Await.patiently(
                    supervisor::collectorLog,
                    LIMIT,
                    () -> ApiClient.at(api.get("/agents"), "items.0").isPresent());
            String agent = "/agents/" + text(api.get("/agents"), "items.0.id");
            Await.patiently(
                    () -> api.get(agent + "/logs") + supervisor.collectorLog(),
                    LIMIT,
                    () -> STORED.stream().allMatch(read(api, agent + "/logs")::contains));
            assertThat(supervisor.collectorLog()).contains(RECORD);
            assertThat(read(api, agent + "/logs", agent + "/flow")).doesNotContain(RECORD);

            supervisor.killCollector();
            String[] stored = {""};
            Await.patiently(
                    () -> stored[0],
                    LIMIT,
                    () -> {
                        stored[0] = read(api, agent, agent + "/events");
                        return stored[0].contains("Collector log tail");
                    });
            assertThat(stored[0]).contains("parsing time [removed]").doesNotContain(RECORD);
        }
    }

    private static String read(ApiClient api, String... paths) {
        return Json.write(new Value.Sequence(List.of(paths).stream().map(api::get).toList()));
    }

    private Supervisor start(DevServer server) throws Exception {
        return Supervisor.start(
                Supervisor.Setup.of(
                        Supervisor.folder().orElseThrow(),
                        server.url(),
                        server.enrollmentToken(),
                        Files.createDirectories(folder.resolve("host"))));
    }
}
