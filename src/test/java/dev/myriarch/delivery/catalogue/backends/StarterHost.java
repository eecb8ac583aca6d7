package dev.myriarch.delivery.catalogue.backends;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A host of the repository from {@code myrctl init} that parses, samples and masks the data of
 * {@link Shop}. The starter's own exporter sends to a second collector, the gateway, whose output
 * shows what the samplers kept. Confined to one thread.
 */
final class StarterHost implements AutoCloseable {
    static final String NAME = "web-1";

    private static final List<String> ENTRIES =
            List.of(
                    "step parse-json source=shop",
                    "step parse-timestamp",
                    "step parse-trace-context",
                    "step sample-logs percent=50 source=shop",
                    "step sample-traces percent=50",
                    "step mask find=secrets,emails,cards fields=pin",
                    "step extract-message");

    /** A collector of {@code scripts/tools/peers}. */
    record Collector(String file, String version) {
        static final Collector DEFAULT = current(Supervisor.COLLECTOR);

        static Collector current(String file) {
            return new Collector(file, Supervisor.Versions.CURRENT.collector());
        }
    }

    private final Path folder;
    private final Collector program;
    private final int otlpPort = ListenPorts.next();
    private final int gatewayPort = ListenPorts.next();
    private final Map<String, String> environment =
            new HashMap<>(Map.of("K8S_NODE_NAME", NAME, "GATEWAY_TOKEN", "unused"));
    private final DebugBackend gateway;
    private @Nullable ProcessUnderTest collector;

    private StarterHost(Path folder, Collector program) throws IOException {
        this.folder = folder;
        this.program = program;
        gateway = DebugBackend.start(folder.resolve("gateway"), "grpc", gatewayPort);
    }

    /**
     * @param destinations each an entry with its options, and KEY=VALUE for parameters
     */
    static StarterHost with(Path folder, Collector program, String... destinations)
            throws IOException {
        StarterHost host = new StarterHost(Files.createDirectories(folder), program);
        host.myrctl(List.of("init"));
        Path sample = folder.resolve("gitops/samples/agents/linux.yaml");
        Files.writeString(
                sample,
                Files.readString(sample)
                        .replaceFirst(
                                "collectorVersion: .*", "collectorVersion: " + program.version));
        host.add("log-files --name=shop service=shop startAt=beginning include=" + host.logFile());
        ENTRIES.forEach(host::add);
        List.of(destinations).forEach(host::add);
        host.useFreePorts();
        return host;
    }

    private void add(String line) {
        List<String> arguments = new ArrayList<>(List.of("add"));
        for (String word : line.split(" ", -1)) {
            arguments.add(word.matches("\\w+=.*") ? "--param=" + word : word);
        }
        arguments.add("--blueprint=linux-host");
        myrctl(arguments);
    }

    /** The only changes to what the commands wrote: addresses, and no TLS to the gateway. */
    private void useFreePorts() throws IOException {
        CommandRun.object(
                folder,
                "gitops/blueprints/local.yaml",
                "Blueprint",
                "local",
                """
                extends: linux-host
                config:
                  receivers:
                    otlp: {protocols: {grpc: {endpoint: "127.0.0.1:%d"}, http: {endpoint: "127.0.0.1:%d"}}}
                  exporters: {otlp_grpc: {tls: {insecure: true}}}
                  service:
                    telemetry:
                      metrics:
                        readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: %d}}}}]
                """
                        .formatted(ListenPorts.next(), otlpPort, ListenPorts.next()));
        Path fleet = folder.resolve("gitops/fleets/linux-hosts.yaml");
        String text = Files.readString(fleet);
        text = SupervisorFile.replace(text, "blueprint: linux-host", "blueprint: local");
        text = SupervisorFile.replace(text, "gateway.example.com:4317", "127.0.0.1:" + gatewayPort);
        Files.writeString(fleet, text);
    }

    private String myrctl(List<String> arguments) {
        CommandRun run = CommandRun.in(folder, arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s", run.transcript()).isZero();
        return run.out();
    }

    void variable(String name, String value) {
        environment.put(name, value);
    }

    /** Runs the rendered configuration, with the feature gate that the installer sets. */
    void start() throws IOException {
        Path config =
                Files.writeString(
                        folder.resolve("collector.conf"),
                        myrctl(List.of("render", "--sample", "linux")));
        List<String> command =
                List.of(
                        peers().resolve(program.file).toString(),
                        "--config=" + config,
                        "--feature-gates=stanza.synchronousLogEmitter");
        collector =
                FailureLogs.add("collector", ProcessUnderTest.start(command, folder, environment));
        DebugBackend.await(collector, "Everything is ready");
    }

    private static Path peers() {
        return Supervisor.folder().orElseThrow();
    }

    private Path logFile() {
        return folder.resolve("shop.log");
    }

    void writeLines(String lines) {
        try {
            Files.writeString(
                    logFile(), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void send(String signal, String json) {
        BackendProcess.request(
                "POST", "http://127.0.0.1:%d/v1/%s".formatted(otlpPort, signal), json);
    }

    /** Returns when the gateway has the last of these orders' lines. */
    void writeOrders(Shop.Orders orders) {
        writeLines(orders.lines());
        gateway.await("order %d declined".formatted(orders.last()));
    }

    /** Returns when the gateway has the traces of these orders that the sampler kept. */
    void sendTraces(Shop.Orders orders) {
        send("traces", orders.traces());
        Await.patiently(
                () -> "traces of " + orders + " at the gateway",
                BackendProcess.LIMIT,
                () -> tracesAtGateway().stream().filter(orders::contains).count() > 25);
    }

    /** The orders whose log line has reached the gateway. */
    Set<Integer> linesAtGateway() {
        return atGateway("Body: Str\\(order (\\d+) ");
    }

    /** The orders whose trace has reached the gateway. */
    Set<Integer> tracesAtGateway() {
        return atGateway("order\\.id: Int\\((\\d+)\\)");
    }

    private Set<Integer> atGateway(String regex) {
        return Pattern.compile(regex)
                .matcher(gateway.await())
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Waits until the backend has exactly the expected orders. */
    static void awaitSame(Supplier<Set<Integer>> stored, Supplier<Set<Integer>> expected) {
        Await.patiently(
                () -> "the backend has %s, not %s".formatted(expected.get(), stored.get()),
                BackendProcess.LIMIT,
                () -> Await.attempt(stored::get).get().filter(expected.get()::equals).isPresent());
    }

    /**
     * Stops the backend while {@code traffic} runs. After the exporter's first failure the
     * collector is killed and started again, so that only the queue on disk has the data.
     */
    void outage(BackendProcess backend, String exporter, Runnable traffic) throws IOException {
        backend.stop();
        traffic.run();
        awaitLog(exporter, "Will retry");
        Objects.requireNonNull(collector).close();
        start();
        backend.start();
    }

    /** Waits for a line of the collector's log from this component. */
    void awaitLog(String component, String text) {
        ProcessUnderTest process = Objects.requireNonNull(collector);
        Await.patiently(
                () -> "«%s» from %s".formatted(text, component),
                BackendProcess.LIMIT,
                () ->
                        process.errors().stream()
                                .anyMatch(line ->
                                        line.contains('"' + component + '"')
                                                && line.contains(text)));
    }

    @Override
    public void close() {
        if (collector != null) {
            collector.close();
        }
        gateway.close();
    }
}
