package dev.myriarch.app;

import dev.myriarch.agent.pg.AgentStorePg;
import dev.myriarch.agent.pg.UpdaterLinkStorePg;
import dev.myriarch.artifact.DownloadAddresses;
import dev.myriarch.artifact.pg.ArtifactStorePg;
import dev.myriarch.artifact.pg.PackageOfferStorePg;
import dev.myriarch.audit.pg.AuditLogPg;
import dev.myriarch.auth.AgentAuthenticator;
import dev.myriarch.blueprint.SettingSecrets;
import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import dev.myriarch.gitops.Fleet;
import dev.myriarch.http.ClientAddress;
import dev.myriarch.opamp.OpampPorts;
import dev.myriarch.opamp.OpampServer;
import dev.myriarch.redaction.SecretRedactor;
import dev.myriarch.system.ReadOnlySwitch;
import dev.myriarch.system.pg.KeyValueStorePg;
import dev.myriarch.websocket.WebSocketTraffic;
import dev.myriarch.websocket.WebSocketUpgrade;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Talks with the agents. */
final class OpampCapability implements Capability {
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

    OpampCapability(
            ServerSettings settings,
            Core core,
            AgentAuthenticator authenticator,
            AgentCertificates certificates,
            ClientAddress clients,
            ReadOnlySwitch readOnly,
            Lifecycle lifecycle) {
        this.settings = settings;
        this.core = core;
        this.clients = clients;
        this.certificates = certificates;
        this.keys = new KeyValueStorePg(core.database(), core.clock());
        ExecutorService pushes =
                lifecycle.add(
                        "pushes", Executors.newThreadPerTaskExecutor(core.tracer().threads()));
        server = new OpampServer(ports(authenticator, readOnly, pushes), settings.opamp());
        readOnly.onRelease(server::resume);
        lifecycle.add("OpAMP", server);
        lifecycle.add("agents", () -> server.drain(settings.timings().drainLimit()));
    }

    /** The endpoint, and what it knows of its connections. */
    OpampServer server() {
        return server;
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
    }

    private OpampPorts ports(
            AgentAuthenticator authenticator, ReadOnlySwitch readOnly, ExecutorService pushes) {
        return new OpampPorts(
                new OpampPorts.Inventory(
                        core.stores().inventory().agents(),
                        new UpdaterLinkStorePg(core.database()),
                        core.repository().assignment(),
                        core.stores().repository().rendered(),
                        this::managesBridges,
                        packages(),
                        core.database()
                                .transactions(each ->
                                        new OpampPorts.Audited(
                                                new AgentStorePg(each), new AuditLogPg(each))),
                        readOnly::isOn),
                authenticator,
                core.bus(),
                new OpampPorts.Web(
                        acceptor(),
                        exchange -> clients.resolve(exchange).address(),
                        exchange -> certificates.judge(certificates.known().of(exchange))),
                pushes,
                redactor(),
                core.metrics(),
                core.clock());
    }

    /** The same on every replica: equal secrets have equal markers. */
    SecretRedactor redactor() {
        byte[] key = keys.findOrCreate("redaction/key", this::newKey);
        return new SecretRedactor(key, SettingSecrets.bundled());
    }

    private OpampPorts.Packages packages() {
        ServerSettings.Downloads downloads = settings.agents().downloads();
        return new OpampPorts.Packages(
                new PackageOfferStorePg(core.database()),
                new ArtifactStorePg(core.database())::bundle,
                new DownloadAddresses(settings.web().publicUrl().toString(), downloads.baseUrls()),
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
