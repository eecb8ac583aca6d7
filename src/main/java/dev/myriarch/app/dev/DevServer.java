package dev.myriarch.app.dev;

import dev.myriarch.app.module.AuthCapability;
import dev.myriarch.app.module.Cluster;
import dev.myriarch.app.module.Core;
import dev.myriarch.app.module.Lifecycle;
import dev.myriarch.app.module.RepositorySources;
import dev.myriarch.app.observe.SyncLog;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.server.Listeners;
import dev.myriarch.app.server.Server;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.settings.BootstrapSecrets;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.SeededToken;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.SettingsResolver;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.fleet.gitops.io.DirectorySource;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.fleet.gitops.sync.SyncOutcome;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.db.SchemaException;
import dev.myriarch.lib.db.embedded.EmbeddedPostgres;
import dev.myriarch.lib.db.embedded.EmbeddedPostgresException;
import dev.myriarch.lib.http.filter.HttpMetrics;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.platform.auth.AuthSettings;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.auth.token.Tokens;
import dev.myriarch.platform.domain.Role;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server with a database of its own, as {@code myriarchd dev} runs it. */
final class DevServer implements AutoCloseable {
    private final Lifecycle lifecycle;
    private final URI url;
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    private final DevCredentials credentials;
    private final Listeners listeners;
    private final Optional<DemoRepository> demo;

    private DevServer(
            Lifecycle lifecycle,
            URI url,
            DevCredentials credentials,
            Listeners listeners,
            Optional<DemoRepository> demo) {
        this.lifecycle = lifecycle;
        this.url = url;
        this.credentials = credentials;
        this.listeners = listeners;
        this.demo = demo;
    }

    /**
     * Starts everything; when it returns, people and agents are let in.
     *
     * @param databaseEnded runs when the database ends by itself
     * @throws StartupException when something cannot start; nothing is left running then
     */
    static DevServer start(DevOptions options, InstantSource clock, Runnable databaseEnded) {
        Lifecycle lifecycle = new Lifecycle();
        boolean started = false;
        try {
            DevServer server = start(options, lifecycle, clock, databaseEnded);
            started = true;
            return server;
        } finally {
            if (!started) {
                lifecycle.close();
            }
        }
    }

    /** The listener is bound first: a port in use should show before a database is started. */
    private static DevServer start(
            DevOptions options, Lifecycle lifecycle, InstantSource clock, Runnable databaseEnded) {
        SettingsResolver resolver =
                new SettingsResolver(
                        options.config(), options.demo().map(_ -> DemoRepository.BRANCH));
        Listeners listeners =
                Listeners.bind(options.listen(), "--listen", options.config(), lifecycle, clock);
        Optional<DemoRepository> demo =
                options.demo()
                        .map(each ->
                                lifecycle.add(
                                        "demo repository",
                                        DemoRepository.in(
                                                each.directory(), options.gitops().orElseThrow())));
        MetricRegistry metrics = new MetricRegistry();
        HttpMetrics requests = new HttpMetrics(metrics);
        DevCredentials generated = DevCredentials.in(options.state());
        DevCredentials credentials = credentials(generated, options.config(), resolver);
        PooledDatabase database =
                database(options, resolver.pool("dev"), lifecycle, clock, databaseEnded);
        String scheme = listeners.tls().isPresent() ? "https" : "http";
        URI url = url(scheme, listeners.main().getAddress());
        URI hostUrl = url(scheme, listeners.agents().orElse(listeners.main()).getAddress());
        ServerSettings settings =
                resolver.resolve(
                        url,
                        hostUrl,
                        generated.password(),
                        Optional.of(names(options.config(), url)));
        Outbound outbound = new Outbound(settings.outbound());
        RepositorySource repository =
                demo.isPresent()
                        ? lifecycle.add(
                                "repository",
                                RepositorySources.local(
                                        demo.get().directory(),
                                        DemoRepository.BRANCH,
                                        options.config().gitops(),
                                        resolver.repositoryLimits(),
                                        outbound))
                        : repository(options, resolver, outbound, clock, lifecycle);
        Core core =
                Core.create(
                        settings,
                        new Core.Ground(
                                clock,
                                metrics,
                                requests,
                                database,
                                Cluster.ofOne(metrics, lifecycle),
                                outbound),
                        repository,
                        lifecycle);
        ensureTokens(core, credentials, enrollmentTokens(options.config()));
        core.repository().snapshot().reload();
        Runnable start = () -> new Server(settings, core, lifecycle, () -> {}).start(listeners);
        if (demo.isPresent()) {
            boolean isNew = demo.get().create();
            firstSync(core, demo.get().directory().toString());
            start.run();
            if (isNew) {
                demo.get().addHistory(new DemoSync(core)::await);
            }
        } else {
            // A Git server may be away, so the first look at it is the one of the job.
            options.gitops().ifPresent(folder -> firstSync(core, folder.toString()));
            start.run();
        }
        DevFleet.start(options, hostUrl, credentials, core)
                .ifPresent(fleet -> lifecycle.add("simulated agents", fleet));
        return new DevServer(lifecycle, url, credentials, listeners, demo);
    }

