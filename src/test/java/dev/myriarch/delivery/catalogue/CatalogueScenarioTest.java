package dev.myriarch.delivery.catalogue;

import static dev.myriarch.testing.DebugBackend.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.HostName;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.NginxStatus;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.PrometheusServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps true what each catalogue entry says about how it is tested. */
final class CatalogueScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String NO_PEERS =
            "MYRIARCH_TEST_PEERS names no folder with the real collector; scripts/tools/peers builds it";
    private static final String RECORD =
            "{\"body\": {\"stringValue\": \"%s\"}, \"severityNumber\": %d}";

    private static final String RESOURCE = "-> %s: Str(%s)\n     -> host.name: Str(%s)";

    /** The usual test collector lacks their components. */
    private static final Set<String> NEED_LARGE_COLLECTOR =
            Set.of("prometheus", "prometheus-remote-write", "journald", "datadog", "splunk");

    /** {@code scripts/checks/backends} runs these against real backends. */
    private static final Set<String> WITH_A_REAL_BACKEND =
            Set.of("victorialogs", "jaeger", "opensearch", "s3");

    /** {@code scripts/checks/kubernetes} runs these on a real kubelet and checks their data. */
    private static final Set<String> IN_A_CLUSTER =
            Set.of(
                    "kubernetes-pod-logs",
                    "kubelet",
                    "kubernetes-cluster",
                    "kubernetes-events",
                    "kubernetes-attributes");

    private interface Scenario {
        void run(CatalogueHost host) throws Exception;
    }

    private static final Map<String, Scenario> END_TO_END =
            Map.ofEntries(
                    Map.entry("host-metrics", CatalogueScenarioTest::hostMetrics),
                    Map.entry("syslog", CatalogueScenarioTest::syslog),
                    Map.entry("log-files", CatalogueScenarioTest::logFiles),
                    Map.entry("prometheus", CatalogueScenarioTest::prometheusScrape),
                    Map.entry("nginx", CatalogueScenarioTest::nginx),
                    Map.entry("drop-debug-logs", CatalogueScenarioTest::dropDebugLogs),
                    Map.entry("remove-secrets", CatalogueScenarioTest::removeSecrets),
                    Map.entry("sample-traces", CatalogueScenarioTest::sampleTraces),
                    Map.entry("persistent-queue", CatalogueScenarioTest::persistentQueue),
                    Map.entry("count-logs", RoutingScenarios::countAndCopy),
                    Map.entry("otlp-grpc", host -> otlp(host, "grpc")),
                    Map.entry("otlp-http", host -> otlp(host, "http")),
                    Map.entry("prometheus-remote-write", CatalogueScenarioTest::remoteWrite));

    static Stream<String> endToEnd() {
        return entries(CatalogueEntry.Tested.END_TO_END)
                .filter(name -> !IN_A_CLUSTER.contains(name) && !WITH_A_REAL_BACKEND.contains(name))
                // MaskingPropertyScenarioTest runs it, and StepScenarioTest the steps.
                .filter(name -> !name.equals("mask"))
                .filter(name ->
                        END_TO_END.containsKey(name)
                                || Catalogue.bundled().entry(name).step().isEmpty());
    }

    static Stream<String> mocked() {
        return entries(CatalogueEntry.Tested.MOCK_BACKEND);
    }

    static Stream<String> validated() {
        return entries(CatalogueEntry.Tested.VALIDATED);
    }

    private static Stream<String> entries(CatalogueEntry.Tested tested) {
        return Catalogue.bundled().entries().stream()
                .filter(entry -> entry.tested() == tested)
                .map(CatalogueEntry::name);
    }

    @Test
    void exactlyTheEntriesWithAScenarioSayEndToEnd() {
        assertThat(endToEnd()).containsExactlyInAnyOrderElementsOf(END_TO_END.keySet());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("endToEnd")
    void entryWorksEndToEnd(String entry, @TempDir Path folder) throws Exception {
        try (CatalogueHost host = host(entry, folder)) {
            Objects.requireNonNull(END_TO_END.get(entry)).run(host);
        }
    }

    @Test
    void filesInUtf16AreReadAndMasked(@TempDir Path folder) throws Exception {
        try (CatalogueHost host = host("log-files", folder)) {
            for (String encoding : List.of("utf-16le", "utf-16be")) {
                String lines =
                        "\uFEFFpassword=hunter2\r\n %s token=hunter2 é \r\n".formatted(encoding);
                Path file = host.folder().resolve(encoding + ".log");
                Files.writeString(file, lines, Charset.forName(encoding));
                host.add(
                        "log-files --name=" + encoding,
                        "include=" + file,
                        "startAt=beginning",
                        "encoding=" + encoding);
            }
            host.add("step mask");

            assertThat(
                            await(
                                    host.start(),
                                    "password=****)",
                                    "Body: Str( utf-16le token=**** é )",
                                    "Body: Str( utf-16be token=**** é )"))
                    .doesNotContain("hunter2", "\0");
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mocked")
    void destinationSendsWhatItsVendorDocuments(String entry, @TempDir Path folder)
            throws Exception {
        Map<String, Scenario> scenarios =
                Map.of("datadog", VendorScenarios::datadog, "splunk", VendorScenarios::splunk);
        try (CatalogueHost host = host(entry, folder)) {
            Objects.requireNonNull(scenarios.get(entry)).run(host);
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("validated")
    void realCollectorValidatesEntry(String entry, @TempDir Path folder) throws IOException {
        try (CatalogueHost host = host(entry, folder)) {
            Map<String, String> values =
                    CatalogueTest.request(Catalogue.bundled().entry(entry), entry).values();
            host.add(
                    entry,
                    values.keySet().stream()
                            .map(key -> key + "=" + values.get(key))
                            .toArray(String[]::new));
            for (String reference : HostReferences.of(host.render())) {
                host.variable(reference.substring("${env:".length(), reference.length() - 1), "x");
            }

            ProcessUnderTest validation = host.launch(List.of("validate"));

            assertThat(validation.awaitExit(LIMIT)).as("%s", validation.errors()).isZero();
        }
    }

    @Test
    void firstDestinationGetsEachLineOnceWhicheverQueueIsFull(@TempDir Path folder)
            throws Exception {
        try (CatalogueHost host = host("otlp-http", folder)) {
            RoutingScenarios.fullQueues(host);
        }
    }

    /** A script stands in for journalctl. */
    @Test
    void theJournalsPriorityBecomesTheSeverity(@TempDir Path folder) throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("journalctl"),
                        """
                        #!/bin/sh
                        for field in '"PRIORITY":"1"' '"PRIORITY":"3"' '"PRIORITY":["3"]' '"MESSAGE":"bare"'; do
                          echo '{"__REALTIME_TIMESTAMP":"1","__CURSOR":"c",'"$field}"
                        done
                        """);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        try (CatalogueHost host = host("journald", folder)) {
            host.add("journald");
            host.variable("PATH", folder.toString());

            assertThat(await(host.start(), "SeverityText: FATAL", "Error(17)", "[\"3\"]", "bare"))
                    .doesNotContain("Failed to process");
        }
    }

    /** OTLP stands in for the scraping receivers, so that no other host is needed. */
    @Test
    void scrapedDataIsNamedAfterItsTarget(@TempDir Path folder) throws Exception {
        String own = hostName();
        Map<String, String> names =
                Map.ofEntries(
                        Map.entry("db-7.example.com:5432", "db-7.example.com"),
                        Map.entry("db:5432", "db"),
                        Map.entry("https://ada:a@b@web-1/status?a=@", "web-1"),
                        Map.entry("tcp://192.0.2.1:2375", "192.0.2.1"),
                        Map.entry("[2001:db8::1]:9100", "2001:db8::1"),
                        Map.entry("localhost.example.com:80", "localhost.example.com"),
                        Map.entry("http://127.0.0.1:8081/status", own),
                        Map.entry("LOCALHOST:6379", own),
                        Map.entry("localhost", own),
                        Map.entry("[::1]:9100", own),
                        Map.entry("unix:///var/run/docker.sock", own),
                        Map.entry("npipe:////./pipe/docker_engine", own));
        try (CatalogueHost host = host("nginx", folder)) {
            host.nameMetrics(
                    Catalogue.bundled()
                            .entry("prometheus")
                            .configuration()
                            .hostName()
                            .actions(false));
            ProcessUnderTest collector = host.start();
            for (String address : names.keySet()) {
                host.sendMetric("service.instance.id", address);
            }

            for (var each : names.entrySet()) {
                await(
                        collector,
                        RESOURCE.formatted("service.instance.id", each.getKey(), each.getValue()));
            }
            assertThat(await(collector, "Name: up")).doesNotContain("scraped", "own_host");
        }
    }

    @Test
    void clusterObjectsAreNamedAfterTheirNodeOrNoHost(@TempDir Path folder) throws Exception {
        try (CatalogueHost host = host("nginx", folder)) {
            host.nameMetrics(
                    new HostName.Cluster().actions(true) + new HostName.Collector().actions(false));
            ProcessUnderTest collector = host.start();
            host.sendMetric("k8s.node.name", "node-3");
            host.sendMetric("k8s.deployment.name", "shop");

            await(
                    collector,
                    RESOURCE.formatted("k8s.node.name", "node-3", "node-3"),
                    RESOURCE.formatted("k8s.deployment.name", "shop", ""));
        }
    }

    @Test
    void thePipelineTestsOfInitPassStrictly(@TempDir Path folder) throws Exception {
        Skip.unless(Supervisor.folder().isPresent(), CatalogueScenarioTest.class, NO_PEERS);
        String collector =
                Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR).toString();
        CommandRun.in(folder, "init", "--kubernetes");
        Files.copy(
                Path.of("src/test/resources/kubernetes-instances.yaml"),
                folder.resolve("gitops/samples/tests/instances.yaml"));

        CommandRun run =
                CommandRun.in(folder, "test", "gitops", "--strict", "--collector", collector);

        assertThat(run.transcript()).contains("exit code 0", "5 of 5");
    }

    private static CatalogueHost host(String entry, Path folder) {
        Skip.unless(Supervisor.folder().isPresent(), CatalogueScenarioTest.class, NO_PEERS);
        Path peers = Supervisor.folder().orElseThrow();
        if (!NEED_LARGE_COLLECTOR.contains(entry)) {
            return new CatalogueHost(folder, peers.resolve(Supervisor.COLLECTOR));
        }
        return new CatalogueHost(folder, largeCollector(entry));
    }

    static Path largeCollector(String entry) {
        Skip.unless(Supervisor.folder().isPresent(), CatalogueScenarioTest.class, NO_PEERS);
        Path large = Supervisor.folder().orElseThrow().resolve("otelcol-catalogue");
        Skip.unless(
                Files.isExecutable(large) && Files.isExecutable(large.resolveSibling("prometheus")),
                CatalogueScenarioTest.class,
                entry + " needs the collector that scripts/checks/catalogue builds");
        return large;
    }

    private static void hostMetrics(CatalogueHost host) throws IOException {
        host.add("host-metrics", "interval=1s", "extended=true");
        await(
                host.start(),
                "host.name: Str(" + hostName() + ")",
                "system.cpu.time",
                "system.cpu.utilization",
                "system.processes.count",
                "system.memory.usage",
                "system.cpu.load_average.1m",
                "system.network.io");
    }

    private static String hostName() throws IOException {
        return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst();
    }

    private static void syslog(CatalogueHost host) throws IOException {
        Path logger = Skip.unlessInstalled("logger", CatalogueScenarioTest.class);
        for (String transport : List.of("udp", "tcp")) {
            String port = Integer.toString(ListenPorts.next());
            String protocol = transport.equals("udp") ? "rfc5424" : "rfc3164";
            try (CatalogueHost each = host("syslog", host.folder().resolve(transport))) {
                each.add(
                        "syslog",
                        "listenAddress=127.0.0.1:" + port,
                        "transport=" + transport,
                        "protocol=" + protocol);
                ProcessUnderTest collector = each.start();
                each.own(
                        ProcessUnderTest.start(
                                List.of(
                                        logger.toString(),
                                        "--" + transport,
                                        "--" + protocol,
                                        "-n",
                                        "127.0.0.1",
                                        "-P",
                                        port,
                                        "-t",
                                        "billing",
                                        "invoice sent"),
                                each.folder(),
                                Map.of()));
                await(collector, "appname: Str(billing)", "message: Str(invoice sent)");
            }
        }
        syslogTime(host);
    }

    /** The collector runs in New York, and the message has the time there without a zone. */
    private static void syslogTime(CatalogueHost host) throws IOException {
        int port = ListenPorts.next();
        host.add("syslog", "listenAddress=127.0.0.1:" + port, "transport=tcp", "protocol=rfc3164");
        host.variable("TZ", "America/New_York");
        ProcessUnderTest collector = host.start();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write(
                            "<13>Jan  2 07:00:00 router-7 app: up\n"
                                    .getBytes(StandardCharsets.UTF_8));
        }
        await(collector, "-01-02 12:00:00 +0000 UTC", "host.name: Str(router-7)");
    }

    private static void logFiles(CatalogueHost host) throws IOException {
        Path file = Files.writeString(host.folder().resolve("app.log"), "first line\n");
        Files.writeString(host.folder().resolve("app.log.1.gz"), "compressed\n");
        host.add(
                "log-files",
                "include=" + host.folder().resolve("app.*"),
                "exclude=**/debug.log",
                "service=007",
                "startAt=beginning");
        ProcessUnderTest first = host.start();
        await(
                first,
                "Body: Str(first line)",
                "host.name: Str(" + hostName() + ")",
                "service.name: Str(007)");
        first.terminate(LIMIT);
        assertThat(first.errors()).noneMatch(line -> line.contains("app.log.1.gz"));

        Files.writeString(file, "second line\n", StandardOpenOption.APPEND);

        assertThat(await(host.start(), "Body: Str(second line)"))
                .doesNotContain("first line", "own_host");
        assertThat(host.folder().resolve("collector-state")).isNotEmptyDirectory();
    }

    private static void nginx(CatalogueHost host) throws IOException {
        int port = ListenPorts.next();
        host.own(
                NginxStatus.start(
                        host.folder().resolve("nginx"), port, CatalogueScenarioTest.class));
        host.add("nginx", "endpoint=http://127.0.0.1:" + port + "/status", "interval=1s");
        await(
                host.start(),
                "Name: nginx.requests",
                "Name: nginx.connections_current",
                "host.name: Str(" + hostName() + ")");
    }

    private static void prometheusScrape(CatalogueHost host) throws IOException {
        host.add(
                "prometheus",
                "targets=" + startPrometheus(host).address(),
                "interval=2s",
                "job=tsdb");
        await(
                host.start(),
                "Name: prometheus_build_info",
                "service.name: Str(tsdb)",
                "host.name: Str(" + hostName() + ")");
    }

    private static void remoteWrite(CatalogueHost host) throws Exception {
        PrometheusServer prometheus = startPrometheus(host);
        String entry = "prometheus-remote-write";
        host.add("host-metrics", "interval=1s");
        host.add(entry, "endpoint=" + prometheus.endpointFor(entry), "resourceLabels=false");
        host.start();

        prometheus.await(
                "system_memory_usage_bytes{collector='host-1',host_name='%s'}"
                        .formatted(hostName()),
                1);
    }

    private static PrometheusServer startPrometheus(CatalogueHost host) throws IOException {
        return host.own(PrometheusServer.start(host.folder(), PrometheusServer.DEFAULT_SETTINGS));
    }

    private static void dropDebugLogs(CatalogueHost host) throws Exception {
        host.add("drop-debug-logs");
        ProcessUnderTest collector = host.start();
        host.sendLogs(
                String.join(
                        ",",
                        RECORD.formatted("noise", 8),
                        RECORD.formatted("unparsed", 0),
                        RECORD.formatted("useful", 9)));
        assertThat(await(collector, "Str(unparsed)", "Str(useful)")).doesNotContain("Str(noise)");
    }

    private static void removeSecrets(CatalogueHost host) throws Exception {
        host.paste("remove-secrets");
        ProcessUnderTest collector = host.start();
        String attributes =
                """
                "attributes": [{"key": "db.password", "value": {"stringValue": "hunter1"}},
                               {"key": "url.full", "value": {"stringValue": "/a?token=hunter2&page=2"}},
                               {"key": "user", "value": {"stringValue": "ada"}}]
                """;
        host.send(
                "traces",
                spans(
                        "{\"traceId\": \"%032x\", \"spanId\": \"%016x\", %s}"
                                .formatted(1, 1, attributes)));
        host.sendLogs(
                "{\"body\": {\"stringValue\": \"login password=hunter3 Bearer hunter4hunter4 done\"}, %s},"
                                .formatted(attributes)
                        + RECORD.formatted("last", 9));
        assertThat(await(collector, "Span #0", "Str(last)"))
                .contains("user: Str(ada)", "&page=2", "login password=**** Bearer **** done")
                .doesNotContain("hunter");
    }

    /** Two samplers in a row keep a quarter of each kind, as one does. */
    private static void sampleTraces(CatalogueHost host) throws Exception {
        host.add("sample-traces", "percent=25");
        host.add("sample-traces", "percent=25", "--name=again");
        ProcessUnderTest collector = host.start();
        Random ids = new Random(1);
        Map<String, String> states = Map.of("fresh", "", "marked", "ot=th:0", "by-ratio", "");
        for (String kind : new TreeSet<>(states.keySet())) {
            // An SDK's ratio sampler at 0.1 % leaves only IDs with a small second half.
            long limit = kind.equals("by-ratio") ? Long.MAX_VALUE / 1000 : Long.MAX_VALUE;
            host.send(
                    "traces",
                    spans(
                            IntStream.range(0, 400)
                                    .mapToObj(_ ->
                                            "{\"traceId\": \"%016x%016x\", \"spanId\": \"%016x\", \"name\": \"%s\", \"traceState\": \"%s\"}"
                                                    .formatted(
                                                            ids.nextLong(),
                                                            ids.nextLong(limit),
                                                            1,
                                                            kind,
                                                            states.get(kind)))
                                    .collect(Collectors.joining(","))));
        }
        host.sendLogs(RECORD.formatted("last", 9));
        String output = await(collector, "Str(last)");
        for (String kind : states.keySet()) {
            assertThat(output.lines().filter(line -> line.endsWith(": " + kind)).count())
                    .as(kind)
                    .isBetween(60L, 140L);
        }
    }

    private static String spans(String spans) {
        return "{\"resourceSpans\": [{\"scopeSpans\": [{\"spans\": [%s]}]}]}".formatted(spans);
    }

    private static void persistentQueue(CatalogueHost host) throws Exception {
        int port = ListenPorts.next();
        host.exportFromMemory("http://127.0.0.1:" + port);
        host.add("persistent-queue", "directory=" + host.folder().resolve("queue"));
        ProcessUnderTest first = host.start();
        host.sendLogs(RECORD.formatted("queued", 9));
        first.signal("KILL");
        first.awaitExit(LIMIT);

        DebugBackend backend = host.own(DebugBackend.start(host.folder(), "http", port));
        backend.await("Everything is ready");
        host.start();

        backend.await("Str(queued)");
    }

    private static void otlp(CatalogueHost host, String protocol) throws Exception {
        int port = ListenPorts.next();
        List<String> values = new ArrayList<>(List.of("login=true"));
        values.addAll(
                protocol.equals("grpc")
                        ? List.of("endpoint=127.0.0.1:" + port, "tls=false")
                        : List.of("endpoint=http://127.0.0.1:" + port));
        host.add("otlp-" + protocol, values.toArray(String[]::new));
        host.variable("OTLP_" + protocol.toUpperCase(Locale.ROOT) + "_AUTHORIZATION", "Bearer abc");
        ProcessUnderTest first = host.start();
        // Together more than the 4 MiB that the backend accepts over gRPC.
        String large = RECORD.formatted("x".repeat(1_500_000), 9);
        host.sendLogs(
                String.join(
                        ",",
                        RECORD.formatted("first", 9),
                        large,
                        large,
                        large,
                        RECORD.formatted("last", 9)));
        first.signal("KILL");
        first.awaitExit(LIMIT);

        DebugBackend backend = host.own(DebugBackend.start(host.folder(), protocol, port));
        backend.await("Everything is ready");
        host.start();

        backend.await("Str(first)", "Str(last)", "sent-header: Str(Bearer abc)");
    }
}
