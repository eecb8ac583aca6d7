package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.AgentListenerConfig;
import dev.myriarch.app.serverconfig.ArtifactsConfig;
import dev.myriarch.app.serverconfig.AuthConfig;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ExecutorsConfig;
import dev.myriarch.app.serverconfig.GitopsConfig;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.serverconfig.OpampConfig;
import dev.myriarch.app.serverconfig.OutboundConfig;
import dev.myriarch.app.serverconfig.ReleasesConfig;
import dev.myriarch.app.serverconfig.RetentionConfig;
import dev.myriarch.app.serverconfig.ServerConfig;
import dev.myriarch.app.serverconfig.TelemetryConfig;
import dev.myriarch.delivery.executor.ExecutorSecrets;
import dev.myriarch.delivery.executor.Launchers;
import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.distribution.release.ReleaseTracker;
import dev.myriarch.distribution.release.io.GithubReleases;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.tls.TlsSettings;
import dev.myriarch.lib.http.tls.TlsVersion;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.telemetry.Exporter;
import dev.myriarch.lib.telemetry.Signal;
import dev.myriarch.platform.auth.AuthSettings;
import dev.myriarch.platform.auth.api.AuthHandlers;
import dev.myriarch.platform.cluster.ReplicaId;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.domain.TimeZones;
import dev.myriarch.platform.retention.RetentionPeriods;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns decoded settings into what the parts are told. */
public final class SettingsResolver {
    /**
     * The longest that a supervisor waits between two attempts to connect: a minute, and half of it
     * as jitter.
     */
    private static final Duration MAX_AGENT_BACKOFF = Duration.ofSeconds(90);

    /** Forges refuse those who ask each second, as a development server looks at its folder. */
    private static final Duration LEAST_BETWEEN_CALLS = Duration.ofSeconds(10);

    /** With TLS one takes up to 50 KiB, and all together should not take more than a fifth. */
    private static final long HEAP_PER_PRE_UPGRADE_CONNECTION = 250 << 10;

    /** A keep-alive connection for polls or self-telemetry is mostly idle, and uses a quarter. */
    private static final long HEAP_PER_IDLE_CONNECTION = 48 << 10;

    private static final int MIN_PRE_UPGRADE_CONNECTIONS = 200;

    /** How long spans and lines of the log wait for others to be sent with. */
    private static final Duration RECORD_DELAY = Duration.ofSeconds(5);

    private final Config config;
    private final PeerMemory memory;
    private final ConnectionLimits connectionLimits;
    private final Optional<String> localBranch;

    public SettingsResolver(Config config) {
        this(config, Optional.empty());
    }

    /**
     * @param localBranch of the demo's repository, if the server follows that
     */
    public SettingsResolver(Config config, Optional<String> localBranch) {
        this.localBranch = localBranch;
        this.config = config;
        connectionLimits = ConnectionLimits.of(config);
        memory =
                PeerMemory.ofHeap(
                        Runtime.getRuntime().maxMemory(),
                        config.opamp().messages().maxMessageSize());
    }

    /** The memory that the peers of all listeners share. */
    public PeerMemory memory() {
        return memory;
    }

    /**
     * @param publicUrl where the server is reached
     * @param generatedPassword of the development user, where the settings give none
     * @param allowedHosts names that people may call the server by; empty: any
     * @throws dev.myriarch.lib.settings.ConfigException if a file with a secret cannot be used
     */
    public ServerSettings resolve(
            URI publicUrl, Secret generatedPassword, Optional<Set<String>> allowedHosts) {
        return resolve(publicUrl, publicUrl, generatedPassword, allowedHosts);
    }

