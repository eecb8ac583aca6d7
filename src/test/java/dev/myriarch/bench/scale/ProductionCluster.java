package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest;
import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import dev.myriarch.bench.scale.ProductionRepository.Role;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.ReverseProxy;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.TestAuthority;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Replicas with the default limits, a new database, and recorded agents that each have an address.
 * Confined to one thread, except {@link #entrance}.
 */
final class ProductionCluster implements MeasuredServer, Footprint.Source {
    /** Enrollment only prepares a run, so it stays below the admission rate. */
    private static final Duration ENROLLMENT_PAUSE = Duration.ofMillis(10);

    /** As {@code myriarchd init} writes it. */
    private static final String SHUTDOWN_TIMEOUT = "260s";

    private static final String WEBSOCKETS = "myriarch_opamp_connections{transport=\"websocket\"}";
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final Random random = new Random(Seeds.get());
    private final String name;
    private final Fleets fleets;
    private final Optional<Path> jar;
    private final Diagnostics diagnostics;
    private final Path folder = BenchProgram.newFolder();
    private final Path recording = SupervisorRecording.file();
    private final ScaleWatch watch;
    private final ScaleDatabase database;
    private final ClusterUnderTest cluster;
    private final ProductionRepository repository;
    private final Map<String, String> settings = new HashMap<>(ScaleFleet.DEFAULT_TIMES);
    private final List<Replica> running = new ArrayList<>();

    /** Of every replica that has started, as last read. */
    private final Map<Replica, Duration> cpuTimes = new HashMap<>();

    private int starts;
    private volatile List<URI> endpoints = List.of();
    private volatile Optional<ReverseProxy> proxy = Optional.empty();
    private Optional<GoAgents> agents = Optional.empty();

    /** Where TLS is terminated. */
    enum Termination {
        REPLICA,
        NGINX,
        BOTH
    }

    /**
     * @param name for its logs
     * @param jar of any build, to run instead of the setup's program
     * @param strict see {@link ProductionRepository#write}
     */
    ProductionCluster(
            String name,
            SingleReplica.Setup setup,
            Fleets fleets,
            Optional<Path> jar,
            boolean strict) {
        this.jar = jar;
        this.name = name;
        this.fleets = fleets;
        diagnostics = setup.diagnostics();
        watch = new ScaleWatch(Duration.ofMinutes(10).plus(setup.period().multipliedBy(60)), false);
        repository = ProductionRepository.write(folder.resolve("gitops"), fleets, strict);
        database =
                new ScaleDatabase(
                        folder.resolve("postgres"), fleets.agents(), diagnostics.flightRecorder());
        cluster = new ClusterUnderTest(folder, database.url(), "30s");
        cluster.runWith(
                Stream.concat(
                                ScaleFleet.SHIPPED.stream(),
                                ScaleFleet.javaOptions(folder, "600m", diagnostics.javaOptions())
                                        .stream())
                        .toList());
        cluster.probeMetricsListener();
        cluster.runBy(ScaleMachine::asService);
        jar.ifPresentOrElse(
                file -> cluster.runFrom(file.toString()),
                () -> setup.program().ifPresent(cluster::runPackaged));
        settings.put("MYRIARCH_GITOPS_REPO_URL", "dir:" + repository.folder());
        settings.put("MYRIARCH_GITOPS_POLL_INTERVAL", "60s");
    }

    /** Before {@link #begin}. */
    void useRecommendedShutdownTimeout() {
        settings.put("MYRIARCH_SERVER_SHUTDOWN_TIMEOUT", SHUTDOWN_TIMEOUT);
    }

    /** Returns when the replicas have the fleets. No agent has connected yet. */
    void begin(int replicas, Termination tls) {
        boolean behindNginx = tls != Termination.REPLICA;
        TestAuthority authority = new TestAuthority(folder);
        if (behindNginx) {
            settings.put("MYRIARCH_SERVER_TRUSTED_PROXIES", "127.0.0.1/32");
        }
        if (tls != Termination.NGINX) {
            authority.writeServerFiles(folder, ReverseProxy.REPLICA_NAME);
            settings.put("MYRIARCH_SERVER_TLS_TERMINATED_UPSTREAM", "false");
            settings.put("MYRIARCH_SERVER_TLS_CERT_FILE", folder.resolve("server.crt").toString());
            settings.put("MYRIARCH_SERVER_TLS_KEY_FILE", folder.resolve("server.key").toString());
        }
        // Linux gives outgoing connections even ports first, so none takes that of a stopped
        // replica.
        List<Integer> ports =
                Stream.generate(ListenPorts::next)
                        .filter(port -> port % 2 == 1)
                        .limit(replicas)
                        .toList();
        start(ports, () -> {});
        if (behindNginx) {
            proxy =
                    Optional.of(
                            ReverseProxy.nginxForFleet(
                                    folder,
                                    ports,
                                    ScaleMachine.here().openFiles(),
                                    authority,
                                    tls == Termination.BOTH));
        }
        await("the repository is synced", () -> api().status("/fleets/" + fleets.name(0)) == 200);
        agents = Optional.of(newAgents());
        route(running);
    }

    @Override
    public GoAgents newAgents() {
        return new GoAgents(
                entrance(),
                jar.map(this::enrollmentToken).orElseGet(() -> cluster.enrollmentToken(name)),
                List.of(
                        "-recording=" + recording,
                        "-own-addresses",
                        "-report-interval=%ds".formatted(fleets.interval().toSeconds()),
                        "-site-size=" + fleets.size(),
                        "-apply-timeout=%ds".formatted(fleets.interval().toSeconds())));
    }

    /** By the build that owns the database, because this one may need a newer schema. */
    private String enrollmentToken(Path build) {
        List<String> arguments =
                List.of(
                        "auth",
                        "create-enrollment-token",
                        "--config=" + cluster.config(),
                        "--name=" + name);
        List<String> command =
                JavaCommand.custom(
                        build.toAbsolutePath().toString(),
                        List.of(),
                        JavaCommand.SERVER,
                        arguments);
        try (ProcessUnderTest run = ProcessUnderTest.start(command, folder, Map.of())) {
            if (run.awaitEnd(Duration.ofMinutes(2)) != 0) {
                throw new AssertionError("no enrollment token: " + run.errors());
            }
            return run.output().getFirst();
        }
    }

    /** Returns at once. */
    void enroll() {
        agents().connect(fleets.agents(), ENROLLMENT_PAUSE);
    }

    /** Starts a replica on each port at once. Each gets connections as soon as it is ready. */
    void start(List<Integer> ports, Runnable whenFirstIsReady) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            CompletionService<Replica> ready = new ExecutorCompletionService<>(threads);
            for (int port : ports) {
                Map<String, String> own = new HashMap<>(settings);
                own.put("MYRIARCH_SERVER_LISTEN_ADDR", "127.0.0.1:" + port);
                starts++;
                String id = name + "-" + starts;
                var _ = ready.submit(() -> cluster.start(id, own));
            }
            for (int count = 0; count < ports.size(); count++) {
                Replica replica = ready.take().get();
                running.add(replica);
                cpuTimes.put(replica, Duration.ZERO);
                route(running);
                if (count == 0) {
                    whenFirstIsReady.run();
                }
                say(replica.id() + " is ready");
            }
        } catch (ExecutionException e) {
            throw new AssertionError("a replica did not start: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /**
     * Sends SIGTERM and waits for the end.
     *
     * @param preStop how long before that they leave the endpoints; nginx is not told
     * @return their ports
     */
    List<Integer> stop(List<Replica> replicas, Duration preStop) {
        running.removeAll(replicas);
        route(running);
        if (proxy.isEmpty()) {
            rest(preStop);
        }
        replicas.forEach(diagnostics::keepProfile);
        say("SIGTERM to " + replicas.stream().map(Replica::id).toList());
        replicas.forEach(replica -> replica.process().signal("TERM"));
        await(
                "the replicas have stopped",
                () -> {
                    readCpuTimes();
                    return replicas.stream()
                            .noneMatch(replica -> replica.process().process().isAlive());
                });
        say("stopped");
        return replicas.stream().map(replica -> replica.url().getPort()).toList();
    }

    private void route(List<Replica> ready) {
        endpoints = ready.stream().map(Replica::url).toList();
        if (proxy.isEmpty()) {
            agents.ifPresent(all -> all.connectTo(endpoints));
        }
    }

    /** Where a user's next connection goes. */
    URI entrance() {
        List<URI> ready = endpoints;
        return proxy.map(ReverseProxy::url)
                .orElseGet(() -> ready.get(random.nextInt(ready.size())));
    }

    /** The agents of each replica, and those that rollouts are changing. */
    String distribution() {
        return ProductionTable.text(
                "at %d s, agents per replica %s, %,d changing",
                watch.elapsed().toSeconds(),
                running.stream()
                        .map(each -> each.id() + ": " + (long) metric(each, WEBSOCKETS))
                        .toList(),
                rollouts().targetsUnderWay());
    }

    Replica leader() {
        return cluster.awaitLeader(running.toArray(Replica[]::new));
    }

    /** Changes the blueprint of these fleets, and triggers a sync as a webhook does. */
    void commit(Role role) {
        say("commit for " + role);
        repository.change(role);
        post("/gitops/actions/sync", "");
    }

    /** Repeats the request while the replica is overloaded. */
    void post(String path, String body) {
        await(
                "POST %s succeeds".formatted(path),
                () -> {
                    int status = body.isEmpty() ? api().post(path) : api().post(path, body);
                    if (status / 100 != 2 && status != 429 && status != 503) {
                        throw new AssertionError("POST %s got %d".formatted(path, status));
                    }
                    return status / 100 == 2;
                });
    }

    ApiClient api() {
        return new ApiClient(
                running.getFirst().url(), ClusterUnderTest.TOKEN, CLIENT, Duration.ofMinutes(1));
    }

    Diagnostics diagnostics() {
        return diagnostics;
    }

    Fleets fleets() {
        return fleets;
    }

    GoAgents agents() {
        return agents.orElseThrow();
    }

    @Override
    public ScaleDatabase database() {
        return database;
    }

    @Override
    public List<Replica> replicas() {
        return List.copyOf(running);
    }

    @Override
    public double metric(Replica replica, String series) {
        return cluster.metric(replica, series);
    }

    /** Includes the replicas that have stopped. */
    @Override
    public Cpu cpu() {
        readCpuTimes();
        return new Cpu(
                cpuTimes.values().stream().mapToLong(Duration::toMillis).sum() / 1e3,
                ScaleUsage.of(List.of(database.process())).cpuSeconds());
    }

    private void readCpuTimes() {
        cpuTimes.replaceAll((replica, last) ->
                replica.process().process().info().totalCpuDuration().orElse(last));
    }

    double proxyCpuSeconds() {
        return ScaleUsage.of(
                        proxy.stream().map(nginx -> nginx.process().process().toHandle()).toList())
                .cpuSeconds();
    }

    @Override
    public void awaitStored(int count) {
        awaitCount(agents(), "configured", count);
        await(
                "the database has every collector as configured",
                () -> database.states().equals(Map.of("ok", (long) count)));
        say("all agents are configured");
    }

    @Override
    public void awaitDisconnected() {
        await("all agents are offline", () -> database.online() == 0);
    }

    @Override
    public void await(String what, Supplier<String> standing, BooleanSupplier condition) {
        watch.until(what, this::replicas, standing, condition);
    }

    void await(String what, BooleanSupplier condition) {
        await(
                what,
                () ->
                        "%s: until %s; %s; collectors %s, rollouts %s"
                                .formatted(
                                        name,
                                        what,
                                        agents.map(all -> all.counts().toString())
                                                .orElse("no agents"),
                                        database.states(),
                                        rollouts().byStatus()),
                condition);
    }

    StoredRollouts rollouts() {
        return new StoredRollouts(database.jdbc());
    }

    /**
     * The timeline also gets the agents' counts and, with a profile, the statements since the last
     * event.
     */
    void say(String event) {
        watch.say(name + ": " + event);
        List<String> lines =
                new ArrayList<>(List.of("%s %s; %s".formatted(Instant.now(), event, cpu())));
        agents.ifPresent(all -> lines.add("  " + Json.write(all.counts().json())));
        if (diagnostics.flightRecorder()) {
            diagnostics.keep(name + "-statements.log", List.of("", "until " + lines.getFirst()));
            diagnostics.keep(name + "-statements.log", database.statementsByCalls());
        }
        database.takeStatements().forEach(statement -> lines.add("  " + statement));
        diagnostics.keep(name + "-timeline.log", lines);
    }

    @Override
    public void close() {
        try (database;
                cluster) {
            agents.ifPresent(GoAgents::close);
            proxy.ifPresent(nginx -> {
                nginx.close();
                diagnostics.keep("nginx.log", nginx.process().errors());
            });
            cluster.started().forEach(diagnostics::keep);
            diagnostics.keep(name + "-rollouts.log", rollouts().events());
        }
    }
}
