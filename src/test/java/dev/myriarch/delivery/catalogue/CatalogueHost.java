package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.PastedCopy;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A repository that {@code myrctl add} extends, and a real collector that runs the result. */
public final class CatalogueHost implements AutoCloseable {
    private final Path folder;
    private final Path collector;
    private final int otlpPort = ListenPorts.next();
    private final int grpcPort = ListenPorts.next();
    private final Map<String, String> environment = new HashMap<>();
    private final List<AutoCloseable> started = new ArrayList<>();

    /** The blueprint receives OTLP over HTTP and prints everything. */
    CatalogueHost(Path folder, Path collector) {
        this.folder = folder;
        this.collector = collector;
        CommandRun.object(
                folder,
                "gitops/b.yaml",
                "Blueprint",
                "b",
                """
                config:
                  receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:%d"}}}}
                  exporters: {debug: {verbosity: detailed, sampling_initial: 10000}}
                  service:
                    telemetry: {metrics: {level: none}}
                    pipelines:
                      traces: {receivers: [otlp], exporters: [debug]}
                      metrics: {receivers: [otlp], exporters: [debug]}
                      logs: {receivers: [otlp], exporters: [debug]}
                """
                        .formatted(otlpPort));
        CommandRun.object(
                folder,
                "gitops/f.yaml",
                "Fleet",
                "f",
                "blueprint: b\nselector: {matchAttributes: {os.type: linux}}");
    }

    /**
     * A host with the blueprint of {@code myrctl init}, on free ports and without TLS.
     *
     * @param gatewayPort where its own exporter sends to
     */
    public static CatalogueHost ofStarter(Path folder, Path collector, String name, int gatewayPort)
            throws IOException {
        CatalogueHost host = new CatalogueHost(folder, collector);
        Files.copy(
                Path.of(
                        "src/main/resources/dev/myriarch/myrctl/init/gitops/blueprints/linux-host.yaml"),
                folder.resolve("gitops/linux-host.yaml"));
        CommandRun.object(
                folder,
                "gitops/b.yaml",
                "Blueprint",
                "b",
                """
                extends: linux-host
                config:
                  receivers:
                    otlp: {protocols: {grpc: {endpoint: "127.0.0.1:%d"}, http: {endpoint: "127.0.0.1:%d"}}}
                  exporters: {otlp_grpc: {tls: {insecure: true}}}
                  service: {telemetry: {metrics: {level: none}}}
                """
                        .formatted(host.grpcPort, host.otlpPort));
        CommandRun.object(
                folder,
                "gitops/f.yaml",
                "Fleet",
                "f",
                """
                blueprint: b
                selector: {matchAttributes: {os.type: linux}}
                parameters: {gatewayEndpoint: "127.0.0.1:%d"}
                """
                        .formatted(gatewayPort));
        host.variable("K8S_NODE_NAME", name);
        host.variable("GATEWAY_TOKEN", "unused");
        return host;
    }

    public int grpcPort() {
        return grpcPort;
    }

    Path folder() {
        return folder;
    }

