package dev.myriarch.testing;

import dev.myriarch.lib.base.names.DefaultCollector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The real OpAMP supervisor with a real collector, started with the supervisor file that the Linux
 * installer renders. scripts/tools/peers builds both into the directory in MYRIARCH_TEST_PEERS.
 */
public final class Supervisor implements AutoCloseable {
    /** File name of the supervisor in {@link #folder}. */
    public static final String PROGRAM = Versions.CURRENT.supervisorFile();

    /** File name of the collector in {@link #folder}. */
    public static final String COLLECTOR = Versions.CURRENT.collectorFile();

    /** File name of the collector that version rollouts upgrade to. */
    public static final String NEXT_COLLECTOR = "otelcol-0.164.1";

    private static final String GRPC_PORT = "OTLP_GRPC_PORT";
    private static final String HTTP_PORT = "OTLP_HTTP_PORT";
    private static final String METRICS_PORT = "METRICS_PORT";

    private final ProcessUnderTest process;
    private final Path storage;
    private final Map<String, String> environment;
    private final List<ProcessHandle> orphans = new ArrayList<>();

    private Supervisor(ProcessUnderTest process, Path storage, Map<String, String> environment) {
        this.process = process;
        this.storage = storage;
        this.environment = environment;
    }

    /** The directory with the real agents, if they are built. */
    public static Optional<Path> folder() {
        return Optional.ofNullable(System.getenv("MYRIARCH_TEST_PEERS"))
                .map(Path::of)
                .filter(folder -> Files.isExecutable(folder.resolve(PROGRAM)))
                .filter(folder -> Files.isExecutable(folder.resolve(COLLECTOR)));
    }

    /** A supervisor and a collector that scripts/tools/peers builds. */
    public record Versions(String supervisor, String collector) {
        public static final Versions CURRENT = new Versions("0.164.1", DefaultCollector.VERSION);
        public static final Versions OLDEST = new Versions("0.149.0", "0.149.0");

        public String supervisorFile() {
            return "opampsupervisor-" + supervisor;
        }

        public String collectorFile() {
            return "otelcol-" + collector;
        }
    }

    /**
     * What distinguishes one host from another.
     *
     * @param attributes non-identifying attributes of the agent
     * @param environment of the supervisor, which the collector inherits
     */
    public record Host(
            Versions versions, Map<String, String> attributes, Map<String, String> environment) {
        private static final Host DEFAULT =
                new Host(
                        Versions.CURRENT, Map.of("site.type", "edge", "site.id", "0042"), Map.of());
    }

