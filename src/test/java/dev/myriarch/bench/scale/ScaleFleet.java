package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest;
import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A database, replicas on addresses of their own, and a simulator for each. */
final class ScaleFleet implements AutoCloseable, Footprint.Source {

    private static final String VERSION = "0.162.0";
    private static final String PLATFORM = "linux/amd64";

    /** Restores the defaults that {@link ClusterUnderTest} shortens. */
    static final Map<String, String> DEFAULT_TIMES =
            Map.of(
                    "MYRIARCH_HA_HEARTBEAT_INTERVAL",
                    "10s",
                    "MYRIARCH_SERVER_SHUTDOWN_TIMEOUT",
                    "30s",
                    "MYRIARCH_HA_REPLICA_TIMEOUT",
                    "30s",
                    "MYRIARCH_DATABASE_STATEMENT_TIMEOUT",
                    "15s");

    /** As in scripts/package/server. */
    static final List<String> SHIPPED =
            List.of(
                    "-XX:+UseG1GC",
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:-UsePerfData",
                    "-XX:G1PeriodicGCInterval=15000",
                    "--enable-native-access=ALL-UNNAMED");

    /**
     * From the offer to a simulated agent until its rollout has verified it, and half as much
     * again, because a change costs less than to enroll.
     */
    private static final int CHANGING_FOR_EACH_OF_PACE = 10;

    private static final String SELF_TELEMETRY = "selfTelemetry: {enabled: true}";
    private static final int DEFAULT_MAX_CONNECTIONS = 10_000;
    private static final Duration DRAINING = Duration.ofSeconds(2);

    private final List<Integer> shares;
    private final boolean updaters;
    private final boolean polling;
    private final Path folder;
    private final ScaleDatabase database;
    private final ReleaseMirror mirror = ReleaseMirror.start();
    private final ClusterUnderTest cluster;
    private final List<String> addresses;
    private final Map<String, String> settings;
    private final List<Replica> replicas = new CopyOnWriteArrayList<>();
    private final List<ScaleSimulator> simulators = new ArrayList<>();
    private final ScaleWatch watch;
    private boolean paced;
    private int rate;
    private int changes;
    private String fleetFields;
    private Instant restarted = Instant.EPOCH;

    /** How the agents talk to the replicas, always over TLS. */
    record Agents(boolean polling, boolean selfTelemetry) {}

    /**
     * @param shares agents of each replica
     * @param java options of each replica, besides those that are shipped
     * @param events that the fleet must be able to have
     * @param statements whether the database counts what each takes
     */
    ScaleFleet(
            Path folder,
            List<Integer> shares,
            List<String> java,
            Set<ScaleEvent> events,
            Agents agents,
            boolean statements,
            ScaleWatch watch) {
        this.polling = agents.polling();
        this.fleetFields = agents.selfTelemetry() ? ", " + SELF_TELEMETRY : "";
        this.watch = watch;
        this.folder = folder;
        this.shares = shares;
        this.updaters = events.contains(ScaleEvent.VERSIONS);
        database = new ScaleDatabase(folder.resolve("postgres"), connections(), statements);
        cluster = new ClusterUnderTest(own(folder.resolve("cluster")), database.url(), "30s");
        cluster.runWith(Stream.concat(SHIPPED.stream(), java.stream()).toList());
        cluster.runBy(ScaleMachine::asService);
        // Replicas that share their processors would not get a whole wave done within its
        // applyTimeout.
        policy(shares.size() > 2 ? ", maxConcurrent: 1000" : "");
        cluster.fleets(fleets(fleetFields));
        addresses =
                IntStream.range(0, shares.size())
                        .mapToObj(replica -> "127.0.1." + (replica + 1))
                        .map(host -> host + ":" + freePort(host))
                        .toList();
        settings = settings(events.contains(ScaleEvent.FAILOVER));
    }

    /**
     * Lets only so many agents a second come, and to one replica at a time: on two cores, six busy
     * ones take each other's caches and need twice the CPU. Before {@link #begin}.
     */
    void pace(int perSecond) {
        paced = true;
        policy(", maxConcurrent: " + perSecond * CHANGING_FOR_EACH_OF_PACE);
    }

    /** The heap, and temporary files in the folder, because a killed replica leaves them. */
    static List<String> javaOptions(Path folder, String heap, List<String> more) {
        String temporary = "-Djava.io.tmpdir=" + own(folder.resolve("temporary"));
        return Stream.concat(Stream.of("-Xmx" + heap, temporary), more.stream()).toList();
    }

