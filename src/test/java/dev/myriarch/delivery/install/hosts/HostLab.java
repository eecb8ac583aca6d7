package dev.myriarch.delivery.install.hosts;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.embedded.EmbeddedPostgres;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.SigningAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What {@link HostTasks} work with: a server with its database and Git repository, signed releases,
 * a backend, and hosts. The server and the backend start at their first use. Confined to one
 * thread.
 */
final class HostLab implements AutoCloseable {
    static final Duration LONG = Duration.ofMinutes(4);

    /** The collector's version that the fleet has at first. */
    static final String VERSION = "0.164.0";

    static final String BACKEND = "http://backend.example.com:14318";
    static final String INSTALLER = "sh /check/bundle/deploy/scripts/install-linux.sh";

    private static final String BLUEPRINT =
            """
            receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:4318"}}}}
            exporters: {nop: {}}
            service:
              pipelines: {logs: {receivers: [otlp], exporters: [nop]}}
            """;

    /**
     * @param debian the root directory of a Debian with systemd
     * @param peers the directory with the real agents
     * @param archive of the updater and the installers
     */
    record Inputs(Path debian, Path peers, Path archive) {}

    private final Path work;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Machines machines;
    private final HostReleases releases;
    private final HttpServer mirror;
    private final GitRepository repository;
    private @Nullable LabServer server;
    private @Nullable DebugBackend backend;
    private @Nullable EmbeddedPostgres postgres;