    private static RepositorySource repository(
            DevOptions options,
            SettingsResolver resolver,
            Outbound outbound,
            InstantSource clock,
            Lifecycle lifecycle) {
        RepositoryLimits limits = resolver.repositoryLimits();
        return options.gitops()
                .<RepositorySource>map(folder -> new DirectorySource(folder, limits, clock))
                .orElseGet(() ->
                        RepositorySources.of(
                                options.config().gitops(), limits, outbound, clock, lifecycle));
    }

    /** Configured credentials win over generated credentials. */
    private static DevCredentials credentials(
            DevCredentials generated, Config config, SettingsResolver resolver) {
        Optional<AuthSettings.DevelopmentUser> user =
                resolver.developmentUsers(generated.password()).stream().findFirst();
        Secret token = config.dev().seedEnrollmentToken();
        return new DevCredentials(
                user.map(AuthSettings.DevelopmentUser::name).orElse(generated.username()),
                user.map(AuthSettings.DevelopmentUser::password).orElse(generated.password()),
                generated.apiToken(),
                token.reveal().isEmpty() ? generated.enrollmentToken() : token);
    }

    URI url() {
        return url;
    }

    /** Empty when the metrics have no listener of their own. */
    Optional<String> metricsAddress() {
        return listeners.metrics().map(Listeners::text);
    }

    /** Empty when agents have no listener of their own. */
    Optional<String> agentsAddress() {
        return listeners.agents().map(Listeners::text);
    }

    /** The directory of the demo's Git repository; empty for any other repository. */
    Optional<Path> repository() {
        return demo.map(DemoRepository::directory);
    }

    DevCredentials credentials() {
        return credentials;
    }