    /**
     * @param values each as KEY=VALUE, or a flag as --FLAG=VALUE
     */
    public void add(String entry, String... values) {
        List<String> arguments =
                new ArrayList<>(List.of(("add " + entry + " --blueprint b").split(" ")));
        for (String value : values) {
            arguments.add(value.startsWith("--") ? value : "--param=" + value);
        }
        CommandRun run = CommandRun.in(folder, arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    /** Like {@link #add}, but as a copy. */
    void paste(String... words) {
        PastedCopy.add(folder, "b", words);
    }

    /**
     * Gives the blueprint an exporter for logs with the default queue. Call it before {@link #add}.
     */
    void exportFromMemory(String endpoint) throws IOException {
        Path file = folder.resolve("gitops/b.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(
                                "exporters: {",
                                "exporters: {otlp_http: {endpoint: \"%s\"}, ".formatted(endpoint))
                        .replace(
                                "logs: {receivers: [otlp], exporters: [",
                                "logs: {receivers: [otlp], exporters: [otlp_http, "));
    }

    /** Gives the pipeline for metrics a {@code resource} processor with these actions. */
    void nameMetrics(String actions) throws IOException {
        String processor = "processors:\n  resource:\n    attributes:\n" + actions.indent(6);
        Path file = folder.resolve("gitops/b.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("    service:\n", processor.indent(4) + "    service:\n")
                        .replace(
                                "metrics: {receivers:",
                                "metrics: {processors: [resource], receivers:"));
    }

    /** Puts an OTLP receiver in the place of a pasted source's own, and returns its port. */
    int replaceReceiver(String id) throws IOException {
        int port = ListenPorts.next();
        Path file = folder.resolve("gitops/b.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("[" + id + "]", "[otlp/" + port + "]")
                        .replaceFirst(
                                "(?m)^( +)" + id + ":\n(\\1 .*\n)+",
                                "$1otlp/%d: {protocols: {http: {endpoint: '127.0.0.1:%<d'}}}\n"
                                        .formatted(port)));
        return port;
    }

    /** Sends one data point, whose resource has this attribute. */
    void sendMetric(String key, String value) throws IOException, InterruptedException {
        send(
                "metrics",
                """
                {"resourceMetrics": [{
                  "resource": {"attributes": [{"key": "%s", "value": {"stringValue": "%s"}}]},
                  "scopeMetrics": [{"metrics": [{"name": "up", "gauge": {"dataPoints": [{"asInt": 1}]}}]}]}]}
                """
                        .formatted(key, value));
    }

    /** Gives the fleet a child blueprint with this spec. Call it after {@link #add}. */
    void override(String spec) throws IOException {
        CommandRun.object(folder, "gitops/child.yaml", "Blueprint", "child", "extends: b\n" + spec);
        Path fleet = folder.resolve("gitops/f.yaml");
        Files.writeString(
                fleet, Files.readString(fleet).replace("blueprint: b", "blueprint: child"));
    }

    void variable(String name, String value) {
        environment.put(name, value);
    }

    byte[] render() {
        CommandRun run =
                CommandRun.in(
                        folder, "render", "--attr", "os.type=linux", "--attr", "host.name=host-1");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out().getBytes(StandardCharsets.UTF_8);
    }

    /** Starts the collector and waits until it is ready. */
    public ProcessUnderTest start() throws IOException {
        ProcessUnderTest process = launch(List.of());
        DebugBackend.await(process, "Everything is ready");
        return process;
    }

    ProcessUnderTest launch(List<String> subcommand) throws IOException {
        Path config = Files.write(folder.resolve("collector.conf"), render());
        List<String> command = new ArrayList<>(List.of(collector.toString()));
        command.addAll(subcommand);
        command.addAll(List.of("--config", config.toString()));
        return own(
                FailureLogs.add("collector", ProcessUnderTest.start(command, folder, environment)));
    }

    /** Closes {@code process} with this host. */
    public <T extends AutoCloseable> T own(T process) {
        started.add(process);
        return process;
    }

    /**
     * @param records OTLP log records as JSON, separated by commas
     */
    void sendLogs(String records) throws IOException, InterruptedException {
        send(
                "logs",
                "{\"resourceLogs\": [{\"scopeLogs\": [{\"logRecords\": [%s]}]}]}"
                        .formatted(records));
    }

    void send(String signal, String json) throws IOException, InterruptedException {
        send(otlpPort, signal, json);
    }

    static void send(int port, String signal, String json)
            throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response =
                    client.send(
                            HttpRequest.newBuilder(
                                            URI.create(
                                                    "http://127.0.0.1:" + port + "/v1/" + signal))
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString(json))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
    }

    @Override
    public void close() throws IOException {
        for (AutoCloseable process : started.reversed()) {
            try {
                process.close();
            } catch (Exception e) {
                throw new IOException(e);
            }
        }
    }
}