    HostLab(Path work, Inputs inputs) throws Exception {
        this.work = work;
        Shell.run(
                "mkdir -p %1$s/bundle %1$s/archives; cp %2$s %1$s/archives; tar -C %1$s/bundle -xzf %2$s"
                        .formatted(shared(), inputs.archive()));
        releases = new HostReleases(shared(), inputs.peers(), new SigningAuthority());
        releases.signer().writeRoot(shared().resolve("root.json"));
        releases.publish(VERSION);
        mirror =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        shared().resolve("mirror").toRealPath(),
                        SimpleFileServer.OutputLevel.NONE);
        mirror.start();
        started.push(() -> mirror.stop(0));
        repository = GitRepository.in(work.resolve("git/fleet"), HostLab.class);
        repository.commit(
                "policy.yaml",
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: default}
                spec:
                  healthWait: 5s
                  applyTimeout: 300s
                  onFailure: rollback
                  waves: [{name: all, percent: 100}]
                """);
        repository.commit("fleet.yaml", fleet("", BLUEPRINT));
        machines = new Machines(work.resolve("disks"), inputs.debian(), shared());
    }

    /** What every machine sees as {@code /check}. */
    Path shared() {
        return work.resolve("shared");
    }

    /** Closes it with the lab, so that it still runs during CHECK_HOSTS_WAIT. */
    <T extends AutoCloseable> T closeLater(T resource) {
        started.push(resource);
        return resource;
    }

    HostReleases releases() {
        return releases;
    }

    /** Serves {@code /check/mirror} to the server. */
    String mirrorUrl() {
        return "http://127.0.0.1:" + mirror.getAddress().getPort();
    }

    GitRepository repository() {
        return repository;
    }

    Machines machines() {
        return machines;
    }

    /** Also writes {@code /check/ca.crt}, and an enrollment token to {@code /check/token}. */
    LabServer server() throws IOException {
        if (server != null) {
            return server;
        }
        LabServer created = new LabServer(machines, createDatabase("myriarch"));
        GitHttpServer git =
                new GitHttpServer(work.resolve("git"), created.authority().issue("Git"));
        started.push(git);
        created.configure(
                """
                gitops: {repoUrl: "%s", pollInterval: 2s, auth: {username: myriarch, tokenFile: %s, caFile: /etc/myriarch/ca.crt}}
                artifacts:
                  sourceBaseUrl: %s
                  allowInsecureSource: true
                  verify: {trustedRootFile: /check/root.json}
                releases: {fixtureDir: /check/releases}
                """
                        .formatted(
                                git.url("fleet"),
                                created.putSecret("git-token", git.token()),
                                mirrorUrl()));
        created.start();
        server = created;
        created.authority().writeCertificate(shared(), "ca");
        Value token = created.api().answer("/enrollment-tokens", "{\"name\": \"first\"}");
        Files.writeString(shared().resolve("token"), ApiClient.text(token, "secret") + "\n");
        awaitCommit(repository.git("rev-parse", "HEAD"));
        await(
                "the server knows the releases",
                () -> created.api().get("/releases").toString().contains(VERSION));
        return created;
    }

    /** Returns the connection string of a new, empty database. */
    String createDatabase(String name) {
        if (postgres == null) {
            postgres = EmbeddedPostgres.persistent(work.resolve("postgres"), System.getenv(), 0);
            started.push(postgres);
        }
        DatabaseUrl url = postgres.database(name);
        return "postgres://%s:%s@%s/%s?sslmode=disable"
                .formatted(url.user(), url.password().reveal(), url.hosts(), url.database());
    }

    /** A real collector at {@link #BACKEND}. */
    DebugBackend backend() throws IOException {
        if (backend == null) {
            backend = DebugBackend.start(work.resolve("backend"), "http", Machines.GATEWAY, 14318);
            started.push(backend);
        }
        return backend;
    }

    /** Sends a log record to the OTLP receiver of the host's collector. */
    void sendLog(Machine host, String text) {
        host.run(
                """
                curl -fsS --retry 20 --retry-delay 2 --retry-all-errors -H 'Content-Type: application/json' \\
                  -d '{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"body":{"stringValue":"%s"}}]}]}]}' \\
                  http://127.0.0.1:4318/v1/logs
                """
                        .formatted(text));
    }

    /** Commits the fleet {@code hosts} with more lines in its spec, and waits for the server. */
    void declare(String spec) throws IOException {
        declare(spec, BLUEPRINT);
    }

    /** The same with another collector configuration. */
    void declare(String spec, String config) throws IOException {
        awaitCommit(repository.commit("fleet.yaml", fleet(spec, config)));
    }

    /** Waits until the server has made the commit its active revision. */
    void awaitCommit(String hash) throws IOException {
        LabServer running = server();
        Await.patiently(
                () -> "the commit " + hash + " is active: " + running.api().get("/gitops/status"),
                Duration.ofMinutes(2),
                () -> {
                    Value status = running.api().get("/gitops/status");
                    if (ApiClient.text(status, "state").equals("error")
                            && status.at("latestCommit").toString().contains(hash)) {
                        throw new AssertionError("the commit is rejected: " + status.at("issues"));
                    }
                    return status.at("appliedCommit").toString().contains(hash);
                });
    }

    private static String fleet(String spec, String config) {
        String version = spec.contains("collector:") ? "" : "collector: {version: " + VERSION + "}";
        String telemetry = spec.contains("selfTelemetry:") ? "" : "selfTelemetry: {enabled: true}";
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: hosts}
        spec:
          selector: {matchAttributes: {site.type: edge}}
          blueprint: small
          update: {executor: updater}
        %s---
        apiVersion: myriarch.dev/v1alpha1
        kind: Blueprint
        metadata: {name: small}
        spec:
          config:
        %s\
        """
                .formatted(String.join("\n", version, telemetry, spec).indent(2), config.indent(4));
    }

    /** A running machine without a collector. */
    Machine boot(String name) {
        Machine machine = machines.withOwnNetwork(name);
        machine.start();
        return machine;
    }

    /** A healthy host that allows every host package. */
    Machine host(String name) throws IOException {
        Machine machine = boot(name);
        install(machine, "--allow all");
        awaitHealthy(machine);
        return machine;
    }

    /** Installs from the server, and returns what the installer printed. Later options win. */
    String install(Machine host, String options) throws IOException {
        return host.run(installCommand(host) + " " + options);
    }

    String installCommand(Machine host) throws IOException {
        LabServer _ = server();
        return "%s --server %s --token-file /check/token --ca-file /check/ca.crt"
                        .formatted(INSTALLER, LabServer.URL)
                + " --trusted-root /check/root.json --site-type edge --site-id "
                + host.name();
    }

    /** The host's collector as the API lists it; a text when there is none. */
    Value collector(Machine host) {
        return agent("collector", host);
    }

    Value updater(Machine host) {
        return agent("updater", host);
    }

    /** The running server's API, as the administrator. */
    ApiClient api() {
        if (server == null) {
            throw new AssertionError("the server has not been started");
        }
        return server.api();
    }

    private Value agent(String kind, Machine host) {
        return ApiClient.at(api().get("/agents?kind=" + kind), "items").stream()
                .flatMap(items -> ((Value.Sequence) items).elements().stream())
                .filter(agent -> ApiClient.text(agent, "hostname").equals(host.name()))
                .findFirst()
                .orElse(new Value.Text("none"));
    }

    /** Collector and updater are online, and the collector runs its fleet's configuration. */
    void awaitHealthy(Machine host) {
        Await.patiently(
                () -> host.name() + " is healthy, now: " + collector(host) + " " + updater(host),
                LONG,
                () -> {
                    Value agent = collector(host);
                    return ApiClient.text(agent, "status").equals("online")
                            && ApiClient.text(agent, "configSync").equals("in_sync")
                            && ApiClient.text(agent, "health").equals("healthy")
                            && ApiClient.text(updater(host), "status").equals("online");
                });
    }

    void await(String what, BooleanSupplier condition) {
        Await.patiently(() -> what, LONG, condition);
    }

    void awaitOffline(Machine host) {
        await(
                host.name() + " is offline",
                () ->
                        ApiClient.text(collector(host), "status").equals("offline")
                                && ApiClient.text(updater(host), "status").equals("offline"));
    }

    String journals() {
        return machines.journals();
    }

    @Override
    public void close() throws IOException {
        machines.close();
        for (AutoCloseable each : started) {
            try {
                each.close();
            } catch (Exception e) {
                throw new IOException("cannot stop " + each, e);
            }
        }
    }
}