    /**
     * As {@link #resolve(URI, Secret, Optional)}.
     *
     * @param defaultHostUrl where hosts reach the server unless {@code opamp.publicUrl} is set
     */
    public ServerSettings resolve(
            URI publicUrl,
            URI defaultHostUrl,
            Secret generatedPassword,
            Optional<Set<String>> allowedHosts) {
        AgentListenerConfig listener = config.opamp().listener();
        String replica =
                config.ha().replicaId().isEmpty()
                        ? ReplicaId.create(hostName(), new SecureRandom()).text()
                        : config.ha().replicaId();
        ServerConfig server = config.server();
        return new ServerSettings(
                replica,
                new ServerSettings.Web(
                        publicUrl,
                        new ServerSettings.HostAccess(
                                listener.publicUrl().isEmpty()
                                        ? defaultHostUrl
                                        : URI.create(listener.publicUrl()),
                                listener.onMainListener(),
                                listener.trustedProxies().stream().map(Cidr::parse).toList()),
                        server.trustedProxies().stream().map(Cidr::parse).toList(),
                        server.http().maxBodyBytes(),
                        config.opamp().path(),
                        config.telemetry().metrics() && server.metricsListenAddr().isEmpty(),
                        server.accessLog(),
                        allowedHosts,
                        new AuthHandlers.Environment(
                                config.ui().instanceName(), config.ui().accent())),
                opamp(replica),
                agents(),
                gitops(),
                rollouts(),
                auth(generatedPassword),
                SingleSignOn.of(config.auth().oidc(), publicUrl),
                releases(),
                NotificationChannels.of(config.notifications()),
                new ServerSettings.Timings(
                        config.ha().heartbeatInterval(),
                        config.ha().replicaTimeout(),
                        config.opamp().timing().lastSeenFlushInterval(),
                        new ShutdownBudget(server.shutdownTimeout())),
                retention(),
                outbound(),
                HostConnectionSettings.of(config.hosts().connection()),
                config.artifacts(),
                config.distributions(),
                new ServerSettings.Install(
                        config.install(),
                        config.dev().installBundleDir(),
                        config.mode() == Mode.DEVELOPMENT),
                HostSecretSettings.of(config.hosts().secrets()),
                config.hosts().credentialIdleExpiry(),
                BootstrapSecrets.signingKey(config.trust()),
                otlp());
    }

    private Optional<Exporter.Settings> otlp() {
        TelemetryConfig.Otlp otlp = config.telemetry().otlp();
        if (otlp.endpoint().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Exporter.Settings(
                        URI.create(otlp.endpoint()),
                        otlp.headersFile().map(BootstrapSecrets::headers).orElse(Map::of),
                        otlp.signals().stream()
                                .flatMap(text -> Signal.of(text).stream())
                                .collect(Collectors.toSet()),
                        otlp.metricInterval(),
                        RECORD_DELAY));
    }

    private ServerSettings.Gitops gitops() {
        GitopsConfig gitops = config.gitops();
        GitopsConfig.Repository repository = gitops.repository();
        boolean isRemote = ConfigFiles.isRemote(gitops);
        Duration interval = gitops.timing().pollInterval();
        return new ServerSettings.Gitops(
                gitops.enabled(),
                isRemote && interval.compareTo(LEAST_BETWEEN_CALLS) < 0
                        ? LEAST_BETWEEN_CALLS
                        : interval,
                gitops.timing().timeBudget(),
                Optional.of(repository.branch())
                        .filter(_ -> isRemote && gitops.enabled())
                        .or(() -> localBranch),
                Optional.of(repository.path()).filter(path -> !path.isEmpty()),
                gitops.uiRepoWebUrl(),
                BootstrapSecrets.webhook(gitops.webhook()));
    }

    public ServerSettings.Releases releases() {
        ReleasesConfig releases = config.releases();
        ReleasesConfig.Source source = releases.source();
        return new ServerSettings.Releases(
                releases.enabled(),
                new ReleaseTracker.Rules(
                        releases.distributions(),
                        releases.includePrereleases(),
                        SemanticVersion.parse(releases.minVersion()),
                        releases.pollInterval()),
                new GithubReleases.Settings(
                        URI.create(source.githubApiUrl()),
                        URI.create(source.rawBaseUrl()),
                        source.repositories().releases(),
                        source.repositories().core(),
                        source.repositories().contrib(),
                        source.tokenFile().map(BootstrapSecrets::eachTime)),
                releases.fixtureDir());
    }

    public Outbound.Settings outbound() {
        OutboundConfig outbound = config.outbound();
        return new Outbound.Settings(
                outbound.allowedCidrs().stream().map(Cidr::parse).toList(),
                outbound.caFile(),
                Optional.of(outbound.proxyUrl()).filter(url -> !url.isEmpty()).map(URI::create));
    }

    /** A replica that stops sends all of its agents to the others, at the rate that they admit. */
    private ServerSettings.Rollouts rollouts() {
        OpampConfig.Admission admission = config.opamp().admission();
        return new ServerSettings.Rollouts(
                config.rollouts().tickInterval(),
                config.rollouts().planInterval(),
                TimeZones.find(config.rollouts().defaultTimezone()).orElseThrow().getId(),
                Collections.max(List.of(config.opamp().timing().offlineAfter(), MAX_AGENT_BACKOFF))
                        .plusSeconds(
                                admission.maxConnectionsPerReplica()
                                        / admission.connectRateLimit()),
                config.rollouts().authorAliases(),
                executors());
    }

