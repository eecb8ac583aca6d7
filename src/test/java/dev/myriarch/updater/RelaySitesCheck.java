package dev.myriarch.updater;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.SigningAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Brings a version to hosts of three sites, each in a network of its own with a narrow line to the
 * server, and counts the bytes on the lines. The relay of the first site works, that of the second
 * lies, that of the third dies while hosts load from it. {@code scripts/checks/relays} makes the
 * networks.
 */
final class RelaySitesCheck {
    private static final Duration LONG = Duration.ofMinutes(15);
    private static final int PORT = 8485;

    /** More that start at the same time leave a small machine no time for the server. */
    private static final int AT_ONCE = 5;

    private static final String OLD = "0.164.0";
    private static final String NEW = "0.164.1";

    private final Path work;
    private final Path peers;
    private final SigningAuthority signer = new SigningAuthority();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<ProcessUnderTest> hosts = new ArrayList<>();

    private final int count;
    private final List<Site> sites;

    /**
     * @param count of hosts in all sites
     */
    private RelaySitesCheck(Path work, Path peers, int count) {
        this.work = work;
        this.peers = peers;
        this.count = count;
        sites =
                List.of(
                        new Site(1, (count + 2) / 3, "works"),
                        new Site(2, count / 3, "lies"),
                        new Site(3, (count + 1) / 3, "dies"));
    }

    /** A network; the script names it and its ends in this way. */
    private record Site(int number, int hosts, String relay) {
        String server() {
            return "10.77.%d.1".formatted(number);
        }

        String inside() {
            return "10.77.%d.2".formatted(number);
        }

        List<String> prefix() {
            return List.of("ip", "netns", "exec", "relay-site-" + number);
        }

        /** Bytes that went to the site so far. */
        long bytes() throws IOException {
            Path counter =
                    Path.of("/sys/class/net/relay-line-%d/statistics/tx_bytes".formatted(number));
            return Long.parseLong(Files.readString(counter).strip());
        }
    }

