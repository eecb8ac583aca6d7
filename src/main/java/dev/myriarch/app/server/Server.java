package dev.myriarch.app.server;

import dev.myriarch.app.hold.HoldCapability;
import dev.myriarch.app.module.AgentCertificates;
import dev.myriarch.app.module.AgentCleanupCapability;
import dev.myriarch.app.module.AgentsCapability;
import dev.myriarch.app.module.ArtifactCapability;
import dev.myriarch.app.module.AuditCapability;
import dev.myriarch.app.module.AuthCapability;
import dev.myriarch.app.module.Capability;
import dev.myriarch.app.module.CatalogueCapability;
import dev.myriarch.app.module.Core;
import dev.myriarch.app.module.DataFlowCapability;
import dev.myriarch.app.module.DrainCapability;
import dev.myriarch.app.module.EnrollmentCapability;
import dev.myriarch.app.module.EvidenceCapability;
import dev.myriarch.app.module.FleetsCapability;
import dev.myriarch.app.module.GitopsCapability;
import dev.myriarch.app.module.HostConnectionCapability;
import dev.myriarch.app.module.HostPackageRoutes;
import dev.myriarch.app.module.HostSecretsCapability;
import dev.myriarch.app.module.InstallCapability;
import dev.myriarch.app.module.Lifecycle;
import dev.myriarch.app.module.LiveCapability;
import dev.myriarch.app.module.NotificationsCapability;
import dev.myriarch.app.module.OpampCapability;
import dev.myriarch.app.module.PipelinesCapability;
import dev.myriarch.app.module.PreviewCapability;
import dev.myriarch.app.module.ReadOnlyCapability;
import dev.myriarch.app.module.RebalanceCapability;
import dev.myriarch.app.module.RefusalCapability;
import dev.myriarch.app.module.ReleasesCapability;
import dev.myriarch.app.module.ReplicasCapability;
import dev.myriarch.app.module.RetentionCapability;
import dev.myriarch.app.module.RolloutCapability;
import dev.myriarch.app.module.Scheduling;
import dev.myriarch.app.module.SecretsCapability;
import dev.myriarch.app.module.SiteRelays;
import dev.myriarch.app.module.SystemCapability;
import dev.myriarch.app.module.TemporaryChangesCapability;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.hostpackage.ProgramSource;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.platform.cluster.JobRunner;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/**
 * Starts the jobs and endpoints of one replica on top of {@link Core}. At shutdown the replica
 * drains its agents, then ends streams and requests, then its jobs.
 */
public final class Server {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    private final ServerSettings settings;
    private final Core core;
    private final Lifecycle lifecycle;
    private final Runnable afterRestore;

    /**
     * @param afterRestore runs after the review of a restore, before this replica ends its hold
     */
    public Server(ServerSettings settings, Core core, Lifecycle lifecycle, Runnable afterRestore) {
        this.settings = settings;
        this.core = core;
        this.lifecycle = lifecycle;
        this.afterRestore = afterRestore;
    }

    /** Starts everything on listeners that are bound, and lets people and agents in. */
    public void start(Listeners listeners) {
        core.availability().expectRegularPolls();
        start(listeners, Scheduling.onThreads(core));
    }

