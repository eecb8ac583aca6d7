package dev.myriarch.app.module;

import dev.myriarch.app.observe.CountedDecisions;
import dev.myriarch.app.observe.RolloutGauges;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.executor.CheckCalls;
import dev.myriarch.delivery.executor.ExecutorCalls;
import dev.myriarch.delivery.executor.ExecutorSecrets;
import dev.myriarch.delivery.executor.ExternalEffectDispatcher;
import dev.myriarch.delivery.executor.Launchers;
import dev.myriarch.delivery.executor.PrometheusCalls;
import dev.myriarch.delivery.history.FleetObserver;
import dev.myriarch.delivery.history.api.HistoryHandlers;
import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.delivery.promotion.controller.PromotionForecast;
import dev.myriarch.delivery.promotion.controller.WithdrawnPromotions;
import dev.myriarch.delivery.promotion.upstream.AnalysisSoakWatches;
import dev.myriarch.delivery.recovery.api.CommitHandlers;
import dev.myriarch.delivery.rollout.AuthorAliases;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.api.CommitLookup;
import dev.myriarch.delivery.rollout.api.FleetsBehind;
import dev.myriarch.delivery.rollout.api.PolicyHandlers;
import dev.myriarch.delivery.rollout.api.RolloutChanges;
import dev.myriarch.delivery.rollout.api.RolloutHandlers;
import dev.myriarch.delivery.rollout.api.WindowHandlers;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.controller.Canaries;
import dev.myriarch.delivery.rollout.controller.DeclarationHistory;
import dev.myriarch.delivery.rollout.controller.RollbackGuard;
import dev.myriarch.delivery.rollout.controller.RollbackTargets;
import dev.myriarch.delivery.rollout.controller.RolloutExpectations;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.controller.RolloutScheduler;
import dev.myriarch.delivery.rollout.controller.StoppedAgents;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.EngineEvent.ExecutorAnswered;
import dev.myriarch.delivery.rollout.decision.EngineEvent.ExecutorFailure;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.pg.AnalysisSourcePg;
import dev.myriarch.delivery.rollout.pg.CheckFactsPg;
import dev.myriarch.delivery.rollout.pg.CommitAuthorsPg;
import dev.myriarch.delivery.rollout.pg.DecisionStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutCommitsPg;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.pg.SenderFailuresPg;
import dev.myriarch.delivery.rollout.senders.SenderFailures;
import dev.myriarch.distribution.artifact.PackageOffers;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.distribution.artifact.Relays;
import dev.myriarch.distribution.artifact.io.ComponentLists;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.KnownRejections;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.gitops.api.FleetHandlers;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.lib.base.Span;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.audit.pg.DistinctAuditLogPg;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.RolloutTargetDto;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.ReadOnlySwitch;
import dev.myriarch.platform.system.Replicas;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Brings changes to the agents wave by wave. The leader plans and decides: soon after an event, but
 * not more often than once a second, and now and then without one.
 */