    /**
     * How to start one.
     *
     * @param endpoint {@code ws:} keeps a connection, {@code http:} polls
     * @param folder work directory; the supervisor's storage stays in it between starts
     * @param capable false: it announces nothing that can be turned off
     * @param applyTimeout APPLIED is not reported before it has passed, FAILED for a collector that
     *     does not run by then
     * @param authority CA file for a server with TLS; empty: the system's CAs
     */
    public record Setup(
            Path peers,
            URI endpoint,
            String token,
            Path folder,
            Host host,
            boolean capable,
            Duration applyTimeout,
            Optional<Path> authority) {
        /** One on a WebSocket to {@code server}. */
        public static Setup of(Path peers, URI server, String token, Path folder) {
            return create(peers, "ws://" + server.getAuthority(), token, folder, Optional.empty());
        }

        /** One on a WebSocket over TLS to {@code server}, whose certificate the CA issued. */
        public static Setup secure(
                Path peers, URI server, Path authority, String token, Path folder) {
            return create(
                    peers, "wss://" + server.getAuthority(), token, folder, Optional.of(authority));
        }

        private static Setup create(
                Path peers, String origin, String token, Path folder, Optional<Path> authority) {
            URI endpoint = URI.create(origin + "/v1/opamp");
            Duration timeout = Duration.ofSeconds(3);
            return new Setup(
                    peers, endpoint, token, folder, Host.DEFAULT, true, timeout, authority);
        }

        /** Reports {@code name} in place of the name of this machine. */
        public Setup withHostName(String name) {
            return withAttribute("host.name", name);
        }

        /** Adds or replaces an attribute; the defaults are site.type=edge and site.id=0042. */
        public Setup withAttribute(String name, String value) {
            return withHost(
                    new Host(host.versions, with(host.attributes, name, value), host.environment));
        }

        /**
         * Adds an environment variable. OTLP_GRPC_PORT, OTLP_HTTP_PORT and METRICS_PORT default to
         * free ports, new ones at every start.
         */
        public Setup withEnvironment(String name, String value) {
            return withHost(
                    new Host(host.versions, host.attributes, with(host.environment, name, value)));
        }

        public Setup withVersions(Versions versions) {
            return withHost(new Host(versions, host.attributes, host.environment));
        }

        private Setup withHost(Host other) {
            return new Setup(
                    peers, endpoint, token, folder, other, capable, applyTimeout, authority);
        }

        private static Map<String, String> with(Map<String, String> map, String key, String value) {
            Map<String, String> copy = new TreeMap<>(map);
            copy.put(key, value);
            return copy;
        }

        public Setup withFolder(Path other) {
            return new Setup(peers, endpoint, token, other, host, capable, applyTimeout, authority);
        }

        public Setup withApplyTimeout(Duration timeout) {
            return new Setup(peers, endpoint, token, folder, host, capable, timeout, authority);
        }

        public Setup withoutCapabilities() {
            return new Setup(peers, endpoint, token, folder, host, false, applyTimeout, authority);
        }

        public Setup polling() {
            URI http = URI.create("http://" + endpoint.getAuthority() + endpoint.getPath());
            return new Setup(peers, http, token, folder, host, capable, applyTimeout, authority);
        }

        public Path storage() {
            return folder.resolve("storage");
        }

        /** The installer's file with other paths, ports, timeouts and attributes. */
        public String yaml() {
            String file =
                    SupervisorFile.render(
                            host.versions.supervisor,
                            Map.of(
                                    "ENDPOINT", endpoint.toString(),
                                    "TLS", authority.map(ca -> "ca_file: '" + ca + "'").orElse(""),
                                    "COLLECTOR_ENV",
                                            authority
                                                    .map("MYRIARCH_CA_FILE: '%s'"::formatted)
                                                    .orElse(""),
                                    "COLLECTOR",
                                            peers.resolve(host.versions.collectorFile()).toString(),
                                    "HEALTH_CONFIG", folder.resolve("health.yaml").toString(),
                                    "SUPERVISOR_STATE", storage().toString()));
            file = SupervisorFile.replace(file, ":13134", ":" + ListenPorts.next());
            file =
                    SupervisorFile.replace(
                            file,
                            "apply_timeout: 30s",
                            "apply_timeout: " + applyTimeout.toMillis() + "ms");
            // A loaded test machine can need more than 15 s to start a collector.
            file = SupervisorFile.replace(file, "bootstrap_timeout: 15s", "bootstrap_timeout: 60s");
            String heading = "    non_identifying_attributes:\n";
            StringBuilder attributes = new StringBuilder(heading);
            host.attributes.forEach((name, value) ->
                    attributes.append(
                            "      %s: '%s'\n".formatted(name, value.replace("'", "''"))));
            file = SupervisorFile.replace(file, heading, attributes.toString());
            return capable ? file : withoutCapabilities(file);
        }

        /**
         * As {@link #yaml}, and writes a wrapper of the collector. Without it, the bootstrap
         * collector of the oldest supervisor would open port 8888.
         */
        public String yamlWithoutBootstrapMetrics() throws IOException {
            String collector = peers.resolve(host.versions.collectorFile()).toString();
            Path wrapper =
                    Files.writeString(
                            folder.resolve("collector"),
                            """
                            #!/bin/sh
                            [ "$1" != --config ] || grep -q readers "$2" || set -- "$@" --set=service.telemetry.metrics.level=none
                            exec '%s' "$@"
                            """
                                    .formatted(collector));
            if (!wrapper.toFile().setExecutable(true)) {
                throw new IOException("cannot make %s executable".formatted(wrapper));
            }
            return SupervisorFile.replace(yaml(), collector, wrapper.toString());
        }

        private static String withoutCapabilities(String file) {
            // The template leaves reports_own_metrics at its default, which is true.
            return SupervisorFile.replace(
                            file,
                            "capabilities:\n",
                            "capabilities:\n  reports_own_metrics: false\n")
                    .replaceAll("(?m)^(  (?:accepts|reports)_\\w+): true$", "$1: false");
        }
    }