    /** The variable or file of a named secret is bound to the hosts that stand beside it. */
    private ServerSettings.Executors executors() {
        ExecutorsConfig executors = config.executors();
        ExecutorsConfig.Secrets secrets = executors.secrets();
        Map<String, List<String>> variables = new HashMap<>(secrets.envHosts());
        Map<String, List<String>> files = new HashMap<>(secrets.fileHosts());
        for (ExecutorsConfig.NamedSecret named : secrets.named().values()) {
            if (!named.env().isEmpty()) {
                variables.merge(named.env(), named.allowedHosts(), SettingsResolver::both);
            }
            named.file()
                    .ifPresent(secret ->
                            files.merge(
                                    secret.file().toString(),
                                    named.allowedHosts(),
                                    SettingsResolver::both));
        }
        return new ServerSettings.Executors(
                new ExecutorSecrets.Rules(
                        secrets.envPrefix(),
                        secrets.dir(),
                        variables,
                        files,
                        config.mode() == Mode.PRODUCTION),
                new Launchers.Limits(
                        executors.allowedWebhookHosts(),
                        executors.defaultTimeout(),
                        executors.maxTimeout(),
                        config.rollouts().executorTimeout()));
    }

    private static List<String> both(List<String> hosts, List<String> others) {
        return Stream.concat(hosts.stream(), others.stream()).toList();
    }

    private RetentionPeriods retention() {
        RetentionConfig retention = config.retention();
        return new RetentionPeriods(
                retention.agentEvents(),
                retention.offlineAgents(),
                retention.audit(),
                retention.finishedRollouts(),
                retention.unreferencedConfig(),
                retention.gitopsSyncHistory(),
                retention.dataFlow());
    }

    private static String hostName() {
        return Optional.ofNullable(System.getenv("HOSTNAME"))
                .filter(name -> !name.isBlank())
                .orElse("myriarchd");
    }

    private OpampSettings opamp(String replica) {
        OpampConfig.Admission admission = config.opamp().admission();
        OpampConfig.Messages messages = config.opamp().messages();
        OpampConfig.Timing timing = config.opamp().timing();
        return new OpampSettings(
                replica,
                new OpampSettings.Limits(
                        connectionLimits.agents(),
                        admission.connectRateLimit(),
                        admission.connectRatePerIp(),
                        admission.maxConnectionsPerToken(),
                        messages.maxMessageSize(),
                        messages.maxEffectiveConfigBytes()),
                timing.offlineAfter(),
                timing.sendTimeout(),
                timing.staleApplyingAfter(),
                timing.drainRate(),
                messages.enableCompression(),
                config.opamp().autoRebind(),
                admission.requireClientCert());
    }

    private ServerSettings.Agents agents() {
        OpampConfig.Admission admission = config.opamp().admission();
        ArtifactsConfig.Agents downloads = config.artifacts().agents();
        return new ServerSettings.Agents(
                admission.requireEnrollmentToken(),
                admission.clientCertHeader().isEmpty()
                        ? Optional.empty()
                        : config.server()
                                .tls()
                                .clientCaFile()
                                .map(file ->
                                        new ServerSettings.ForwardedCertificates(
                                                admission.clientCertHeader(), file)),
                new ServerSettings.Downloads(
                        downloads.baseUrls(),
                        downloads.downloadTokenTtl(),
                        BootstrapSecrets.downloadKey(config.auth())));
    }

    private AuthSettings auth(Secret generatedPassword) {
        AuthConfig auth = config.auth();
        return new AuthSettings(
                developmentUsers(generatedPassword),
                BootstrapSecrets.admin(auth.bootstrapAdmin())
                        .filter(_ ->
                                !auth.oidc().enabled() || auth.bootstrapAdmin().keepWithOidc()),
                auth.sessions().ttl(),
                auth.sessions().maxAge(),
                auth.apiTokenMaxTtl(),
                auth.loginRatePerIp(),
                auth.sessions().cookieSecure());
    }