public final class RolloutCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.rollout");
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration LONGEST_REST = Duration.ofSeconds(15);
    private static final Duration TARGETS = Duration.ofSeconds(10);
    private static final Duration EXECUTOR_JOBS = Duration.ofSeconds(10);
    private static final Duration WATCHES = Duration.ofSeconds(5);
    private static final Duration GAUGES = Duration.ofSeconds(30);

    private final AuthorAliases authors;
    private final Core core;
    private final Lifecycle lifecycle;
    private final ReadOnlySwitch readOnly;
    private final RolloutHandlers handlers;
    private final StoppedAgents stoppedAgents;
    private final CommitHandlers commits;
    private final PolicyHandlers policies;
    private final WindowHandlers windows;
    private final VersionWiring versions;
    private final HostPackages hostPackages;
    private final HostRolloutWiring hosts;
    private final RecoveryWiring recovery;
    private final MarkWiring marks;
    private final PromotionWiring promotions;
    private final HistoryWiring history;
    private final ExecutorCalls calls;
    private final CheckCalls checks;
    private final AnalysisRounds rounds;
    private final RolloutRunner runner;
    private final RolloutScheduler scheduler;
    private final RolloutGauges gauges;
    private volatile Runnable notices = () -> {};

    /** What updaters download, from where besides this server, and how work is scheduled. */
    public record Launching(
            Preparation.Source artifacts,
            Relays relays,
            ComponentLists components,
            Scheduling scheduling) {}

    public RolloutCapability(
            ServerSettings.Rollouts settings,
            Core core,
            GitopsCapability gitops,
            SecretRedactor redactor,
            ReadOnlySwitch readOnly,
            Launching launching,
            Lifecycle lifecycle) {
        this.readOnly = readOnly;
        this.authors = AuthorAliases.of(settings.authorAliases());
        this.core = core;
        this.lifecycle = lifecycle;
        RolloutViewsPg views =
                new RolloutViewsPg(core.database(), HostSecretsCapability.gate(core));
        RolloutStorePg rollouts = new RolloutStorePg(core.database());
        ExecutorSecrets secrets =
                new ExecutorSecrets(
                        settings.executors().secrets(),
                        name -> Optional.ofNullable(System.getenv(name)));
        this.hostPackages =
                new HostPackages(
                        core.stores().inventory().agents(),
                        new PackageOfferStorePg(core.database()));
        this.calls =
                lifecycle.add(
                        "calls of executors",
                        new ExecutorCalls(
                                launchers(
                                        settings.executors(),
                                        secrets,
                                        core,
                                        launching,
                                        hostPackages),
                                core.stores().inventory().agents(),
                                rollouts,
                                new Requester(),
                                this::tell,
                                core.clock()));
        Function<ConfigHash, Optional<byte[]>> rendered =
                core.stores().repository().rendered()::find;
        SenderFailures senders =
                new SenderFailuresPg(core.database(), core.repository().snapshot()::current);
        DeclarationHistory.Sources declarations = declarationSources(core);
        this.rounds =
                new AnalysisRounds(
                        rollouts,
                        rollout ->
                                new AnalysisSourcePg(
                                        core.database(),
                                        rollout,
                                        rendered,
                                        senders,
                                        new RolloutExpectations(
                                                declarations,
                                                core.repository().snapshot()::current,
                                                rollout)),
                        core.discardedReports()::last,
                        core.clock(),
                        core.availability()::current);
        this.checks =
                lifecycle.add(
                        "questions of checks",
                        new CheckCalls(
                                launching.scheduling().checks(),
                                new PrometheusCalls(
                                        options -> core.outbound().http(options)::send,
                                        secrets,
                                        settings.executors().limits()),
                                new CheckFactsPg(core.database()),
                                rollouts,
                                rendered,
                                rounds,
                                this::answered,
                                core.clock()));
        var masking = new MaskingComparer(core.stores().repository().rendered());
        this.runner =
                new RolloutRunner(
                        core.repository().snapshot(),
                        new RolloutRunner.Stores(
                                views,
                                new CountedDecisions(
                                        new DecisionStorePg(
                                                core.database(),
                                                AuditLogPg::new,
                                                database ->
                                                        new KeyValueStorePg(
                                                                database, core.clock())),
                                        core.metrics()),
                                rollouts,
                                new CommitAuthorsPg(core.database(), authors),
                                new StoppedChanges(
                                        core.stores().inventory().agents(),
                                        core.repository().revisions()),
                                masking,
                                new HeldChanges(
                                        core.stores().inventory().agents(),
                                        core.repository().revisions(),
                                        core.stores().repository().rendered()),
                                new MovedAgents(
                                        core.stores().inventory().agents(),
                                        core.repository().revisions(),
                                        core.stores().repository().rendered()),
                                core.repository().revisions(),
                                new KnownRejections(
                                                core.stores().inventory().agents(),
                                                core.stores().repository().rendered())
                                        ::of,
                                new Canaries(
                                        new RolloutViewsPg(core.database()),
                                        new FlowStorePg(core.database()),
                                        rendered),
                                new WithdrawnPromotions(PromotionWiring.store(core)),
                                rollbacks(core, masking)),
                        core.bus(),
                        core.clock(),
                        () -> around(true),
                        settings.timezone(),
                        () ->
                                UuidV7.create(
                                        core.clock().instant(),
                                        launching.scheduling().rolloutIds()),
                        new ExternalEffectDispatcher(calls, checks));
        CommitLookup lookup =
                new CommitLookup(
                        new RolloutCommitsPg(core.database()),
                        gitops::commits,
                        new CommitHistoryPg(core.database()),
                        core.repository().snapshot()::current,
                        core.repository().revisions());
        this.handlers =
                new RolloutHandlers(
                        rollouts,
                        views,
                        this::seen,
                        core.clock(),
                        new RolloutChanges(core.stores().repository().rendered(), redactor),
                        lookup,
                        runner::act,
                        HistoryWiring.adviser(core),
                        new PrincipalNamesPg(core.database())::find);
        // With a cache of its own: a request can see agents that the revision has not reached yet.
        this.stoppedAgents =
                new StoppedAgents(
                        core.repository().snapshot(),
                        rollouts,
                        new StoppedChanges(
                                core.stores().inventory().agents(), core.repository().revisions()));
        this.marks = MarkWiring.of(core, rounds::source, lookup);
        this.promotions = new PromotionWiring(core, new AnalysisSoakWatches(rounds));
        this.recovery =
                new RecoveryWiring(
                        core,
                        new RecoveryWiring.Mechanisms(
                                runner,
                                rollout -> views.listed(rollout, seen()),
                                promotions,
                                marks.handlers().acceptance()),
                        redactor,
                        readOnly,
                        lookup);
        this.history =
                new HistoryWiring(
                        core,
                        new FleetObserver(
                                new HistoryStorePg(core.database()),
                                rollouts,
                                views,
                                () -> around(true),
                                hostPackages,
                                runner.configPlans()::catchUpWaits,
                                runner.configPlans()::withholds,
                                recovery.obstacles()::of),
                        promotions,
                        handlers,
                        HistoryWiring.warnings(core, gitops, readOnly, rollouts));
        this.commits =
                new CommitHandlers(
                        lookup,
                        history.handlers().reader(),
                        promotions.store(),
                        rollouts,
                        handlers,
                        runner::act,
                        new AuditLogPg(core.database()),
                        core.clock());
        this.versions = new VersionWiring(core, launching.components(), runner, handlers::summary);
        this.hosts = new HostRolloutWiring(core, hostPackages, runner);
        this.gauges = new RolloutGauges(rollouts, core.leadership(), core.metrics());
        this.windows =
                new WindowHandlers(
                        core.repository().snapshot()::current,
                        settings.timezone(),
                        rollouts,
                        views,
                        core.clock());
        this.policies =
                new PolicyHandlers(core.repository().snapshot()::current, settings.timezone());
        this.scheduler =
                new RolloutScheduler(
                        core.clock(),
                        () -> core.tracer().run("rollouts.plan", this::plan),
                        settings.plan(),
                        this::tick,
                        settings.tick());
        readOnly.onRelease(scheduler::planSoon);
        // A version rollout is not created before its component list is known.
        launching.components().onLoaded(scheduler::planSoon);
    }

    /** The runner is made after those who ask. */
    private void answered(RolloutId rollout, EngineEvent.CheckEvent event) {
        runner.answered(rollout, event);
    }

    private void round() {
        if (runner.configPlans().catchUpWaits().takeDue(core.clock().instant())
                || promotions.reconciler().isDue()) {
            scheduler.planSoon();
        }
        try {
            scheduler.run();
        } finally {
            try {
                if (!readOnly.isOn()) {
                    hosts.planIfDue();
                }
            } finally {
                history.recordIfDue();
            }
        }
    }

    /** Takes the sources of host packages. */
    public HostPackages hostPackages() {
        return hostPackages;
    }

    private Optional<Instant> tick() {
        history.recordSoon();
        runner.tick();
        if (runner.takeEnded()) {
            scheduler.planSoon();
        }
        return runner.nextTick();
    }

    private static Launchers launchers(
            ServerSettings.Executors settings,
            ExecutorSecrets secrets,
            Core core,
            Launching launching,
            HostPackages hostPackages) {
        return new Launchers(
                core.repository().snapshot(),
                options -> core.outbound().http(options)::send,
                new Launchers.Offers(
                        core.stores().inventory().agents(),
                        launching.artifacts(),
                        new PackageOffers(new PackageOfferStorePg(core.database()), core.bus()),
                        launching.relays(),
                        hostPackages),
                secrets,
                settings.limits(),
                new DistinctAuditLogPg(core.database()),
                core.clock());
    }

    /** The runner, which is made after those who ask it. */
    private final class Requester implements ExecutorCalls.Requester {
        @Override
        public List<Effect.Update> due(RolloutId rollout, int wave, List<Effect.Update> updates) {
            return runner.due(rollout, wave, updates);
        }

        @Override
        public void answered(RolloutId rollout, ExecutorAnswered event) {
            runner.answered(rollout, event);
        }

        @Override
        public void failed(RolloutId rollout, ExecutorFailure event) {
            runner.answered(rollout, event);
        }
    }

    /**
     * While changes are stopped, rollouts of configurations are planned all the same, so that
     * people see what will follow: what they offer is held back. A plan of versions may call
     * executors. A fleet whose configurations cannot be planned must not hold up versions.
     *
     * <p>Until every agent was evaluated with the active revision there is no plan: it would know
     * only some of them, and those that come later join the last wave.
     */
    private void plan() {
        // Read first: the reconciler rejects a revision that was replaced before the check.
        Optional<Snapshot> active = core.repository().snapshot().current();
        if (active.isEmpty() || !core.repository().syncer().isFollowed()) {
            return;
        }
        try {
            Span.run("rollouts.plan.configurations", () -> planConfigurations(active.get()));
        } finally {
            if (!readOnly.isOn()) {
                Span.run("rollouts.plan.versions", versions::plan);
                core.repository()
                        .snapshot()
                        .current()
                        .filter(each -> each.revision().equals(active.get().revision()))
                        .ifPresent(hosts::afterVersionsPlanned);
            }
        }
    }

    private void planPinsAndRollouts(Snapshot promoted) {
        try {
            recovery.reconciler().reconcilePins(promoted);
        } finally {
            runner.configPlans().plan();
        }
    }

    private void planConfigurations(Snapshot active) {
        promotions
                .reconciler()
                .reconcile(
                        active,
                        each -> marks.reconciler().reconcile(each, recovery.reconciler()::record))
                .ifPresent(promoted -> {
                    history.planned(promoted);
                    // A failure of one step must not keep an undo or a fix from starting.
                    try {
                        runner.holds().reconcile(promoted);
                    } finally {
                        planPinsAndRollouts(promoted);
                    }
                });
    }

    /** As whoever looks at a rollout sees them; a replica that decides for all leads. */
    private RolloutView.Surroundings seen() {
        boolean hasLeader =
                core.leadership().isLeader()
                        || core.stores().replicas().alive().stream()
                                .anyMatch(Replicas.Replica::leader);
        return around(hasLeader);
    }

    private RolloutView.Surroundings around(boolean hasLeader) {
        ReadOnly state = readOnly.current();
        return new RolloutView.Surroundings(
                core.availability().current(),
                hasLeader,
                state.enabled(),
                state.since(),
                false,
                false,
                authors);
    }

    /** Every rollout that is under way. */
    List<RolloutSummaryDto> live(FleetScope scope) {
        return handlers.live(scope);
    }

    List<RolloutSummaryDto> regressed(FleetScope scope) {
        return handlers.regressed(scope);
    }

    Map<String, FleetPinDto> pins(Snapshot active, FleetScope scope) {
        return recovery.pins(active, scope);
    }

    Map<String, String> heldRevisions(FleetScope scope) {
        return core.repository()
                .snapshot()
                .current()
                .map(active ->
                        core.repository()
                                .revisions()
                                .before(active)
                                .readingOnce()
                                .heldRevisions(scope))
                .orElse(Map.of());
    }

    /** How changes come to a fleet. */
    FleetHandlers.Policies policies(Fleet fleet, FleetScope scope) {
        return new FleetHandlers.Policies(
                policies.ofFleet(fleet, RolloutKind.CONFIG, scope),
                policies.ofFleet(fleet, RolloutKind.VERSION, scope));
    }

    HistoryHandlers history() {
        return history.handlers();
    }

    StoppedAgents stoppedAgents() {
        return stoppedAgents;
    }

    /** An agent in the rollouts of its fleet that are under way. */
    List<RolloutTargetDto> targetsOf(Agent agent) {
        return agent.assignment()
                .fleet()
                .map(fleet -> handlers.liveTargets(fleet, agent.id()))
                .orElse(List.of());
    }

    /** Lets somebody else know that there is a notice to tell; called once, before the start. */
    public void onNotice(Runnable listener) {
        notices = listener;
    }

    Map<String, String> heldPromotions(FleetScope scope) {
        return promotions.held(scope);
    }

    PromotionForecast promotionForecast() {
        return promotions.reconciler().forecast(new CommitHistoryPg(core.database()));
    }

    /**
     * The listener runs on the leader, after the transition is stored; called once, before the
     * start.
     */
    public void onPromotion(Consumer<PromotionEvent> listener) {
        promotions.onEvent(listener);
    }

    private void tell(Effect.Notify notice) {
        LOG.log(
                Level.INFO,
                "{0}: {1}, rollout {2}",
                notice.type(),
                notice.text(),
                notice.rollout());
        notices.run();
    }

    /** Knows which fleets do not have a release. */
    public FleetsBehind fleetsBehind() {
        return versions.behind();
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> all = new EnumMap<>(handlers.handlers());
        all.putAll(commits.handlers());
        all.putAll(policies.handlers());
        all.putAll(windows.handlers());
        all.putAll(versions.handlers());
        all.putAll(recovery.handlers());
        all.putAll(marks.handlers().handlers());
        all.putAll(history.handlers().handlers());
        return all;
    }

    @Override
    public void start(JobRunner jobs) {
        // Also when the event that tells of a choice is lost.
        jobs.start(Job.everywhere("version-targets", TARGETS, core.versions().targets()::reload));
        jobs.start(Job.everywhere("pins", TARGETS, core.repository().revisions()::reloadPins));
        JobRunner.Started round =
                jobs.start(Job.onLeader("rollouts", PACE, this::round).restingUpTo(LONGEST_REST));
        // Somebody waits for the first offer.
        core.repository()
                .syncer()
                .onFollowed(() -> {
                    scheduler.planSoon();
                    round.runNow();
                });
        lifecycle.add("rollout events", core.bus().subscribe("rollouts", this::onEvent));
        jobs.start(Job.onLeader("executor-jobs", EXECUTOR_JOBS, calls::pollJobs));
        jobs.start(
                Job.onLeader(
                        "rollout-regressions",
                        WATCHES,
                        () -> rounds.watches().forEach(checks::ask)));
        jobs.start(Job.onLeader("rollout-gauges", GAUGES, gauges::refresh));
    }

    private void onEvent(BusEvent event) {
        switch (event) {
            case BusEvent.GitopsSynced _,
                    BusEvent.AssignmentChanged _,
                    BusEvent.AgentRemoved _,
                    BusEvent.FleetVersionChanged _,
                    BusEvent.BusReconnected _ -> {
                scheduler.planSoon();
            }
            case BusEvent.AgentStateChanged(var agents)
                    when runner.configPlans().catchUpWaits().awaitsAny(agents) ->
                    scheduler.planSoon();
            case BusEvent.AgentStateChanged _, BusEvent.RolloutChanged _ -> scheduler.decideSoon();
            case BusEvent.DesiredStateChanged _,
                    BusEvent.AgentCommanded _,
                    BusEvent.FleetHistoryChanged _,
                    BusEvent.AgentMoved _,
                    BusEvent.ReleaseChanged _,
                    BusEvent.ReleasesRequested _,
                    BusEvent.GitopsSyncRequested _,
                    BusEvent.GitopsPushed _,
                    BusEvent.AuditLogGrew _,
                    BusEvent.ReadOnlyChanged _,
                    BusEvent.CredentialsChanged _,
                    BusEvent.EnrollmentTokensChanged _ -> {
                // No rollout depends on them.
            }
        }
    }

    static DeclarationHistory.Sources declarationSources(Core core) {
        AgentStore agents = core.stores().inventory().agents();
        RevisionCache revisions = core.repository().revisions();
        return new DeclarationHistory.Sources(
                revisions,
                agents,
                new FleetRenderer(agents, revisions),
                new RolloutStorePg(core.database()),
                core.stores().repository().rendered());
    }

    private static RollbackGuard rollbacks(Core core, MaskingComparer masking) {
        RevisionCache revisions = core.repository().revisions();
        var agents = core.stores().inventory().agents();
        var rendered = core.stores().repository().rendered();
        return new RollbackGuard(
                core.repository().snapshot(),
                new RollbackTargets(
                        new FleetRenderer(agents, revisions),
                        revisions,
                        new RolloutStorePg(core.database()),
                        new HeldChanges(agents, revisions, rendered),
                        masking),
                new RolloutViewsPg(core.database()),
                config -> rendered.put(config, core.clock().instant()));
    }
}
