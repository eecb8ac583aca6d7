package dev.myriarch.app.module;

import dev.myriarch.app.observe.AssignmentMetrics;
import dev.myriarch.app.observe.LogSetup;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.Version;
import dev.myriarch.delivery.hostsecret.HostSecrets;
import dev.myriarch.delivery.hostsecret.io.HostSecretFiles;
import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.rollout.pg.RevisionRecorderPg;
import dev.myriarch.delivery.version.SelectionKeeper;
import dev.myriarch.delivery.version.VersionTargets;
import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentService;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.RevisionLosses;
import dev.myriarch.fleet.assignment.pg.RevisionStorePg;
import dev.myriarch.fleet.gitops.pg.ReconciledRevision;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.GitopsSyncer;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.fleet.gitops.sync.ServerSecrets;
import dev.myriarch.lib.base.Tracer;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.db.GroupCommitDatabase;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.http.filter.HttpMetrics;
import dev.myriarch.lib.metrics.JvmMetrics;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.AdmissionDelays;
import dev.myriarch.platform.cluster.AvailabilityMonitor;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.cluster.Leadership;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.hold.pg.RestoreStatePg;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * The parts below the endpoints: state, events, the repository and who gets what from it.
 *
 * @param tracer records the work that is run in it
 */
public record Core(
        Ground ground,
        Stores stores,
        Repository repository,
        Versions versions,
        HostSecrets hostSecrets,
        AvailabilityMonitor availability,
        Tracer tracer) {
    /** Of all agents against a revision; a hundred thousand take minutes. */
    private static final Duration LONGEST_EVALUATION = Duration.ofMinutes(30);

    /**
     * What everything else stands on.
     *
     * @param outbound makes everything that calls others
     */
    public record Ground(
            InstantSource clock,
            MetricRegistry metrics,
            HttpMetrics requests,
            PooledDatabase database,
            Cluster cluster,
            Outbound outbound) {}

    /**
     * The repository and what follows from it.
     *
     * @param renderings that somebody looks at
     */
    public record Repository(
            RepositorySource source,
            ActiveSnapshot snapshot,
            AssignmentService assignment,
            RevisionCache revisions,
            GitopsSyncer syncer,
            RenderLimiter renderings,
            ServerSecrets secrets) {}

    /** The collector versions that fleets are to have. */
    record Versions(
            VersionTargets targets,
            SelectionKeeper selections,
            Transactions<SelectionKeeper.Stores> transactions) {}

    /** Makes the parts; {@code lifecycle} takes what has to be stopped. */
    public static Core create(
            ServerSettings settings, Ground ground, RepositorySource source, Lifecycle lifecycle) {
        LogSetup.name(settings.replica());
        Tracer tracer = Telemetry.start(settings, ground, lifecycle);
        InstantSource clock = ground.clock();
        EventBus bus = ground.cluster().bus();
        ground.database().register(ground.metrics());
        JvmMetrics.register(ground.metrics(), Version.current());
        Leadership leadership = ground.cluster().leadership();
        ground.metrics()
                .gauge(
                        "myriarch_leader",
                        "1 if this replica is the leader, otherwise 0.",
                        () -> leadership.isLeader() ? 1 : 0);
        GroupCommitDatabase grouped = new GroupCommitDatabase(ground.database());
        Stores stores = Stores.of(ground.database(), grouped, settings.timings().replicaTimeout());
        register(ground.metrics(), grouped, stores.inventory().agents());
        String publicUrl = settings.web().hosts().url().toString();
        ActiveSnapshot snapshot = new ActiveSnapshot(stores.repository().gitops(), publicUrl);
        lifecycle.add("snapshot", snapshot.follow(bus));
        Versions versions = versions(ground, stores, snapshot);
        lifecycle.add("version targets", versions.targets().follow(bus));
        RevisionCache revisions =
                new RevisionCache(
                        new RevisionStorePg(
                                ground.database(), AuditLogPg::new, RevisionRecorderPg::record),
                        clock);
        lifecycle.add("revisions", revisions.follow(bus));
        AssignmentService assignment =
                new AssignmentService(
                        snapshot,
                        new AssignmentService.Stores(
                                stores.inventory().agents(),
                                stores.repository().assignments(),
                                stores.repository().rendered(),
                                revisions),
                        versions.targets()::version,
                        bus,
                        clock,
                        new AssignmentMetrics(ground.metrics())::evaluated);
        GitopsSyncer syncer =
                new GitopsSyncer(
                        source,
                        stores.repository().gitops(),
                        snapshot,
                        bus,
                        clock,
                        settings.gitops().timeBudget(),
                        new RevisionLosses(
                                stores.inventory().agents(), stores.repository().assignments()),
                        new GitopsSyncer.Followers(
                                List.of(
                                        _ -> versions.selections().reconcile(),
                                        assignment::reassignAffected),
                                LONGEST_EVALUATION,
                                new ReconciledRevision(
                                        new KeyValueStorePg(ground.database(), clock),
                                        Version.current() + " " + publicUrl)));
        return new Core(
                ground,
                stores,
                new Repository(
                        source,
                        snapshot,
                        assignment,
                        revisions,
                        syncer,
                        new RenderLimiter(clock),
                        new ServerSecrets(
                                snapshot::current, new KeyValueStorePg(ground.database(), clock))),
                versions,
                hostSecrets(settings, ground),
                new AvailabilityMonitor(
                        settings.replica(),
                        settings.rollouts().reconnectGrace(),
                        AdmissionDelays.ofOpamp(
                                        new KeyValueStorePg(ground.database(), clock), clock)
                                ::last,
                        clock),
                tracer);
    }

    private static HostSecrets hostSecrets(ServerSettings settings, Ground ground) {
        return new HostSecrets(
                new HostSecrets.Settings(
                        settings.replica(),
                        settings.hostSecrets().grants(),
                        settings.hostSecrets().key()),
                HostSecretFiles::read,
                new KeyValueStorePg(ground.database(), ground.clock()),
                () -> new RestoreStatePg(ground.database()).read().position().reviewedAt());
    }

    /** Each caller gets its own cache of the shared value. */
    AdmissionDelays admissionDelays() {
        return AdmissionDelays.ofOpamp(new KeyValueStorePg(database(), clock()), clock());
    }

    AdmissionDelays discardedReports() {
        return AdmissionDelays.ofSelfTelemetry(new KeyValueStorePg(database(), clock()), clock());
    }

    private static Versions versions(Ground ground, Stores stores, ActiveSnapshot snapshot) {
        VersionTargets targets = new VersionTargets(stores.repository().selections());
        Transactions<SelectionKeeper.Stores> transactions =
                ground.database()
                        .transactions(transaction ->
                                new SelectionKeeper.Stores(
                                        new VersionSelectionStorePg(transaction),
                                        new AuditLogPg(transaction)));
        return new Versions(
                targets,
                new SelectionKeeper(
                        snapshot, targets, transactions, ground.cluster().bus(), ground.clock()),
                transactions);
    }

    private static void register(
            MetricRegistry metrics, GroupCommitDatabase grouped, AgentStorePg agents) {
        metrics.gauge(
                "myriarch_db_writes_waiting",
                "Agent writes waiting to be batched.",
                grouped::waiting);
        metrics.gauge(
                "myriarch_db_reads_waiting",
                "Agent reads waiting to be batched.",
                agents::waitingReads);
    }

    /** The values that are removed from everything that the server stores from agents or sends. */
    public KnownSecrets knownSecrets() {
        return repository.secrets().current();
    }

    public InstantSource clock() {
        return ground.clock();
    }

    public MetricRegistry metrics() {
        return ground.metrics();
    }

    public HttpMetrics requests() {
        return ground.requests();
    }

    public PooledDatabase database() {
        return ground.database();
    }

    public Cluster cluster() {
        return ground.cluster();
    }

    Outbound outbound() {
        return ground.outbound();
    }

    public EventBus bus() {
        return ground.cluster().bus();
    }

    public Leadership leadership() {
        return ground.cluster().leadership();
    }
}