    /** Gives the replicas a setting, as an environment variable. Before {@link #begin}. */
    void set(String variable, String value) {
        settings.put(variable, value);
    }

    /** For a fleet with self-telemetry. Before {@link #begin}. */
    void reportEvery(Duration interval) {
        fleetFields =
                ", selfTelemetry: {enabled: true, interval: %ds}".formatted(interval.toSeconds());
        cluster.fleets(fleets(fleetFields));
    }

    private void policy(String more) {
        cluster.policy(
                """
                waves: [{name: few, percent: 1, requireApproval: %s}, {name: some, percent: 10},
                  {name: all, percent: 100}], healthWait: 1s, failureThreshold: {maxFailedPercent: 20}%s\
                """
                        .formatted(paced, more));
    }

    /** Starts the replicas, from the classes of the build unless a packaged server is given. */
    ScaleMeter begin(Optional<Path> packaged) {
        packaged.ifPresent(cluster::runPackaged);
        for (String address : addresses) {
            replicas.add(start("replica-" + (replicas.size() + 1), address));
        }
        return new ScaleMeter(this, watch);
    }

    private static String profile(int replica, int rate) {
        return """
        behavior: {connectRate: %d, updaterInstallDuration: 1s-5s}
        groups:
          - name: hosts
            updater: true
            version: 0.161.0
            attributes: {site.type: edge, env: prod, region: r%d}
        """
                .formatted(rate, replica);
    }

    /**
     * One for the agents of each replica.
     *
     * @param more fields of each
     */
    private String fleets(String more) {
        return IntStream.range(0, shares.size())
                .mapToObj(replica ->
                        """
                        apiVersion: myriarch.dev/v1alpha1
                        kind: Fleet
                        metadata: {name: region-%1$d}
                        spec: {selector: {matchAttributes: {region: r%1$d}}, priority: 1, blueprint: linux-host,
                          parameters: {gatewayEndpoint: "gateway-%1$d.example.com:4317"}%2$s}
                        """
                                .formatted(replica, more))
                .collect(Collectors.joining("---\n"));
    }