    /**
     * The same, where the caller schedules the jobs and the checks of rollouts. The lifecycle
     * closes both.
     */
    public void start(Listeners listeners, Scheduling scheduling) {
        ClientAddress clients = clients(listeners);
        // Removed after the jobs ended, so that no heartbeat brings it back.
        lifecycle.add("registration", () -> core.stores().replicas().remove(settings.replica()));
        HoldCapability hold =
                new HoldCapability(
                        core, settings.artifacts().dir(), lifecycle.add("jobs", scheduling.jobs()));
        if (!settings.install().isDevelopment()) {
            hold.logDetectionLimits();
        }
        JobRunner jobs = hold.jobs();
        SecretsCapability secrets = new SecretsCapability(core, lifecycle);
        AuthCapability auth = new AuthCapability(settings, core, lifecycle);
        lifecycle.add(
                "listeners",
                () ->
                        listeners.stop(
                                settings.timings()
                                        .shutdown()
                                        .requestLimit(lifecycle.closingFor())));
        ReadOnlyCapability readOnly = new ReadOnlyCapability(core, hold.monitor(), lifecycle);
        GitopsCapability gitops =
                new GitopsCapability(
                        settings, core, () -> hold.monitor().current().isPresent(), lifecycle);
        LiveCapability live = new LiveCapability(core, lifecycle);
        AgentCertificates certificates =
                AgentCertificates.of(settings.agents(), clients, core.clock());
        OpampCapability opamp =
                new OpampCapability(
                        settings,
                        core,
                        auth.agents(),
                        certificates,
                        clients,
                        readOnly.readOnly(),
                        lifecycle);
        listeners.agents().ifPresent(own -> own.paceNewAgents(opamp.server().capacity()));
        if (settings.web().hosts().onMainListener()) {
            listeners.main().paceNewAgents(opamp.server().capacity());
        }
        ArtifactCapability artifacts = new ArtifactCapability(settings, core, lifecycle);
        RolloutCapability rollouts =
                new RolloutCapability(
                        settings.rollouts(),
                        core,
                        gitops,
                        opamp.redactor(),
                        readOnly.readOnly(),
                        new RolloutCapability.Launching(
                                artifacts.source(),
                                SiteRelays.of(settings.artifacts().relays(), core),
                                artifacts.componentLists(),
                                scheduling),
                        lifecycle);
        rollouts.hostPackages().register(ProgramSource.supervisor(artifacts.source()));
        rollouts.hostPackages().register(ProgramSource.updater(artifacts.source()));
        NotificationsCapability notifications =
                new NotificationsCapability(
                        settings.notifications(), settings.web().publicUrl(), core, lifecycle);
        rollouts.onNotice(notifications::tellOfRollouts);
        rollouts.onPromotion(_ -> notifications.notifyOfPromotion());
        AgentsCapability agents =
                new AgentsCapability(core, rollouts, readOnly.readOnly(), opamp.redactor());
        FleetsCapability fleets = new FleetsCapability(core, agents, rollouts);
        DataFlowCapability dataFlow =
                new DataFlowCapability(core, opamp::authenticate, opamp.reportRedactor());
        TemporaryChangesCapability temporaryChanges =
                new TemporaryChangesCapability(
                        core,
                        readOnly.readOnly(),
                        opamp.reportRedactor(),
                        settings.rollouts().timezone());
        HostSecretsCapability hostSecrets = new HostSecretsCapability(settings.hostSecrets(), core);
        rollouts.hostPackages().register(hostSecrets.source());
        ReleasesCapability releases =
                new ReleasesCapability(
                        settings.releases(),
                        artifacts.releaseIndexes(),
                        core,
                        rollouts.fleetsBehind(),
                        notifications::tellOfReleases,
                        lifecycle);
        InstallCapability install =
                new InstallCapability(
                        settings,
                        core,
                        new InstallCapability.Others(
                                auth.agents(),
                                certificates,
                                artifacts.source(),
                                artifacts.grants(),
                                artifacts.trustedRoot(),
                                artifacts.distributions(),
                                releases::listProblem),
                        lifecycle);
        ReplicasCapability replicas =
                new ReplicasCapability(settings, core, opamp.server(), lifecycle);
        HostConnectionCapability connections =
                new HostConnectionCapability(
                        settings, core, readOnly.readOnly()::isOn, listeners::certificateChain);
        rollouts.hostPackages().register(connections.hostPackage());
        DrainCapability drain = new DrainCapability(settings, core, opamp.server());
        List<Capability> capabilities =
                List.of(
                        secrets,
                        auth,
                        agents,
                        fleets,
                        dataFlow,
                        temporaryChanges,
                        live,
                        gitops,
                        new PreviewCapability(
                                settings.rollouts(),
                                core,
                                opamp.redactor(),
                                artifacts.componentLists(),
                                rollouts),
                        new CatalogueCapability(settings.web(), core, opamp.redactor()),
                        new PipelinesCapability(core, opamp.redactor()),
                        opamp,
                        rollouts,
                        artifacts,
                        install,
                        connections,
                        new HostPackageRoutes(
                                core,
                                rollouts.hostPackages(),
                                List.of(connections.hostPackage(), hostSecrets.downloads())),
                        readOnly,
                        releases,
                        notifications,
                        new AuditCapability(core, settings.signingKey()),
                        new EvidenceCapability(core, settings.signingKey()),
                        new RetentionCapability(settings, core),
                        new AgentCleanupCapability(core),
                        hostSecrets,
                        new EnrollmentCapability(core),
                        new RefusalCapability(
                                core,
                                auth.agents().recorder(),
                                readOnly.readOnly()::isOn,
                                settings.auth().developmentUsers().isEmpty(),
                                lifecycle),
                        replicas,
                        drain,
                        new RebalanceCapability(settings, core, opamp.server()),
                        new SystemCapability(
                                settings,
                                core,
                                readOnly::current,
                                listeners::certificateExpiry,
                                new SystemCapability.Sources(
                                        agents,
                                        fleets,
                                        dataFlow,
                                        rollouts,
                                        gitops,
                                        releases,
                                        notifications)));
        new Endpoints(settings, core, clients, hold.monitor())
                .mount(
                        listeners,
                        auth.filter(),
                        capabilities,
                        new Endpoints.ForAgents(
                                opamp.server().handler(),
                                new KeepAliveDrain(
                                        dataFlow.endpoint(),
                                        opamp.server()::drainedPercent,
                                        clients),
                                temporaryChanges.endpoint(),
                                opamp::authenticate,
                                opamp.server()::isDraining));
        replicas.register();
        hold.start(
                new HoldCapability.Effects(
                        opamp.server()::disconnectAll,
                        () -> {
                            afterRestore.run();
                            auth.reloadCredentials();
                            readOnly.readOnly().refresh();
                        },
                        notifications::notifyOfRestore));
        capabilities.forEach(capability -> capability.start(jobs));
        // Added last, so it stops first: rollouts, downloads and pages work throughout the drain.
        lifecycle.add("agents", drain::drain);
        listeners.start();
        LOG.log(
                Level.INFO,
                "replica {0} is listening at {1}",
                settings.replica(),
                settings.web().publicUrl());
    }

    private ClientAddress clients(Listeners listeners) {
        ClientAddress main = new ClientAddress(settings.web().trustedProxies());
        return listeners
                .agents()
                .map(own -> main.withListener(own, settings.web().hosts().trustedProxies()))
                .orElse(main);
    }
}
