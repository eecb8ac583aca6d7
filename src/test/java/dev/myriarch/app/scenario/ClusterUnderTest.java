package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Processes of {@code myriarchd serve} that share a database and a repository. */
public final class ClusterUnderTest implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(90);
    public static final String TOKEN = "myra_" + "t".repeat(32);

    private static final Path HERE = Path.of("").toAbsolutePath();

    private static final String BASE = "blueprints/base.yaml";
    private static final String INTERVAL = "check_interval: ";

    private final Path folder;
    private final QuickstartCopy repository;
    private final Path config;
    private final List<Runnable> open = new CopyOnWriteArrayList<>();
    private final List<Replica> replicas = new CopyOnWriteArrayList<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private String interval = "1s";
    private boolean probesMetricsListener;
    private List<String> java = JavaCommand.options();
    private Optional<Path> packaged = Optional.empty();
    private String build = JavaCommand.CLASS_PATH;
    private UnaryOperator<List<String>> wrapper = UnaryOperator.identity();

    /** One replica, with the name that it has in the list of replicas. */
    public record Replica(String id, ProcessUnderTest process, URI url, URI metrics) {
        public ApiClient api() {
            return new ApiClient(url, TOKEN);
        }

        public URI endpoint() {
            return URI.create(url.toString().replaceFirst("^http", "ws") + "/v1/opamp");
        }
    }

    /**
     * @param leaderSessionTimeout of the settings, such as {@code 10s}
     */
    public ClusterUnderTest(Path folder, DatabaseUrl database, String leaderSessionTimeout) {
        this.folder = folder;
        this.repository = QuickstartCopy.in(folder.resolve("repository"));
        write("token", TOKEN);
        write("dsn", MigrateCommandPgTest.dsn(database));
        this.config =
                write(
                        "myriarchd.yaml",
                        """
                        server:
                          listenAddr: "127.0.0.1:0"
                          metricsListenAddr: "127.0.0.1:0"
                          publicUrl: https://myriarch.example
                          shutdownTimeout: 5s
                          tls: {terminatedUpstream: true}
                        database: {dsnFile: %1$s/dsn, statementTimeout: 10s}
                        ha:
                          leaderSessionTimeout: %2$s
                          heartbeatInterval: 1s
                          replicaTimeout: 5s
                        releases: {enabled: false}
                        gitops: {repoUrl: "dir:%3$s", pollInterval: 1s}
                        auth: {bootstrapAdmin: {enabled: true, apiTokenFile: %1$s/token}}
                        """
                                .formatted(folder, leaderSessionTimeout, repository.folder()));
    }

    private Path write(String name, String text) {
        try {
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path config() {
        return config;
    }

    static ProcessUnderTest launch(Map<String, String> environment, String... arguments) {
        List<String> command = JavaCommand.of(JavaCommand.SERVER, List.of(arguments));
        return FailureLogs.add("server", ProcessUnderTest.start(command, HERE, environment));
    }

    /** Starts a program of this build by the command that {@code wrapper} makes of its own. */
    public static ProcessUnderTest launch(
            UnaryOperator<List<String>> wrapper,
            List<String> options,
            String program,
            List<String> arguments,
            Map<String, String> environment) {
        return ProcessUnderTest.start(
                wrapper.apply(
                        JavaCommand.custom(JavaCommand.CLASS_PATH, options, program, arguments)),
                HERE,
                environment);
    }

    private List<String> serverCommand(List<String> arguments) {
        return build.equals(JavaCommand.CLASS_PATH) && java.equals(JavaCommand.options())
                ? JavaCommand.of(JavaCommand.SERVER, arguments)
                : JavaCommand.custom(build, java, JavaCommand.SERVER, arguments);
    }

    /** Replicas that start from now on are started by the command that this makes of theirs. */
    public void runBy(UnaryOperator<List<String>> wrapper) {
        this.wrapper = wrapper;
    }

    /** Replicas that start from now on run with these options of Java. */
    public void runWith(List<String> options) {
        java = List.copyOf(options);
    }

    /** Replicas that start from now on are of the build with this class path. */
    public void runFrom(String classPath) {
        build = classPath;
    }

    /** Replicas that start from now on are this {@code bin/myriarchd} of an archive. */
    public void runPackaged(Path program) {
        packaged = Optional.of(program.toAbsolutePath());
    }

    Replica start(String id) {
        return start(id, Map.of());
    }

    /** A replica that reaches the database in another way than the others. */
    Replica start(String id, DatabaseUrl database) {
        Path dsn = write("dsn-" + id, MigrateCommandPgTest.dsn(database));
        return start(id, Map.of("MYRIARCH_DATABASE_DSN_FILE", dsn.toString()));
    }

    /** Starts a replica and waits until it is ready. */
    public Replica start(String id, Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("MYRIARCH_HA_REPLICA_ID", id);
        ProcessUnderTest process = FailureLogs.add("replica-" + id, serve(all));
        open.add(process::close);
        String address = process.awaitLine("listening on: ", SOON);
        String metrics = process.awaitLine("metrics on: ", SOON);
        String scheme = all.containsKey("MYRIARCH_SERVER_TLS_CERT_FILE") ? "https://" : "http://";
        Replica replica =
                new Replica(
                        id, process, URI.create(scheme + address), URI.create("http://" + metrics));
        replicas.add(replica);
        awaitReady(replica);
        return replica;
    }

    private ProcessUnderTest serve(Map<String, String> environment) {
        List<String> arguments = List.of("serve", "--config", config.toString());
        if (packaged.isEmpty()) {
            return ProcessUnderTest.start(
                    wrapper.apply(serverCommand(arguments)), HERE, environment);
        }
        Map<String, String> all = new HashMap<>(environment);
        all.put("JAVA_TOOL_OPTIONS", String.join(" ", java));
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(packaged.get().toString());
        return ProcessUnderTest.start(wrapper.apply(command), folder, all);
    }

    /** Also without TLS, as the manual recommends for a replica under load. */
    public void probeMetricsListener() {
        probesMetricsListener = true;
    }

    /** Includes those that have ended or never became ready. */
    public List<Replica> started() {
        return List.copyOf(replicas);
    }

    void awaitReady(Replica replica) {
        // In a reconnect storm, the TLS listener closes probes like other new connections.
        URI listener =
                probesMetricsListener || replica.url().getScheme().equals("https")
                        ? replica.metrics()
                        : replica.url();
        Await.until(
                replica.id() + " is ready",
                SOON,
                () -> get(listener.resolve("/readyz")).statusCode() == 200);
    }

    void awaitNotReady(Replica replica) {
        Await.until(
                replica.id() + " says that it is not ready",
                SOON,
                () -> status(replica, "/readyz") == 503);
    }

    int status(Replica replica, String path) {
        return get(replica.url().resolve(path)).statusCode();
    }

    private HttpResponse<String> get(URI uri) {
        HttpRequest request = HttpRequest.newBuilder(uri).timeout(SOON).build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("no answer to " + uri, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /**
     * @param series its name and labels, as the replica writes them
     */
    public double metric(Replica replica, String series) {
        return get(replica.metrics().resolve("/metrics"))
                .body()
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }

    boolean leads(Replica replica) {
        return get(replica.metrics().resolve("/metrics")).body().contains("myriarch_leader 1\n");
    }

    /** Waits until one of these replicas, all of which answer, leads. */
    public Replica awaitLeader(Replica... replicas) {
        return Await.present(
                "a leader",
                SOON,
                () -> {
                    List<Replica> leaders = List.of(replicas).stream().filter(this::leads).toList();
                    assertThat(leaders).hasSizeLessThanOrEqualTo(1);
                    return leaders.stream().findFirst();
                });
    }

    /** A new token for agents, made by the command. */
    public String enrollmentToken(String name) {
        CommandRun run =
                CommandRun.of(
                        "auth",
                        "create-enrollment-token",
                        "--config",
                        config.toString(),
                        "--name",
                        name);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out().getFirst();
    }

    /** Connects a collector to a replica; it is closed with the cluster. */
    TestAgent connect(Replica replica, String hostName) {
        TestAgent agent =
                TestAgent.connect(replica.endpoint(), enrollmentToken(hostName), hostName);
        open.add(agent::close);
        Await.until(
                "the first configuration of " + hostName,
                SOON,
                () -> agent.hasConfigWith(INTERVAL + interval));
        return agent;
    }

    /**
     * Changes how changes are rolled out.
     *
     * @param spec of the policy, in one line
     */
    public void policy(String spec) {
        repository.write(
                "policies/default.yaml",
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: default}
                spec: {%s}
                """
                        .formatted(spec));
    }

    /** Sets the fleets that the repository has besides those of the quickstart. */
    public void fleets(String objects) {
        repository.write("fleets/more.yaml", objects);
    }

    /** Lets the collectors on Linux have a version, which their updaters install. */
    void collectorVersion(String version) {
        String blueprint = "  blueprint: linux-host\n";
        repository.replace(
                "fleets/fleets.yaml",
                blueprint,
                blueprint
                        + "  collector: {version: %s}\n".formatted(version)
                        + "  update: {executor: updater}\n");
    }

    /** Commits a change to the repository: the collectors get another interval. */
    public void change(String newInterval) {
        repository.replace(BASE, INTERVAL + interval, INTERVAL + newInterval);
        interval = newInterval;
    }

    /** Waits until the last change reached the collector. */
    void awaitChange(TestAgent agent) {
        try {
            Await.until(
                    "the change to " + interval,
                    SOON,
                    () -> agent.hasConfigWith(INTERVAL + interval));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + errors(), e);
        }
    }

    /** What every replica logged, for the message of a failure. */
    private String errors() {
        StringBuilder text = new StringBuilder();
        for (Replica replica : replicas) {
            text.append("\n-- ").append(replica.id()).append('\n');
            replica.process().errors().forEach(line -> text.append(line).append('\n'));
        }
        return text.toString();
    }

    /** A new journal of what the leaders do from now on. */
    static Journal journal(Jdbc database) {
        return Journal.install(database);
    }

    /** What leaders did: each applied revision with the replica and the term at the commit. */
    record Journal(Jdbc database) {
        private static final List<String> INSTALL =
                List.of(
                        """
                        CREATE TABLE journal (
                          id bigint GENERATED ALWAYS AS IDENTITY,
                          replica text, term bigint, result text, revision text)
                        """,
                        """
                        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
                        BEGIN
                          INSERT INTO journal (replica, term, result, revision)
                          SELECT current_setting('application_name'),
                                 (SELECT convert_from(value, 'UTF8')::bigint FROM kv
                                  WHERE key LIKE 'leader/term/%'),
                                 NEW.result, NEW.revision;
                          RETURN NULL;
                        END $$
                        """,
                        """
                        CREATE CONSTRAINT TRIGGER note AFTER INSERT ON gitops_syncs
                        DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()
                        """);

        /** One action of a leader. */
        record Entry(String replica, long term, String result, String revision) {}

        static Journal install(Jdbc database) {
            INSTALL.forEach(sql -> database.update(sql, Jdbc.Binder.NONE));
            return new Journal(database);
        }

        List<Entry> entries() {
            return database.list(
                    "SELECT replica, term, result, revision FROM journal ORDER BY id",
                    Jdbc.Binder.NONE,
                    row ->
                            new Entry(
                                    row.text("replica"),
                                    row.bigint("term"),
                                    row.text("result"),
                                    row.text("revision")));
        }

        /** Those that applied a revision. */
        List<Entry> applied() {
            return entries().stream().filter(entry -> entry.result().equals("applied")).toList();
        }

        /** Every revision was applied once, terms only grew, and each had one leader. */
        void assertNothingTwice(int revisions) {
            List<Entry> entries = entries();
            assertThat(applied())
                    .as("%s", entries)
                    .extracting(Entry::revision)
                    .doesNotHaveDuplicates();
            assertThat(applied()).as("%s", entries).hasSize(revisions);
            Map<Long, String> leaders = new HashMap<>();
            long last = 0;
            for (Entry entry : entries) {
                assertThat(entry.term()).as("%s", entries).isGreaterThanOrEqualTo(last);
                last = entry.term();
                assertThat(
                                Optional.ofNullable(leaders.putIfAbsent(last, entry.replica()))
                                        .orElse(entry.replica()))
                        .as("%s", entries)
                        .isEqualTo(entry.replica());
            }
        }
    }

    /** Kills the processes, newest first. */
    @Override
    public void close() {
        open.reversed().forEach(Runnable::run);
        client.shutdownNow();
    }
}