    public static void main(String[] arguments) throws Exception {
        RelaySitesCheck check =
                new RelaySitesCheck(
                        Path.of(arguments[0]),
                        Path.of(arguments[1]),
                        Integer.parseInt(arguments[2]));
        // Also when somebody stops it.
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(check::close));
        int exitCode = 1;
        try {
            exitCode = check.run() ? 0 : 1;
        } catch (AssertionError | Exception e) {
            System.err.println("the check ended early: " + e);
        }
        // Servers of this process would keep it alive.
        System.exit(exitCode);
    }

    private void close() {
        hosts.stream()
                .flatMap(host -> host.errors().stream())
                .filter(line -> line.contains("the relay "))
                .forEach(System.out::println);
        for (AutoCloseable each : open) {
            try {
                each.close();
            } catch (Exception e) {
                System.err.println("not closed: " + e);
            }
        }
    }

    private boolean run() throws Exception {
        Path archive =
                new SignedReleases(work.resolve("mirror"), signer)
                        .publish(NEW, peers.resolve("otelcol-" + NEW));
        int size = Math.toIntExact(Files.size(archive));
        declare(OLD);
        DevServer server = startServer();
        for (Site site : sites) {
            lead(site, server.port());
        }
        ProcessUnderTest dying = relay(sites.get(2), server);
        open.push(relay(sites.get(0), server));
        open.push(dying);
        lie(sites.get(1), server, size);
        System.out.println(count + " hosts start …");
        for (Site site : sites) {
            for (int host = 1; host <= site.hosts(); host++) {
                start(site, host, server);
                if (hosts.size() % AT_ONCE == 0 || hosts.size() == count) {
                    await(server, OLD, hosts.size());
                }
            }
        }
        Map<Integer, Long> before = new TreeMap<>();
        for (Site site : sites) {
            before.put(site.number(), site.bytes());
        }
        System.out.println("all run %s; %s is declared …".formatted(OLD, NEW));
        Instant begun = Instant.now();
        declare(NEW);
        Await.patiently(
                () -> "a host loads from the relay that dies",
                Duration.ofMinutes(5),
                () -> isRelayed(sites.get(2)));
        dying.process().destroyForcibly();
        await(server, NEW, count);
        System.out.println(
                "all run %s after %d s; the archive has %d bytes"
                        .formatted(NEW, Duration.between(begun, Instant.now()).toSeconds(), size));
        return report(before, size);
    }

    private boolean report(Map<Integer, Long> before, int size) throws IOException {
        boolean good = true;
        for (Site site : sites) {
            double archives =
                    (site.bytes() - before.getOrDefault(site.number(), 0L)) / (double) size;
            // What agents and server say to one another is on the line as well.
            double most = site.relay().equals("works") ? 1.5 : site.hosts() + 1.5;
            boolean isGood = archives >= 0.9 && archives <= most;
            good &= isGood;
            System.out.println(
                    "%s site %d, whose relay %s: %d hosts, %.2f archives over the line"
                            .formatted(
                                    isGood ? "ok  " : "FAIL",
                                    site.number(),
                                    site.relay(),
                                    site.hosts(),
                                    archives));
        }
        return good;
    }

    private void declare(String version) throws IOException {
        Path repository = Files.createDirectories(work.resolve("repository"));
        Files.writeString(
                repository.resolve("all.yaml"),
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: hosts}
                spec:
                  selector: {matchAttributes: {site.type: edge}}
                  blueprint: small
                  collector: {version: %s}
                  update: {executor: updater}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: default}
                spec: {healthWait: 2s, applyTimeout: 600s, maxConcurrent: 20, onFailure: pause}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: small}
                spec:
                  config:
                    receivers: {nop: {}}
                    exporters: {nop: {}}
                    service:
                      telemetry: {metrics: {level: none}}
                      pipelines: {logs: {receivers: [nop], exporters: [nop]}}
                """
                        .formatted(version));
    }

    private DevServer startServer() throws IOException {
        HttpServer mirror =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        work.resolve("mirror").toRealPath(),
                        SimpleFileServer.OutputLevel.NONE);
        mirror.start();
        open.push(() -> mirror.stop(0));
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        DevServer server =
                DevServer.start(
                        work.resolve("repository"),
                        work.resolve("state"),
                        port,
                        Map.of(
                                "MYRIARCH_ARTIFACTS_SOURCE_BASE_URL",
                                "http://127.0.0.1:" + mirror.getAddress().getPort(),
                                "MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE",
                                signer.writeRoot(work.resolve("root.json")).toString(),
                                "MYRIARCH_ARTIFACTS_AGENT_BASE_URLS",
                                String.join(
                                        ",",
                                        sites.stream()
                                                .map(site ->
                                                        "http://%s:%d"
                                                                .formatted(site.server(), port))
                                                .toList()),
                                "MYRIARCH_OUTBOUND_ALLOWED_CIDRS",
                                "127.0.0.0/8"));
        open.push(server);
        return server;
    }

    /** The development server listens for this machine alone. */
    private void lead(Site site, int port) throws IOException {
        ServerSocket socket = new ServerSocket(port, 100, InetAddress.getByName(site.server()));
        open.push(socket);
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    while (!socket.isClosed()) {
                        try {
                            Socket from = socket.accept();
                            Socket to = new Socket(InetAddress.getLoopbackAddress(), port);
                            pass(from, to);
                            pass(to, from);
                        } catch (IOException over) {
                            // The check is, or one connection.
                        }
                    }
                });
    }

    private static void pass(Socket from, Socket to) {
        Thread.ofVirtual()
                .start(() -> {
                    try (from;
                            to;
                            InputStream in = from.getInputStream()) {
                        in.transferTo(to.getOutputStream());
                    } catch (IOException over) {
                        // Both are closed.
                    }
                });
    }

    private static String endpoint(Site site, DevServer server) {
        return "ws://%s:%d/v1/opamp".formatted(site.server(), server.port());
    }

    private static List<String> command(Site site, List<String> program) {
        List<String> command = new ArrayList<>(site.prefix());
        command.addAll(program);
        return command;
    }

    private static String relayToken(Site site, DevServer server) {
        String wish =
                "{\"name\": \"relay %1$d\", \"labels\": {\"relay\": \"site-%1$d\"}}"
                        .formatted(site.number());
        return ApiClient.text(server.api().answer("/enrollment-tokens", wish), "secret");
    }

    private void lie(Site site, DevServer server, int size) {
        open.push(
                ProcessUnderTest.start(
                        command(site, LyingRelay.command(site.inside(), PORT, size)),
                        work,
                        Map.of()));
        open.push(
                LyingRelay.pretend(
                        server,
                        relayToken(site, server),
                        work.resolve("liar"),
                        "site-" + site.number(),
                        "http://%s:%d".formatted(site.inside(), PORT)));
    }

    private ProcessUnderTest relay(Site site, DevServer server) throws IOException {
        Path folder = Files.createDirectories(work.resolve("relay-" + site.number()));
        Path settings =
                Files.writeString(
                        folder.resolve("relay.yaml"),
                        """
                        server: {endpoint: "%s", token: "%s"}
                        stateDir: %s
                        relay: {site: "site-%d", url: "https://%s:%d", %s}
                        """
                                .formatted(
                                        endpoint(site, server),
                                        relayToken(site, server),
                                        folder,
                                        site.number(),
                                        site.inside(),
                                        PORT,
                                        // Slow enough to die in the middle.
                                        site.relay().equals("dies")
                                                ? "maxBytesPerSecond: 2000000, maxConnections: 30"
                                                : ""));
        return ProcessUnderTest.start(
                command(
                        site,
                        UpdaterRuntime.ownCommand(
                                List.of("relay", "--config", settings.toString()))),
                folder,
                Map.of());
    }

    private void start(Site site, int host, DevServer server) throws IOException {
        ProcessUnderTest started =
                HostUnderTest.start(
                        new HostUnderTest.Setup(
                                folder(site).resolve("host-" + host),
                                peers,
                                endpoint(site, server),
                                server.enrollmentToken(),
                                work.resolve("root.json"),
                                "site-" + site.number()),
                        site.prefix());
        hosts.add(started);
        open.push(started);
    }

    private Path folder(Site site) {
        return work.resolve("site-" + site.number());
    }

    private boolean isRelayed(Site site) {
        for (int host = 1; host <= site.hosts(); host++) {
            Path spool = folder(site).resolve("host-%d/updater/spool".formatted(host));
            try (Stream<Path> files = Files.list(spool)) {
                if (files.anyMatch(file -> file.toString().endsWith(".relayed"))) {
                    return true;
                }
            } catch (IOException notThereYet) {
                // It is made with the first package.
            }
        }
        return false;
    }

    private static void await(DevServer server, String version, int expected) {
        Await.patiently(
                () -> expected + " collectors report " + version,
                LONG,
                () -> {
                    Value agents;
                    try {
                        agents = server.api().get("/agents?kind=collector&limit=100");
                    } catch (AssertionError busy) {
                        return false;
                    }
                    int found = 0;
                    for (int i = 0; i < expected; i++) {
                        if (ApiClient.text(agents, "items.%d.version".formatted(i))
                                .equals(version)) {
                            found++;
                        }
                    }
                    return found == expected;
                });
    }
}