    /** Starts one. */
    public static Supervisor start(Setup setup) {
        return start(setup, setup.yaml());
    }

    /** Starts one with another supervisor file, such as a variant of {@link Setup#yaml}. */
    public static Supervisor start(Setup setup, String file) {
        try {
            Map<String, String> environment = prepare(setup);
            Path config = Files.writeString(setup.folder().resolve("supervisor.yaml"), file);
            Path program = setup.peers().resolve(setup.host().versions().supervisorFile());
            List<String> command = List.of(program.toString(), "--config", config.toString());
            ProcessUnderTest process = ProcessUnderTest.start(command, setup.folder(), environment);
            addFailureLogs("supervisor", setup, process);
            return new Supervisor(process, setup.storage(), environment);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a supervisor or its parent to the {@link FailureLogs}, with the collector's files. */
    public static void addFailureLogs(String program, Setup setup, ProcessUnderTest process) {
        FailureLogs.add(
                program + "-" + setup.folder().getFileName(),
                process,
                setup.storage().resolve("agent.log"),
                setup.storage().resolve("effective.yaml"));
    }

    /** Creates the files that {@link Setup#yaml} names, and returns the environment for it. */
    public static Map<String, String> prepare(Setup setup) throws IOException {
        Map<String, String> environment = new HashMap<>(setup.host().environment());
        environment.put("MYRIARCH_ENROLLMENT_TOKEN", setup.token());
        for (String name : List.of(GRPC_PORT, HTTP_PORT, METRICS_PORT)) {
            environment.computeIfAbsent(name, _ -> Integer.toString(ListenPorts.next()));
        }
        Files.createDirectories(setup.storage());
        Files.writeString(
                setup.folder().resolve("health.yaml"),
                SupervisorFile.healthConfig(ListenPorts.next())
                        + metricsReader(Integer.parseInt(environment.get(METRICS_PORT))));
        return environment;
    }

    /** Moves the collector's default Prometheus reader from port 8888. Continues "service:". */
    private static String metricsReader(int port) {
        return """
          telemetry:
            metrics:
              readers:
                - pull:
                    exporter:
                      prometheus:
                        host: 127.0.0.1
                        port: %d
                        without_scope_info: true
                        without_type_suffix: true
                        without_units: true
        """
                .formatted(port);
    }

    /** The value of OTLP_GRPC_PORT in the collector's environment. */
    public int otlpGrpcPort() {
        return port(GRPC_PORT);
    }

    /** The value of OTLP_HTTP_PORT in the collector's environment. */
    public int otlpHttpPort() {
        return port(HTTP_PORT);
    }

    /** Where the collector serves its own metrics, unless its configuration sets readers. */
    public int metricsPort() {
        return port(METRICS_PORT);
    }

    private int port(String name) {
        return Integer.parseInt(Objects.requireNonNull(environment.get(name)));
    }

    public ProcessUnderTest process() {
        return process;
    }

    /** The collector's own log. */
    public String collectorLog() {
        try {
            Path log = storage.resolve("agent.log");
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops it with SIGINT, as the systemd unit does. */
    public void stop() {
        process.signal("INT");
        process.awaitExit(Duration.ofMinutes(1));
    }

    /**
     * Ends it without a word, and its collector, which would keep its ports: as when the machine
     * goes down.
     */
    public void kill() {
        try (Stream<ProcessHandle> children = process.process().descendants()) {
            orphans.addAll(children.toList());
        }
        process.signal("KILL");
        process.awaitExit(Duration.ofMinutes(1));
        orphans.forEach(ProcessHandle::destroyForcibly);
    }

    /** Ends the collector's process; the supervisor starts another one. */
    public void killCollector() {
        try (Stream<ProcessHandle> children = process.process().descendants()) {
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Override
    public void close() {
        orphans.forEach(ProcessHandle::destroyForcibly);
        process.close();
    }
}
