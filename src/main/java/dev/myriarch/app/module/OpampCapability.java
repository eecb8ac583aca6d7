package dev.myriarch.app.module;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.app.observe.WebSocketMetrics;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.hostconnection.KnownServerUrls;
import dev.myriarch.delivery.hostsecret.HostSecrets;
import dev.myriarch.delivery.opamp.OpampServer;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.temporary.pg.TemporaryChangeStorePg;
import dev.myriarch.distribution.artifact.DownloadAddresses;
import dev.myriarch.distribution.artifact.pg.ArtifactStorePg;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.agent.pg.UpdaterLinkStorePg;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.refusal.RecordingAuthenticator;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.websocket.WebSocketTraffic;
import dev.myriarch.lib.websocket.WebSocketUpgrade;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.AgentCredentials;
import dev.myriarch.platform.cluster.AdmissionDelays;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.system.ReadOnlySwitch;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Talks with the agents. */
public final class OpampCapability implements Capability {
    /** A token that was revoked has no connection after five seconds. */
    private static final Duration CREDENTIALS = Duration.ofSeconds(3);

    private static final Duration OWED_PUSHES = Duration.ofSeconds(3);
    private static final int KEY_BYTES = 32;

    private final ServerSettings settings;
    private final Core core;
    private final ClientAddress clients;
    private final AgentCertificates certificates;
    private final SecureRandom random = new SecureRandom();
    private final KeyValueStorePg keys;
    private final OpampServer server;
    private final AgentCredentials credentials;

    public OpampCapability(
            ServerSettings settings,
            Core core,
            RecordingAuthenticator authenticator,
            AgentCertificates certificates,
            ClientAddress clients,
            ReadOnlySwitch readOnly,
            Lifecycle lifecycle) {
        this.settings = settings;
        this.core = core;
        this.clients = clients;
        this.certificates = certificates;
        this.credentials =
                new AgentCredentials(authenticator, settings.opamp().certificateRequired());
        this.keys = new KeyValueStorePg(core.database(), core.clock());
        ExecutorService pushes =
                lifecycle.add(
                        "pushes", Executors.newThreadPerTaskExecutor(core.tracer().threads()));
        server =
                new OpampServer(
                        ports(authenticator, readOnly, pushes),
                        settings.opamp(),
                        authenticator.recorder());
        readOnly.onRelease(server::resume);
        lifecycle.add("OpAMP", server);
    }

    /** The endpoint, and what it knows of its connections. */
    public OpampServer server() {
        return server;
    }

    /** Checks the token and the client certificate of a request as for an OpAMP connection. */
    public AgentAuthentication authenticate(HttpExchange exchange) {
        AgentCredentials.Certificate shown = certificates.judge(certificates.known().of(exchange));
        // A keep-alive connection can outlive the certificate of its handshake.
        if (shown instanceof AgentCredentials.Certificate.Verified verified
                && core.clock().instant().isAfter(verified.validUntil())) {
            return new AgentAuthentication.Refused();
        }
        return credentials.authenticate(
                Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization")),
                shown,
                ClientKey.of(clients.resolve(exchange).address()));
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(
                Job.everywhere(
                        "last-seen", settings.timings().lastSeenFlush(), server::flushLastSeen));
        jobs.start(
                Job.everywhere(
                        "connection-events",
                        settings.timings().lastSeenFlush(),
                        server::flushEvents));
        jobs.start(Job.everywhere("agent-credentials", CREDENTIALS, server::checkCredentials));
        jobs.start(Job.everywhere("owed-pushes", OWED_PUSHES, server::retryPushes));
        AdmissionDelays delays = core.admissionDelays();
        jobs.start(
                Job.everywhere(
                        "admission-delays",
                        OWED_PUSHES,
                        () -> delays.record(server.lastAdmissionDelay())));
    }

    private OpampPorts ports(
            AgentAuthenticator authenticator, ReadOnlySwitch readOnly, ExecutorService pushes) {
        return new OpampPorts(
                new OpampPorts.Inventory(
                        core.stores().inventory().agents(),
                        new UpdaterLinkStorePg(core.database()),
                        core.repository().assignment(),
                        core.repository().assignment()::match,
                        core.stores().repository().rendered(),
                        HostSecretsCapability.gate(core),
                        this::managesBridges,
                        packages(),
                        core.database()
                                .transactions(each ->
                                        new OpampPorts.Audited(
                                                new AgentStorePg(each),
                                                new HostCredentialStorePg(each),
                                                new AuditLogPg(each))),
                        TemporaryChangeStorePg.reports(core.database(), core.bus()),
                        readOnly::isOn),
                authenticator,
                core.bus(),
                new OpampPorts.Web(
                        acceptor(),
                        exchange -> clients.resolve(exchange).address(),
                        exchange -> certificates.judge(certificates.known().of(exchange))),
                pushes,
                reportRedactor(),
                core.metrics(),
                core.clock());
    }

    /** The same on every replica: equal secrets have equal markers. */
    public SecretRedactor redactor() {
        byte[] key = keys.findOrCreate("redaction/key", this::newKey);
        return new SecretRedactor(key, SettingSecrets.bundled()).knowing(core::knownSecrets);
    }

    /**
     * For what agents report, which can contain host secrets. For a text that a viewer chooses, it
     * would confirm a guess.
     */
    public SecretRedactor reportRedactor() {
        HostSecrets hostSecrets = core.hostSecrets();
        return redactor().removing(hostSecrets::fingerprints);
    }

    private OpampPorts.Packages packages() {
        ServerSettings.Downloads downloads = settings.agents().downloads();
        ServerSettings.HostAccess hosts = settings.web().hosts();
        String hostUrl = hosts.url().toString();
        Stream<String> served =
                hosts.onMainListener()
                        ? Stream.of(hostUrl, settings.web().publicUrl().toString()).distinct()
                        : Stream.of(hostUrl);
        List<String> known =
                KnownServerUrls.record(
                        new KeyValueStorePg(core.database(), core.clock()),
                        Stream.concat(served, settings.hostConnection().url().stream()).toList());
        return new OpampPorts.Packages(
                new PackageOfferStorePg(core.database()),
                new ArtifactStorePg(core.database())::bundle,
                new DownloadAddresses(
                        hostUrl,
                        Stream.concat(downloads.baseUrls().stream(), known.stream()).toList()),
                DownloadKey.tokens(downloads, core),
                SiteRelays.of(settings.artifacts().relays(), core));
    }

    private OpampPorts.WebSocketAcceptor acceptor() {
        WebSocketTraffic traffic = new WebSocketTraffic();
        WebSocketMetrics.register(core.metrics(), traffic);
        return (exchange, options, handler) ->
                WebSocketUpgrade.accept(exchange, options, traffic.watch(handler));
    }

    private byte[] newKey() {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return key;
    }

    private boolean managesBridges(String fleet) {
        return core.repository()
                .snapshot()
                .current()
                .flatMap(snapshot -> snapshot.fleet(fleet))
                .map(Fleet::manageBridges)
                .orElse(false);
    }
}