    /** Those of the settings, else one for each role; administrators come first. */
    public List<AuthSettings.DevelopmentUser> developmentUsers(Secret generatedPassword) {
        AuthConfig.DevLogin login = config.auth().devLogin();
        if (!login.enabled()) {
            return List.of();
        }
        Stream<AuthSettings.DevelopmentUser> users =
                login.users().isEmpty()
                        ? Arrays.stream(Role.values())
                                .map(role ->
                                        new AuthSettings.DevelopmentUser(
                                                role.text(), generatedPassword, role))
                        : login.users().stream()
                                .map(user ->
                                        new AuthSettings.DevelopmentUser(
                                                user.username(),
                                                user.password().reveal().isEmpty()
                                                        ? generatedPassword
                                                        : user.password(),
                                                Role.of(user.role()).orElseThrow()));
        return users.sorted(Comparator.comparing(AuthSettings.DevelopmentUser::role).reversed())
                .toList();
    }

    /** Bounds of a revision; that of a single file has no setting. */
    public RepositoryLimits repositoryLimits() {
        GitopsConfig.Limits limits = config.gitops().limits();
        return new RepositoryLimits(
                RepositoryLimits.DEFAULT.fileBytes(), limits.maxFiles(), limits.maxYamlBytes());
    }

    /** Bounds of the pool; the server shows its connections under the name of the replica. */
    public PoolOptions pool(String replica) {
        return new PoolOptions(
                config.database().maxConns(),
                config.database().acquireTimeout(),
                config.database().statementTimeout(),
                "myriarchd " + replica);
    }

    /**
     * TLS of the listener; empty for a plain one. With authorities of clients a client may show a
     * certificate: browsers come to the same listener without one.
     */
    public Optional<TlsSettings> tls() {
        ServerConfig.Tls tls = config.server().tls();
        if (tls.certFile().isEmpty() || tls.keyFile().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new TlsSettings(
                        tls.certFile().get(),
                        tls.keyFile().get(),
                        tls.clientCaFile(),
                        false,
                        tls.minVersion().equals("1.3") ? TlsVersion.V1_3 : TlsVersion.V1_2,
                        TlsSettings.HANDSHAKE_LIMIT,
                        TlsSettings.QUEUE_LIMIT));
    }

    private int maxPreUpgradeConnections() {
        long byHeap =
                Math.max(
                        MIN_PRE_UPGRADE_CONNECTIONS,
                        Runtime.getRuntime().maxMemory() / HEAP_PER_PRE_UPGRADE_CONNECTION);
        return (int) Math.min(byHeap, connectionLimits.others());
    }

    private static int withinHeap(int idleConnections) {
        return (int)
                Math.min(
                        Runtime.getRuntime().maxMemory() / HEAP_PER_IDLE_CONNECTION,
                        idleConnections);
    }

    /** Limits of the main listener. */
    public HttpLimits limits() {
        return limits(config.opamp().listener().onMainListener(), config.server().trustedProxies());
    }

    /** Limits of the agents' listener. */
    public HttpLimits agentLimits() {
        return limits(true, config.opamp().listener().trustedProxies());
    }

    /**
     * Two listeners each get half of the slots for connections that are not upgraded, so agents
     * cannot take those of users. If both serve hosts, they also halve the slots for self-telemetry
     * and polls, and share those for WebSockets. What has no setting keeps its default.
     */
    private HttpLimits limits(boolean servesHosts, List<String> proxies) {
        int listeners = config.opamp().listener().listenAddr().isPresent() ? 2 : 1;
        int forHosts = config.opamp().listener().onMainListener() ? listeners : 1;
        int preUpgrade = maxPreUpgradeConnections() / listeners;
        int agents = servesHosts ? connectionLimits.agents() : 0;
        int reporters = servesHosts ? withinHeap(connectionLimits.reporters()) / forHosts : 0;
        ServerConfig.Http http = config.server().http();
        HttpLimits defaults = HttpLimits.defaults();
        HttpLimits.Head head = defaults.head();
        HttpLimits.Connections connections = defaults.connections();
        return defaults.withHead(
                        new HttpLimits.Head(
                                head.maxLineBytes(),
                                http.maxHeaderBytes(),
                                head.maxFields(),
                                http.headerReadTimeout()))
                .withConnections(
                        new HttpLimits.Connections(
                                agents + connectionLimits.others() / listeners + reporters,
                                connections.backlog(),
                                http.idleTimeout(),
                                connections.writeTimeout(),
                                connections.sendBufferBytes(),
                                config.opamp().timing().drainRate()))
                .withPreUpgrade(
                        new HttpLimits.PreUpgrade(
                                preUpgrade,
                                preUpgrade / 4,
                                proxies.stream().map(Cidr::parse).toList(),
                                reporters,
                                withinHeap(agents) / forHosts));
    }
}
