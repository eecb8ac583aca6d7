package dev.myriarch.app.module;

import dev.myriarch.app.settings.HostSecretSettings;
import dev.myriarch.delivery.hostpackage.HostPackageSource;
import dev.myriarch.delivery.hostsecret.HostSecrets;
import dev.myriarch.delivery.hostsecret.MissingSecretRetry;
import dev.myriarch.delivery.hostsecret.SecretDownloads;
import dev.myriarch.delivery.hostsecret.SecretGate;
import dev.myriarch.delivery.hostsecret.SecretGrant;
import dev.myriarch.delivery.hostsecret.SecretOverview;
import dev.myriarch.delivery.hostsecret.SecretPublisher;
import dev.myriarch.delivery.hostsecret.SecretUsage;
import dev.myriarch.delivery.hostsecret.SecretsSource;
import dev.myriarch.delivery.hostsecret.api.HostSecretHandlers;
import dev.myriarch.delivery.hostsecret.pg.SecretNeedsPg;
import dev.myriarch.delivery.hostsecret.pg.SecretUsagePg;
import dev.myriarch.delivery.rollout.controller.HostRolloutHistory;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.metrics.MetricType;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.token.HostCredentials;
import dev.myriarch.platform.auth.token.HostRoute;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.Replicas;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the files of host secrets, and gives their values to the hosts of the granted fleets. */
public final class HostSecretsCapability implements Capability {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Without secrets in the settings, the jobs only have to notice a removal. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(15);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    private final HostSecretSettings settings;
    private final Core core;
    private final HostSecrets secrets;
    private final SecretUsage usage;
    private final HostRolloutHistory history;

    public HostSecretsCapability(HostSecretSettings settings, Core core) {
        this.settings = settings;
        this.core = core;
        this.usage = new SecretUsagePg(core.database());
        this.history =
                new HostRolloutHistory(new RolloutStorePg(core.database()), HostPackage.SECRETS);
        this.secrets = core.hostSecrets();
        // Before the first report of an agent.
        secrets.refresh();
        gauge(
                "myriarch_host_secret_unreadable",
                "1 if this replica cannot use the file of the host secret, otherwise 0.",
                secrets::isUnreadable);
        gauge(
                "myriarch_host_secret_unpublished",
                "1 if this replica sees a change of the host secret that is not published yet, otherwise 0.",
                secrets::isUnpublished);
    }

    private void gauge(String name, String help, Predicate<String> isSet) {
        core.metrics()
                .computed(
                        name,
                        MetricType.GAUGE,
                        help,
                        List.of("secret"),
                        () ->
                                settings.grants().stream()
                                        .map(SecretGrant::name)
                                        .collect(
                                                Collectors.toMap(
                                                        secret -> List.of(secret),
                                                        secret -> isSet.test(secret) ? 1.0 : 0.0)));
    }

    public HostPackageSource source() {
        return new SecretsSource(secrets, usage, history, limits(core));
    }

    static SecretGate gate(Core core) {
        return new SecretGate(core.hostSecrets(), new SecretNeedsPg(core.database()), limits(core));
    }

    private static SecretsSource.FleetLimits limits(Core core) {
        HostCredentials credentials = EnrollmentCapability.credentials(core);
        return agents -> {
            Map<AgentId, String> limits = new HashMap<>();
            credentials
                    .of(agents)
                    .forEach((agent, each) ->
                            each.fleet().ifPresent(fleet -> limits.put(agent, fleet)));
            return limits;
        };
    }

    public SecretDownloads downloads() {
        return new SecretDownloads(secrets, history, new AuditLogPg(core.database()), core.clock());
    }

    @Override
    public List<HostRoute> hostRoutes() {
        return List.of(
                downloads().installerRoute(),
                gate(core).requiredRoute(HostPackageRoutes.callers(core)));
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return new HostSecretHandlers(
                        new SecretOverview(
                                secrets, usage, history, this::replicas, history::halted),
                        this::fleets)
                .handlers();
    }

    private List<String> replicas() {
        return core.stores().replicas().alive().stream().map(Replicas.Replica::id).toList();
    }

    private List<String> fleets() {
        return core.repository().snapshot().current().stream()
                .flatMap(active -> active.fleets().stream())
                .map(Fleet::name)
                .toList();
    }

    @Override
    public void start(JobRunner jobs) {
        Duration interval = settings.grants().isEmpty() ? IDLE_INTERVAL : INTERVAL;
        jobs.start(Job.everywhere("read-host-secrets", interval, secrets::refresh));
        SecretPublisher publisher =
                new SecretPublisher(
                        secrets,
                        this::replicas,
                        core.database()
                                .transactions(each ->
                                        new SecretPublisher.Stores(
                                                new KeyValueStorePg(each, core.clock()),
                                                new AuditLogPg(each))),
                        settings.settleTime());
        jobs.start(
                Job.onLeader(
                        "publish-host-secrets",
                        interval,
                        () -> publisher.run(core.clock().instant())));
        MissingSecretRetry retry =
                new MissingSecretRetry(
                        secrets,
                        usage,
                        core.database()
                                .transactions(each ->
                                        new MissingSecretRetry.Stores(
                                                new KeyValueStorePg(each, core.clock()),
                                                new AgentStorePg(each))),
                        core.bus());
        jobs.start(
                Job.onLeader(
                        "retry-with-host-secrets",
                        RETRY_INTERVAL,
                        () -> retry.run(core.clock().instant())));
    }
}
