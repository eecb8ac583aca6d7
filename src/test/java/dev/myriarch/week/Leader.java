package dev.myriarch.week;

import dev.myriarch.app.module.AuthCapability;
import dev.myriarch.app.module.Cluster;
import dev.myriarch.app.module.Core;
import dev.myriarch.app.module.Lifecycle;
import dev.myriarch.app.module.Scheduling;
import dev.myriarch.app.server.Listeners;
import dev.myriarch.app.server.Server;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.SettingsResolver;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.http.filter.HttpMetrics;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.cluster.AlwaysLeader;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.DirectBus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * A server with the production wiring, whose jobs run only when the test calls them. Not
 * thread-safe.
 */
final class Leader implements AutoCloseable {
    private static final String REPLICA = "week";
    private static final String API_TOKEN = "myra_" + "week".repeat(8);
    private static final String ENROLLMENT_TOKEN = "myre_" + "week".repeat(8);

    private final Lifecycle lifecycle = new Lifecycle();
    private final ManualJobs jobs = new ManualJobs();
    private final ManualExecutor checks = new ManualExecutor();
    private final DirectBus bus = new DirectBus();
    private final Path directory;
    private final Tampering tampering;
    private final Core core;
    private final String url;
    private final HttpSession http;

    private Leader(
            Path directory,
            PooledDatabase database,
            RepositorySource source,
            InstantSource clock,
            Tampering tampering,
            String hostsUrl)
            throws IOException {
        this.directory = directory;
        this.tampering = tampering;
        Config config = config(directory, hostsUrl);
        ServerSettings settings =
                new SettingsResolver(config)
                        .resolve(
                                URI.create(config.server().publicUrl()),
                                new Secret(""),
                                Optional.empty());
        Listeners listeners =
                Listeners.bind(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        "server.listenAddr",
                        config,
                        lifecycle,
                        clock);
        var metrics = new MetricRegistry();
        var cluster = new Cluster(bus, new AlwaysLeader(), () -> true, () -> {});
        core =
                Core.create(
                        settings,
                        new Core.Ground(
                                clock,
                                metrics,
                                new HttpMetrics(metrics),
                                database,
                                cluster,
                                new Outbound(settings.outbound())),
                        source,
                        lifecycle);
        TokenIssuer issuer = AuthCapability.issuer(core);
        issuer.ensureApiToken(API_TOKEN, "operator", Role.ADMIN);
        issuer.ensureEnrollmentToken(ENROLLMENT_TOKEN, "hosts", Map.of());
        core.repository().snapshot().reload();
        new Server(settings, core, lifecycle, () -> {})
                .start(listeners, new Scheduling(jobs, checks, new Random(clock.millis())));
        url = "http://" + Listeners.text(listeners.main());
        http = lifecycle.add("client", new HttpSession(listeners.main().getAddress()));
        jobs.run("heartbeat", "watch-replicas", "read-only", "version-targets", "pins");
    }

    /**
     * @param hostsUrl the setting {@code opamp.publicUrl}, which may be empty
     */
    static Leader start(
            Path directory,
            PooledDatabase database,
            RepositorySource source,
            InstantSource clock,
            Tampering tampering,
            String hostsUrl) {
        try {
            return new Leader(directory, database, source, clock, tampering, hostsUrl);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Config config(Path directory, String hostsUrl) throws IOException {
        Path token = Files.writeString(directory.resolve("token"), API_TOKEN);
        // Rate limits are high because a minute of the week passes within milliseconds.
        String text =
                """
                server:
                  metricsListenAddr: ""
                  publicUrl: https://myriarch.test
                  accessLog: false
                  tls: {terminatedUpstream: true}
                database: {dsn: "postgres://unused:unused@database.test/unused?sslmode=verify-full"}
                ha: {replicaId: %s}
                opamp: {publicUrl: "%s", connectRatePerIp: 100000, connectRateLimit: 100000}
                gitops: {repoUrl: "https://git.test/fleets.git"}
                auth: {bootstrapAdmin: {enabled: true, apiTokenFile: "%s"}}
                artifacts: {dir: "%s"}
                releases: {enabled: false}
                install: {enabled: false}
                """
                        .formatted(REPLICA, hostsUrl, token, directory.resolve("artifacts"));
        return new ConfigLoader(Mode.PRODUCTION, Map.of())
                .load(Files.writeString(directory.resolve("myriarchd.yaml"), text));
    }

    void run(String... jobNames) {
        jobs.run(jobNames);
        checks.runAll();
    }

    /** The events since the previous call. */
    List<BusEvent> takeEvents() {
        List<BusEvent> events = bus.published();
        bus.clear();
        return events;
    }

    URI url() {
        return URI.create(url);
    }

    Value get(String path) {
        byte[] body = http.send("GET /api/v1" + path, API_TOKEN, new byte[0]);
        return Json.read(tampering.response(new String(body, StandardCharsets.UTF_8)));
    }

    byte[] postAsHost(String path, byte[] message) {
        return http.send("POST " + path, ENROLLMENT_TOKEN, message);
    }

    /** On a terminal, where the operator confirms. */
    CommandRun myrctl(List<String> arguments) {
        return myrctl(API_TOKEN, arguments);
    }

    CommandRun myrctl(String token, List<String> arguments) {
        return CommandRun.typing(
                directory,
                Map.of("MYRCTL_SERVER", url, "MYRCTL_TOKEN", token, "HOME", directory.toString()),
                "yes\n",
                tampering.command(arguments).toArray(String[]::new));
    }

    /**
     * Stores a disconnect as a lost connection. The job that finds silent agents pauses when the
     * clock jumps.
     */
    void markLost(AgentId agent) {
        AgentStore agents = new AgentStorePg(core.database());
        Instant now = core.clock().instant();
        AgentReports.online(agents, agent, REPLICA, "http", "127.0.0.1", now);
        AgentReports.offline(agents, agent, REPLICA, DisconnectCause.NETWORK, now);
    }

    @Override
    public void close() {
        lifecycle.close();
    }
}
