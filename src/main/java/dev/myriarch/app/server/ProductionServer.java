package dev.myriarch.app.server;

import dev.myriarch.app.module.AuthCapability;
import dev.myriarch.app.module.Cluster;
import dev.myriarch.app.module.Core;
import dev.myriarch.app.module.Lifecycle;
import dev.myriarch.app.module.RepositorySources;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.settings.BootstrapSecrets;
import dev.myriarch.app.settings.SeededToken;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.SettingsResolver;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.db.PoolerCheck;
import dev.myriarch.lib.db.SchemaException;
import dev.myriarch.lib.http.filter.HttpMetrics;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.ReplicaId;
import dev.myriarch.platform.cluster.pg.DatabaseClock;
import dev.myriarch.platform.domain.Role;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** One replica on an external database, as {@code myriarchd serve} runs it. */
public final class ProductionServer implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    private final Lifecycle lifecycle;
    private final Listeners listeners;
    private final MetricRegistry metrics;

    private ProductionServer(Lifecycle lifecycle, Listeners listeners, MetricRegistry metrics) {
        this.lifecycle = lifecycle;
        this.listeners = listeners;
        this.metrics = metrics;
    }

    /**
     * Starts everything; when it returns, people and agents are let in.
     *
     * @param config of the production mode
     * @throws StartupException when something cannot start; nothing is left running then
     * @throws dev.myriarch.lib.settings.ConfigException when a setting cannot be used
     */
    public static ProductionServer start(Config config, InstantSource clock) {
        Lifecycle lifecycle = new Lifecycle();
        boolean started = false;
        try {
            ProductionServer server = start(config, lifecycle, clock);
            started = true;
            return server;
        } finally {
            if (!started) {
                lifecycle.close();
            }
        }
    }

    private static ProductionServer start(Config config, Lifecycle lifecycle, InstantSource clock) {
        SettingsResolver resolver = new SettingsResolver(config);
        ServerSettings settings =
                resolver.resolve(
                        URI.create(config.server().publicUrl()), new Secret(""), Optional.empty());
        Optional<Secret> token = BootstrapSecrets.apiToken(config.auth().bootstrapAdmin());
        List<SeededToken> enrollmentTokens = SeededToken.read(config.opamp());
        String setting = "server.listenAddr";
        Listeners listeners =
                Listeners.bind(
                        Listeners.resolve(config.server().listenAddr(), setting),
                        setting,
                        config,
                        lifecycle,
                        clock);
        listeners.refuseUntilStarted();
        MetricRegistry metrics = new MetricRegistry();
        HttpMetrics requests = new HttpMetrics(metrics);
        PooledDatabase database =
                database(config, resolver.pool(settings.replica()), lifecycle, clock);
        DatabaseClock time = new DatabaseClock(database);
        Cluster cluster =
                Cluster.ofMany(
                        config.ha(),
                        new ReplicaId(settings.replica()),
                        database,
                        metrics,
                        lifecycle,
                        time);
        Outbound outbound = new Outbound(settings.outbound());
        Core core =
                Core.create(
                        settings,
                        new Core.Ground(time, metrics, requests, database, cluster, outbound),
                        RepositorySources.of(
                                config.gitops(),
                                resolver.repositoryLimits(),
                                outbound,
                                time,
                                lifecycle),
                        lifecycle);
        TokenIssuer issuer = AuthCapability.issuer(core);
        Runnable storeToken = () -> token.ifPresent(text -> ensureToken(core, issuer, text));
        storeToken.run();
        enrollmentTokens.forEach(each -> each.ensure(issuer));
        core.repository().snapshot().reload();
        // A backup can have an earlier token of the settings as valid, and lack the current one.
        new Server(settings, core, lifecycle, storeToken).start(listeners);
        return new ProductionServer(lifecycle, listeners, metrics);
    }

    private static PooledDatabase database(
            Config config, PoolOptions pool, Lifecycle lifecycle, InstantSource clock) {
        DatabaseUrl url =
                BootstrapSecrets.database(config.database())
                        .orElseThrow(() -> new IllegalStateException("production has a DSN"));
        try {
            requireSessions(url);
            new Migrations(url, clock).prepare(config.database().migrateOnStart());
        } catch (SchemaException | DatabaseException e) {
            throw new StartupException(TextLogFormatter.oneLine(String.valueOf(e.getMessage())), e);
        }
        return lifecycle.add("database pool", new PooledDatabase(url, pool));
    }

    /**
     * @throws StartupException when a pooler gives each transaction another session
     */
    public static void requireSessions(DatabaseUrl url) {
        PoolerCheck.problem(url)
                .ifPresent(problem -> {
                    throw new StartupException(problem);
                });
    }

    /** The token of the settings takes the place of the one that was there before. */
    private static void ensureToken(Core core, TokenIssuer issuer, Secret token) {
        switch (issuer.replaceApiToken(token.reveal(), "bootstrap admin", Role.ADMIN)) {
            case UNCHANGED -> {}
            case REPLACED -> core.bus().publish(new BusEvent.CredentialsChanged());
            case REVOKED ->
                    LOG.log(
                            Level.WARNING,
                            "the token in auth.bootstrapAdmin.apiTokenFile was revoked:"
                                    + " write a new one into the file");
        }
    }

    /** Where it listens. */
    public String address() {
        return Listeners.text(listeners.main());
    }

    /** Where agents connect, when they have a listener of their own. */
    public Optional<String> agentsAddress() {
        return listeners.agents().map(Listeners::text);
    }

    /** Where the metrics are, when they have a listener of their own. */
    public Optional<String> metricsAddress() {
        return listeners.metrics().map(Listeners::text);
    }

    /** Everything that it measures. */
    MetricRegistry metrics() {
        return metrics;
    }

    @Override
    public void close() {
        lifecycle.close();
    }
}