    /** Names of this server; with any other one a browser was led here by somebody else. */
    private static Set<String> names(Config config, URI url) {
        return Stream.of(
                        config.server().publicUrl(),
                        config.opamp().listener().publicUrl(),
                        url.toString())
                .map(text -> URI.create(text).getHost())
                .filter(Objects::nonNull)
                .map(host -> host.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private static URI url(String scheme, InetSocketAddress bound) {
        String host =
                bound.getAddress().isAnyLocalAddress()
                        ? "127.0.0.1"
                        : bound.getAddress().getHostAddress();
        String literal = host.contains(":") ? "[" + host + "]" : host;
        return URI.create(scheme + "://" + literal + ":" + bound.getPort());
    }

    private static PooledDatabase database(
            DevOptions options,
            PoolOptions pool,
            Lifecycle lifecycle,
            InstantSource clock,
            Runnable databaseEnded) {
        try {
            DatabaseUrl url =
                    database(options.config())
                            .orElseGet(() -> embedded(options, lifecycle, databaseEnded));

            new Migrations(url, clock).prepare(options.config().database().migrateOnStart());
            return lifecycle.add("database pool", new PooledDatabase(url, pool));
        } catch (EmbeddedPostgresException | SchemaException | DatabaseException e) {
            throw new StartupException(
                    "the database failed to start: " + oneLine(e) + stateHint(options), e);
        }
    }

    private static Optional<DatabaseUrl> database(Config config) {
        try {
            return BootstrapSecrets.database(config.database());
        } catch (ConfigException e) {
            throw ConfigFiles.wrong(Optional.empty(), e);
        }
    }

    private static DatabaseUrl embedded(
            DevOptions options, Lifecycle lifecycle, Runnable databaseEnded) {
        int port = options.config().dev().postgresPort();
        EmbeddedPostgres postgres =
                options.state()
                        .map(state ->
                                EmbeddedPostgres.persistent(
                                        state.resolve("postgres"), System.getenv(), port))
                        .orElseGet(() -> EmbeddedPostgres.ephemeral(System.getenv(), port));
        lifecycle.add("PostgreSQL", postgres);
        postgres.onUnexpectedEnd(databaseEnded);
        return postgres.url();
    }

    private static String stateHint(DevOptions options) {
        return options.state()
                .map(state ->
                        "; its state is in " + state + "; choose another directory with --state")
                .orElse("");
    }

    private static String oneLine(Exception problem) {
        return oneLine(String.valueOf(problem.getMessage()));
    }

    private static String oneLine(String message) {
        return TextLogFormatter.oneLine(message);
    }

    private static List<SeededToken> enrollmentTokens(Config config) {
        try {
            return SeededToken.read(config.opamp());
        } catch (ConfigException e) {
            throw ConfigFiles.wrong(Optional.empty(), e);
        }
    }

    private static void ensureTokens(
            Core core, DevCredentials credentials, List<SeededToken> enrollmentTokens) {
        TokenIssuer issuer = AuthCapability.issuer(core);
        issuer.ensureApiToken(credentials.apiToken().reveal(), "development", Role.ADMIN);
        issuer.ensureEnrollmentToken(
                credentials.enrollmentToken().reveal(), "development", Map.of());
        enrollmentTokens.forEach(each -> each.ensure(issuer));
        Stream.of(credentials.apiToken(), credentials.enrollmentToken())
                .map(Secret::reveal)
                .filter(issuer::isRevoked)
                .forEach(text ->
                        LOG.log(
                                Level.WARNING,
                                "the token {0}… was revoked: create another on the Tokens"
                                        + " page, or start over with another --state",
                                Tokens.displayPrefix(text)));
    }

    /**
     * A broken repository is an error of the start when there is nothing else to go on with. Call
     * this only before the server starts: from then on, the leader's job uses the syncer.
     */
    private static void firstSync(Core core, String repository) {
        SyncOutcome outcome = sync(core);
        SyncLog.write(outcome);
        switch (outcome) {
            case SyncOutcome.Applied _, SyncOutcome.Unchanged _ -> {
                // The snapshot is active.
            }
            case SyncOutcome.HeldBack _ -> {
                // The active snapshot stays, and the UI explains how to go on.
            }
            case SyncOutcome.Invalid(_, List<Issue> issues) -> {
                if (core.repository().snapshot().current().isEmpty()) {
                    throw broken(repository, issues);
                }
            }
            case SyncOutcome.Failed(String message) ->
                    throw new StartupException(
                            "cannot read the repository %s: %s; choose another with --gitops"
                                    .formatted(repository, oneLine(message)));
        }
    }

    private static SyncOutcome sync(Core core) {
        try {
            return core.repository().syncer().sync();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("startup was interrupted", e);
        }
    }

    private static StartupException broken(String repository, List<Issue> issues) {
        Optional<Issue> first =
                issues.stream()
                        .filter(issue -> issue.severity() == Issue.Severity.ERROR)
                        .min(Comparator.comparing(Issue::file).thenComparingInt(Issue::line));
        long more = issues.stream().filter(i -> i.severity() == Issue.Severity.ERROR).count() - 1;
        String where =
                first.map(i ->
                                i.file()
                                        + ":"
                                        + i.line()
                                        + ": "
                                        + i.message()
                                        + " ["
                                        + i.code()
                                        + "]")
                        .orElse("no details");
        return new StartupException(
                "the repository %s has errors: %s%s; fix it, or choose another with --gitops"
                        .formatted(
                                repository,
                                oneLine(where),
                                more > 0 ? " (and " + more + " more)" : ""));
    }

    @Override
    public void close() {
        lifecycle.close();
    }
}