    private static Path own(Path folder) {
        try {
            return Files.createDirectory(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static int freePort(String host) {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The limits that are shipped, but for what follows from having all agents on one machine. */
    private Map<String, String> settings(boolean standby) {
        Map<String, String> all = new HashMap<>(DEFAULT_TIMES);
        all.put("MYRIARCH_OPAMP_CONNECT_RATE_PER_IP", "100000");
        int most = shares.getLast() * (updaters ? 2 : 1);
        if (most > DEFAULT_MAX_CONNECTIONS) {
            all.put("MYRIARCH_OPAMP_MAX_CONNECTIONS_PER_REPLICA", Integer.toString(most + 100));
        }
        TestCertificate certificate = TestCertificate.authority("scale").issue("replica");
        Path files = folder.resolve("cluster");
        all.put("MYRIARCH_SERVER_TLS_TERMINATED_UPSTREAM", "false");
        all.put(
                "MYRIARCH_SERVER_TLS_CERT_FILE",
                certificate.writeCertificate(files, "tls.crt").toString());
        all.put("MYRIARCH_SERVER_TLS_KEY_FILE", certificate.writeKey(files, "tls.key").toString());
        all.put("MYRIARCH_ARTIFACTS_SOURCE_BASE_URL", mirror.url());
        all.put("MYRIARCH_ARTIFACTS_ALLOW_INSECURE_SOURCE", "true");
        all.put(
                "MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE",
                mirror.authority().writeRoot(folder.resolve("trusted_root.json")).toString());
        all.put("MYRIARCH_OUTBOUND_ALLOWED_CIDRS", "127.0.0.1/32,::1/128");
        all.put(
                "MYRIARCH_ARTIFACTS_AGENT_BASE_URLS",
                addresses.stream().map(each -> "https://" + each).collect(Collectors.joining(",")));
        if (standby) {
            Path dsn = folder.resolve("cluster/dsn-of-both");
            try {
                Files.writeString(dsn, database.replicate());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            all.put("MYRIARCH_DATABASE_DSN_FILE", dsn.toString());
        }
        return all;
    }

    private Replica start(String id, String address) {
        Map<String, String> own = new HashMap<>(settings);
        own.put("MYRIARCH_SERVER_LISTEN_ADDR", address);
        return cluster.start(id, own);
    }

    int agents() {
        return shares.stream().mapToInt(Integer::intValue).sum();
    }

    /** Those of updaters, too. */
    int connections() {
        return agents() * (updaters ? 2 : 1);
    }

    @Override
    public List<Replica> replicas() {
        return List.copyOf(replicas);
    }

    /** What the largest heap has taken from the system, in bytes. */
    double heap() {
        return replicas.stream()
                .mapToDouble(each ->
                        cluster.metric(each, "myriarch_jvm_memory_committed_bytes{area=\"heap\"}"))
                .max()
                .orElseThrow(() -> new AssertionError("no replica runs"));
    }

    @Override
    public double metric(Replica replica, String series) {
        return cluster.metric(replica, series);
    }

    /** The replicas' own certificate and key, for a server that they are compared with. */
    List<Path> certificateAndKey() {
        return Stream.of("MYRIARCH_SERVER_TLS_CERT_FILE", "MYRIARCH_SERVER_TLS_KEY_FILE")
                .map(variable -> Path.of(Objects.requireNonNull(settings.get(variable))))
                .toList();
    }

    String enrollmentToken() {
        return cluster.enrollmentToken("scale");
    }

    private String standing() {
        return "%d connected, %d attempts refused; collectors %s, rollouts %s"
                .formatted(
                        total("connected"),
                        total("connectFailures"),
                        database.states(),
                        database.openRollouts());
    }

    @Override
    public ScaleDatabase database() {
        return database;
    }

    List<ProcessHandle> servers() {
        return replicas.stream().map(each -> each.process().process().toHandle()).toList();
    }

    List<ProcessHandle> players() {
        return simulators.stream().map(ScaleSimulator::handle).toList();
    }

    /** Connections that the replicas have accepted since they started. */
    double acceptedConnections() {
        return replicas.stream()
                .mapToDouble(each ->
                        cluster.metric(
                                each,
                                "myriarch_http_accepted_connections_total{listener=\"main\"}"))
                .sum();
    }

    double slowestAnswers() {
        return simulators.stream().mapToDouble(ScaleSimulator::slowestAnswers).max().orElse(0);
    }

    long total(String name) {
        return simulators.stream().mapToLong(each -> each.total(name)).sum();
    }

    /**
     * Starts the simulators and waits until the server counts every agent as online.
     *
     * @param rate attempts a second at each replica
     */
    void connect(int rate) {
        this.rate = rate;
        String token = enrollmentToken();
        try {
            for (int replica = 0; replica < shares.size(); replica++) {
                Path profile =
                        Files.writeString(
                                folder.resolve("profile-" + replica + ".yaml"),
                                profile(replica, rate));
                simulators.add(
                        new ScaleSimulator(
                                polling
                                        ? replicas.get(replica).url().resolve("/v1/opamp")
                                        : replicas.get(replica).endpoint(),
                                token,
                                profile,
                                shares.get(replica),
                                updaters,
                                replica + 1));
                if (paced) {
                    awaitFilled(replica);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitOnline();
    }

    private void awaitFilled(int place) {
        await(
                "a replica has its agents",
                () -> simulators.get(place).total("connected") == shares.get(place));
    }

    private void awaitOnline() {
        await("all agents are connected", () -> total("connected") == agents());
        await("the server counts all agents as online", () -> database.online() == connections());
    }

    /** Until the first configuration has come to everybody. */
    void awaitConfigured() {
        await("every agent has a configuration", () -> total("configsApplied") >= agents());
        awaitSettled();
    }

    /** Nothing is lost and nothing is stuck. */
    private void awaitSettled() {
        await(
                "every collector is well and every rollout over",
                () ->
                        database.states().equals(Map.of("ok", (long) agents()))
                                && database.openRollouts().isEmpty());
        await("the rows of the agents say so, too", () -> database.wellCollectors() == agents());
        List<String> failed = database.failedTargets();
        if (!failed.isEmpty()) {
            throw new AssertionError("agents without a fault failed in rollouts: " + failed);
        }
    }

    /** Rows say "online" for a while after their connections ended, so these must be new ones. */
    private void awaitBack(Instant since, int connections) {
        await(
                "everybody is back",
                () -> total("connected") == agents() && database.onlineSince(since) >= connections);
        awaitOnline();
    }

    void rest(Duration time) {
        Duration end = watch.elapsed().plus(time);
        await("the rest finishes", () -> watch.elapsed().compareTo(end) >= 0);
    }

    private void await(String what, BooleanSupplier condition) {
        watch.until(what, this::replicas, this::standing, condition);
    }

    /** Where it is paced, somebody approves one region after the other meanwhile. */
    private void awaitRollouts(String what, BooleanSupplier condition) {
        await(
                what,
                () -> {
                    if (paced) {
                        database.nextToApprove().ifPresent(this::approve);
                    }
                    return condition.getAsBoolean();
                });
    }

    private void approve(UUID rollout) {
        String path = "/rollouts/%s/actions/approve".formatted(rollout);
        Value _ = replicas.getFirst().api().answer(path, "{\"wave\": 0}");
    }

    /** Lets it happen, and returns when everything is as it should be again. */
    void happens(ScaleEvent event) {
        switch (event) {
            case CHANGE -> change();
            case RECONNECT -> {
                Instant now = Instant.now();
                simulators.forEach(ScaleSimulator::storm);
                awaitBack(now, connections());
            }
            case RESTART -> {
                for (int place = 0; paced && place < shares.size(); place++) {
                    simulators.get(place).rate(rate);
                    awaitFilled(place);
                }
                awaitBack(restarted, connections());
            }
            case ROLLING_RESTART -> IntStream.range(0, shares.size()).forEach(this::renew);
            case REPLICA_DIES -> replaceLeader();
            case FAILOVER -> {
                database.failOver();
                change();
            }
            case VERSIONS -> versions();
            case SELF_TELEMETRY -> throw new IllegalArgumentException("ScaleDataFlow measures it");
        }
        awaitSettled();
        // Some events may lose requests, but not for good.
        await("every replica shows its pages", () -> replicas.stream().allMatch(ScaleFleet::shows));
    }

    private static boolean shows(Replica replica) {
        return replica.api().status("/stats/overview") == 200;
    }

    private void change() {
        long expected = total("configsApplied") + agents();

        changes++;
        cluster.change(changes + 1 + "s");
        Instant begin = Instant.now();
        awaitRollouts("every agent has the change", () -> total("configsApplied") >= expected);
        watch.mark(
                "seconds until all are offered it", Duration.between(begin, database.lastOffer()));
    }

    private void replaceLeader() {
        Replica leader = cluster.awaitLeader(replicas.toArray(Replica[]::new));
        int place = replicas.indexOf(leader);
        Instant now = Instant.now();
        leader.process().close();
        replicas.remove(leader);
        replace(leader, place, now);
    }

    /** As in an upgrade: a load balancer sends nothing more to it before it is told to stop. */
    private void renew(int place) {
        Replica old = replicas.remove(place);
        rest(DRAINING);
        Instant now = Instant.now();
        stop(List.of(old));
        replace(old, place, now);
    }

    /** Starts another one at its address, and waits for its agents. */
    private void replace(Replica gone, int place, Instant since) {
        replicas.add(place, start(gone.id() + "-next", addresses.get(place)));
        awaitBack(since, shares.get(place) * (updaters ? 2 : 1));
    }

    /** Returns when all replicas are ready again. */
    void restart() {
        if (paced) {
            // Only a trickle, until it is the turn of their replica.
            simulators.forEach(each -> each.rate(1));
        }
        List<Replica> stopped = replicas();
        stop(stopped);
        replicas.clear();
        restarted = Instant.now();
        for (int place = 0; place < stopped.size(); place++) {
            replicas.add(start(stopped.get(place).id() + "-next", addresses.get(place)));
        }
    }

    private static void stop(List<Replica> together) {
        together.forEach(each -> each.process().signal("TERM"));
        together.forEach(each -> each.process().process().onExit().join());
    }

    private void versions() {
        byte[] program = new byte[1 << 20];
        new Random(1).nextBytes(program);
        byte[] head = ReleaseMirror.program(PLATFORM);
        System.arraycopy(head, 0, program, 0, 64);
        byte[] _ = mirror.release(VERSION, PLATFORM, program);
        addToFleets("collector: {version: %s}, update: {executor: updater}".formatted(VERSION));
        awaitRollouts("every host has the version", () -> hosts(VERSION) == agents());
    }

    private void addToFleets(String fields) {
        fleetFields += ", " + fields;
        cluster.fleets(fleets(fleetFields));
    }

    private long hosts(String version) {
        return simulators.stream().mapToLong(each -> each.hosts(version)).sum();
    }

    @Override
    public void close() {
        simulators.forEach(ScaleSimulator::close);
        cluster.close();
        mirror.close();
        database.close();
    }
}
