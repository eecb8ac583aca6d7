package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.Previewer;
import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.controller.PromotionReconciler;
import dev.myriarch.delivery.promotion.controller.WithdrawnPromotions;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import dev.myriarch.delivery.promotion.pg.PromotionStorePg;
import dev.myriarch.delivery.promotion.upstream.AnalysisSoakWatches;
import dev.myriarch.delivery.promotion.upstream.UpstreamObserver;
import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.RevisionReconciler;
import dev.myriarch.delivery.recovery.pg.RevertStorePg;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.controller.Canaries;
import dev.myriarch.delivery.rollout.controller.DeclarationHistory;
import dev.myriarch.delivery.rollout.controller.EffectDispatcher;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.delivery.rollout.controller.RollbackGuard;
import dev.myriarch.delivery.rollout.controller.RollbackTargets;
import dev.myriarch.delivery.rollout.controller.RolloutExpectations;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.controller.StoppedAgents;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.marks.FailedChecks;
import dev.myriarch.delivery.rollout.marks.FailureAcceptance;
import dev.myriarch.delivery.rollout.marks.MarkReconciler;
import dev.myriarch.delivery.rollout.pg.AnalysisSourcePg;
import dev.myriarch.delivery.rollout.pg.CommitAuthorsPg;
import dev.myriarch.delivery.rollout.pg.DecisionStorePg;
import dev.myriarch.delivery.rollout.pg.MarkStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.pg.SenderFailuresPg;
import dev.myriarch.delivery.version.VersionTargets;
import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.StoppedRollout;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentDryRun;
import dev.myriarch.fleet.assignment.AssignmentService;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.KnownRejections;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.RevisionChoice;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.gitops.model.AffectedAgents;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.ReusedDatabase;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A fleet with one policy on a real database; its agents report what the test says. */
public final class FleetInDatabase implements AutoCloseable {
    public static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    private final String policy;
    private final ReusedDatabase test;
    private final SettableClock clock = new SettableClock(NOW);
    private final DirectBus bus = new DirectBus();
    private final AgentStorePg agents;
    private final GitopsStorePg gitops;
    private final ActiveSnapshot snapshot;
    private final VersionTargets targets;
    private final RevisionCache revisions;
    private final AssignmentService assignment;
    private Optional<String> author = Optional.empty();
    private final List<String> notices = new ArrayList<>();
    private Consumer<RuntimeException> promotionFailures =
            e -> {
                throw e;
            };
    private final List<Effect.Update> updates = new ArrayList<>();
    private Consumer<Effect.AskCheck> checks = _ -> {};
    private final List<Effect.AskCheck> rounds = new ArrayList<>();
    private final RolloutRunner runner;
    private final AnalysisRounds watch;
    private Instant restoredAt = Instant.EPOCH;

    /**
     * @param policy spec of the policy {@code default}; empty for a repository without one
     */
    public FleetInDatabase(String policy) {
        this(policy, ReusedDatabase.acquire());
    }

    private FleetInDatabase(String policy, ReusedDatabase test) {
        this.policy = policy;
        this.test = test;
        agents = new AgentStorePg(test.database());
        gitops = new GitopsStorePg(test.database());
        snapshot = new ActiveSnapshot(gitops, "https://myriarch.test");
        targets = new VersionTargets(new VersionSelectionStorePg(test.database()));
        revisions = TestRevisions.cache(test.database(), clock);
        assignment = newAssignment();
        runner = replica();
        watch = analysis(test.database(), clock, snapshot::current, this::availability);
        var _ = revisions.follow(bus);
    }

    @Override
    public void close() {
        test.close();
    }

    /** On a database that no test has used, for tests of query plans and for benchmarks. */
    public static FleetInDatabase onNewDatabase(String policy) {
        return new FleetInDatabase(policy, ReusedDatabase.acquireNew());
    }

    private AssignmentService newAssignment() {
        return new AssignmentService(
                snapshot,
                new AssignmentService.Stores(
                        agents,
                        new AssignmentStorePg(test.database()),
                        new RenderedConfigStorePg(test.database()),
                        revisions),
                targets::version,
                bus,
                clock,
                (_, _) -> {});
    }

    /** A new process evaluates every agent, as the leader does after an upgrade. */
    public void evaluateAfterUpgrade() {
        newAssignment().reassignAffected(new AffectedAgents.All());
    }

    public static RollbackGuard rollbacks(
            Database database, ActiveSnapshot snapshot, InstantSource clock) {
        var agents = new AgentStorePg(database);
        var rendered = new RenderedConfigStorePg(database);
        RevisionCache revisions = TestRevisions.cache(database, clock);
        return new RollbackGuard(
                snapshot,
                new RollbackTargets(
                        new FleetRenderer(agents, revisions),
                        revisions,
                        new RolloutStorePg(database),
                        new HeldChanges(agents, revisions, rendered),
                        new MaskingComparer(rendered)),
                new RolloutViewsPg(database),
                config -> rendered.put(config, clock.instant()));
    }

    /** Another replica of the same cluster. */
    public RolloutRunner replica() {
        return replica(database());
    }

    /** The same with a database of its own choice in between. */
    public RolloutRunner replica(Database database) {
        RevisionCache cache =
                database.equals(database()) ? revisions : TestRevisions.cache(database, clock);
        return new RolloutRunner(
                snapshot,
                new RolloutRunner.Stores(
                        new RolloutViewsPg(database),
                        new DecisionStorePg(
                                database,
                                AuditLogPg::new,
                                transaction -> new KeyValueStorePg(transaction, clock)),
                        new RolloutStorePg(database),
                        new CommitAuthorsPg(database, AuthorAliases.NONE),
                        new StoppedChanges(agents, revisions),
                        new MaskingComparer(new RenderedConfigStorePg(database)),
                        new HeldChanges(
                                new AgentStorePg(database),
                                cache,
                                new RenderedConfigStorePg(database)),
                        new MovedAgents(agents, revisions, new RenderedConfigStorePg(database)),
                        cache,
                        new KnownRejections(agents, new RenderedConfigStorePg(database))::of,
                        new Canaries(
                                new RolloutViewsPg(database),
                                new FlowStorePg(database),
                                new RenderedConfigStorePg(database)::find),
                        new WithdrawnPromotions(promotionStore()),
                        rollbacks(database, snapshot, clock)),
                bus,
                clock,
                () -> RolloutView.Surroundings.calm(Duration.ZERO).with(availability()),
                "UTC",
                () -> UuidV7.create(clock.instant()),
                new Calls());
    }

    private final class Calls implements EffectDispatcher {
        /** A test that plays the executor calls {@link RolloutRunner#due} when it chooses. */
        @Override
        public void start(Effect.StartUpdates start) {
            updates.addAll(start.updates());
        }

        @Override
        public void tell(Effect.Notify notice) {
            notices.add(notice.type());
        }

        @Override
        public void ask(Effect.AskCheck question) {
            if (question.check().equals(Analysis.NAME)) {
                rounds.add(question);
            } else {
                checks.accept(question);
            }
        }
    }

    /** The analysis of a replica that has just become the leader; no fleet declares senders. */
    public static AnalysisRounds analysis(Database database, InstantSource clock) {
        return analysis(database, clock, Optional::empty);
    }

    public static AnalysisRounds analysis(
            Database database, InstantSource clock, Supplier<Optional<Snapshot>> snapshot) {
        return analysis(
                database, clock, snapshot, () -> ServerAvailability.uninterrupted(Duration.ZERO));
    }

    public static AnalysisRounds analysis(
            Database database,
            InstantSource clock,
            Supplier<Optional<Snapshot>> snapshot,
            Supplier<ServerAvailability> availability) {
        return new AnalysisRounds(
                new RolloutStorePg(database),
                rollout ->
                        new AnalysisSourcePg(
                                database,
                                rollout,
                                new RenderedConfigStorePg(database)::find,
                                new SenderFailuresPg(database, snapshot),
                                new RolloutExpectations(
                                        declarationSources(database, clock), snapshot, rollout)),
                () -> Instant.EPOCH,
                clock,
                availability);
    }

    public static DeclarationHistory.Sources declarationSources(
            Database database, InstantSource clock) {
        var agents = new AgentStorePg(database);
        RevisionCache revisions = TestRevisions.cache(database, clock);
        return new DeclarationHistory.Sources(
                revisions,
                agents,
                new FleetRenderer(agents, revisions),
                new RolloutStorePg(database),
                new RenderedConfigStorePg(database));
    }

    /** The rounds of the data flow check that were requested since the last call. */
    public List<Effect.AskCheck> takeRounds() {
        List<Effect.AskCheck> taken = rounds.stream().distinct().toList();
        rounds.clear();
        return taken;
    }

    /** What executors were given since the last call. */
    public List<Effect.Update> takeUpdates() {
        List<Effect.Update> taken = List.copyOf(updates);
        updates.clear();
        return taken;
    }

    /** Who asks the checks of waves. */
    public void checks(Consumer<Effect.AskCheck> asker) {
        checks = asker;
    }

    /** From now on commits name this e-mail address. */
    public void author(Optional<String> email) {
        author = email;
    }

    /** That of another replica on a database that the caller closes. */
    public static Previewer previewerOn(ReusedDatabase shared) {
        FleetInDatabase replica = new FleetInDatabase("", shared);
        var _ = replica.snapshot.reload();
        return replica.previewer();
    }

    /** Says what a revision would do here. */
    public Previewer previewer() {
        AssignmentStorePg assignments = new AssignmentStorePg(database());
        return new Previewer(
                snapshot::current,
                new AssignmentDryRun(
                        agents,
                        assignments,
                        revisions,
                        new RenderedConfigStorePg(database()),
                        targets::version),
                promotions().forecast(new CommitHistoryPg(database())),
                new Previewer.Rollouts(
                        new RolloutViewsPg(database()),
                        rollouts(),
                        new RenderedConfigStorePg(database()),
                        new Canaries(
                                new RolloutViewsPg(database()),
                                new FlowStorePg(database()),
                                new RenderedConfigStorePg(database())::find),
                        () -> RolloutView.Surroundings.calm(Duration.ofMinutes(2)),
                        "UTC"),
                () -> UuidV7.create(clock.instant()),
                clock);
    }

    /** For reverts and restarts. */
    public FleetContext fleetContext() {
        return fleetContext(revisions);
    }

    public FleetContext fleetContext(RevisionCache cache) {
        return new FleetContext(
                cache,
                new FleetRenderer(agents, cache),
                new HeldChanges(agents, cache, new RenderedConfigStorePg(database())),
                new RevertStorePg(database()),
                rollouts(),
                new RequestedRollouts(runner.planning(), new RolloutViewsPg(database()), clock),
                bus,
                clock);
    }

    /** Types of what people were told. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    public Database database() {
        return test.database();
    }

    public DatabaseUrl url() {
        return test.url();
    }

    public SettableClock clock() {
        return clock;
    }

    public ActiveSnapshot snapshot() {
        return snapshot;
    }

    public RolloutStorePg rollouts() {
        return new RolloutStorePg(database());
    }

    /** The rollout that is under way. */
    public Rollout rollout() {
        assertThat(rollouts().live()).hasSize(1);
        return rollouts().live().getFirst();
    }

    /** A revision that does not rule yet. */
    public Snapshot candidate(String revision, String more) {
        return repository(TestRepository.MINIMAL_CONFIG + more).snapshot(revision);
    }

    private TestRepository repository(String config) {
        TestRepository policies =
                policy.isEmpty()
                        ? TestRepository.empty()
                        : TestRepository.empty().object("RolloutPolicy", "default", policy);
        return policies.blueprint("b", config).object("Fleet", "f", "selector: {}\nblueprint: b");
    }

    /** Applies a revision whose configurations end with {@code more}. */
    public void activate(String revision, String more) {
        activateConfig(revision, TestRepository.MINIMAL_CONFIG + more);
    }

    /** Applies a revision with this configuration. */
    public void activateConfig(String revision, String config) {
        activate(revision, repository(config));
    }

    /** Applies a revision with these objects. */
    public void activate(String revision, TestRepository repository) {
        Instant now = clock.instant();
        gitops.recordFound(new Commit(revision, "", author.orElse(""), "", now), now);
        assertThat(gitops.apply(repository.snapshot(revision), repository.files(), List.of(), now))
                .isNotNull();
        assertThat(snapshot.reload()).isPresent();
        assignment.reassignAffected(new AffectedAgents.All());
    }

    /** Everybody is connected and healthy, and lacks what Git has. */
    public static void letAllLack(Database database) {
        database.update(
                """
                UPDATE agents SET kind = 'collector', online = true, healthy = true, fleet_name = 'f',
                  desired_config_hash = repeat('a', 64), assigned_config_hash = repeat('c', 64),
                  failed_config_hash = NULL, assignment_error = '', connected_at = '2026-01-01',
                  remote_config_hash = repeat('a', 64)
                """,
                Jdbc.Binder.NONE);
    }

    /** So many of the agents that were offered that change say that they have it. */
    public static void letApply(Database database, int agents) {
        database.update(
                """
                UPDATE agents SET remote_config_hash = desired_config_hash,
                  remote_config_status = 'applied', remote_config_at = updated_at
                WHERE id IN (SELECT id FROM agents WHERE remote_config_hash <> desired_config_hash LIMIT ?)
                """,
                parameters -> parameters.integer(agents));
    }

    /** Planner and engine do all that is due. */
    public void run() {
        snapshot.current()
                .ifPresent(active -> {
                    var reconciler =
                            new RevisionReconciler(
                                    fleetContext(),
                                    new WithdrawnPromotions(promotionStore())::include,
                                    assignment::reassign);
                    Snapshot promoted =
                            promotions()
                                    .reconcile(
                                            active,
                                            each -> marks().reconcile(each, reconciler::record))
                                    .orElseThrow();
                    runner.holds().reconcile(promoted);
                    reconciler.reconcilePins(promoted);
                });
        runner.configPlans().plan();
        runner.tick();
    }

    /**
     * Calls {@link #run} after each second. Once a round has written nothing, the next one runs
     * only if a rollout is due, or in the last second.
     */
    public void runForSeconds(int seconds, Runnable afterRound) {
        long beforeLastRound = -1;
        for (int second = 0; second < seconds; second++) {
            clock.advance(Duration.ofSeconds(1));
            long transaction = nextTransactionId();
            if (transaction != beforeLastRound || isTickDue() || second == seconds - 1) {
                beforeLastRound = transaction;
                run();
                afterRound.run();
            }
        }
    }

    /** PostgreSQL gives a transaction an ID only when it writes or locks a row. */
    private long nextTransactionId() {
        return database()
                .one(
                        "SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint AS next",
                        Jdbc.Binder.NONE,
                        row -> row.bigint("next"))
                .orElseThrow();
    }

    private boolean isTickDue() {
        return runner.nextTick().filter(at -> !at.isAfter(clock.instant())).isPresent();
    }

    /** Of a replica that has just become the leader. */
    private MarkReconciler marks() {
        return new MarkReconciler(
                revisions,
                new FleetRenderer(agents, revisions),
                new FailedChecks(acceptance().store(), rollouts(), watch::source),
                (_, e) -> {
                    throw e;
                },
                clock);
    }

    public FailureAcceptance acceptance() {
        return new FailureAcceptance(
                revisions,
                new FleetRenderer(agents, revisions),
                new MarkStorePg(database(), AuditLogPg::new),
                bus,
                clock);
    }

    public FleetRevisions revisions(String fleet) {
        return revisions.store().read().of(fleet);
    }

    public boolean withholds(String fleet, String revision) {
        return runner.configPlans().withholds(fleet, revision);
    }

    /** The engine alone does what is due. */
    public void tick() {
        runner.tick();
    }

    /** Of a replica that has just become the leader. */
    private PromotionReconciler promotions() {
        return new PromotionReconciler(
                revisions,
                new FleetComparison(new FleetRenderer(agents, revisions)),
                UpstreamObserver.of(
                        promotionStore(),
                        rollouts(),
                        new RolloutViewsPg(database()),
                        new AnalysisSoakWatches(watch)),
                new HotfixCheck(revisions.store(), clock),
                new PromotionReconciler.Effects(
                        snapshot::reload,
                        assignment::reassign,
                        _ -> {},
                        event -> notices.add("promotion " + event.type()),
                        (fleet, e) -> promotionFailures.accept(e)),
                clock);
    }

    /** Without it, a failure in the promotion of a fleet is thrown. */
    public void promotionFailures(Consumer<RuntimeException> next) {
        promotionFailures = next;
    }

    public PromotionStore promotionStore() {
        return new PromotionStorePg(
                database(),
                AuditLogPg::new,
                transaction ->
                        new PendingPromotionEvents(new KeyValueStorePg(transaction, clock), clock));
    }

    /** The leader's analysis of completed rollouts. */
    public AnalysisRounds watch() {
        return watch;
    }

    public static AgentId id(int number) {
        return new AgentId(new UUID(0x0190_0000_0000_7000L, 0x8000_0000_0000_0000L | number));
    }

    /** An agent whose host is named after its number. */
    public void connect(int number, Map<String, String> attributes) {
        Description description =
                new Description(
                        Map.of("host.name", "host-" + number), attributes, Map.of(), Map.of(), 0);
        AgentReports.describe(
                agents, id(number), AgentKind.COLLECTOR, description, "token", clock.instant());
        AgentReports.online(agents, id(number), "replica", "websocket", "127.0.0.1", NOW);
        assignment.assign(agents.find(id(number)).orElseThrow());
        healthy(number);
    }

    /** Those of these agents that the API shows with a stopped rollout. */
    public Map<AgentId, StoppedRollout> withStoppedRollout(int... numbers) {
        return new StoppedAgents(snapshot, rollouts(), new StoppedChanges(agents, revisions))
                .among(
                        Arrays.stream(numbers)
                                .mapToObj(each -> agents.find(id(each)).orElseThrow())
                                .toList());
    }

    public RevisionChoice choice(int number) {
        return assignment.choice(agents.find(id(number)).orElseThrow()).orElseThrow();
    }

    public void disconnect(int number) {
        AgentReports.offline(agents, id(number), "replica", DisconnectCause.AGENT, clock.instant());
    }

    /** The connection breaks without a planned stop. */
    public void vanish(int number) {
        AgentReports.offline(
                agents, id(number), "replica", DisconnectCause.NETWORK, clock.instant());
    }

    public void disconnectAll(DisconnectCause cause) {
        var _ = agents.markReplicaOffline("replica", cause, clock.instant());
    }

    /** An interruption of the server ends now. */
    public void restoreServer() {
        restoredAt = clock.instant();
    }

    public ServerAvailability availability() {
        return new ServerAvailability(
                Duration.ofMinutes(2), restoredAt, Instant.EPOCH, Instant.EPOCH, "replica");
    }

    public void reconnect(int number) {
        AgentReports.online(
                agents, id(number), "replica", "websocket", "127.0.0.1", clock.instant());
    }

    private void healthy(int number) {
        health(number, Value.ofTexts(Map.of("status", "StatusOK")));
    }

    /** The agent is well as a whole, whatever its components say. */
    public void health(int number, Value tree) {
        AgentReports.health(agents, id(number), true, tree, clock.instant());
    }

    public Assignment assignment(int number) {
        return agents.find(id(number)).orElseThrow().assignment();
    }

    /** The agent runs what it was offered. */
    public void applied(int number) {
        report(number, RemoteConfigStatus.APPLIED, "");
        healthy(number);
    }

    /** The agent refuses what it was offered. */
    public void refused(int number, String error) {
        report(number, RemoteConfigStatus.FAILED, error);
        AgentReports.failed(agents, id(number), desired(number));
    }

    private void report(int number, RemoteConfigStatus status, String error) {
        AgentReports.remoteConfig(
                agents,
                id(number),
                new Reported.RemoteConfig(
                        Optional.of(desired(number)), status, error, clock.instant()));
    }

    private ConfigHash desired(int number) {
        return assignment(number).desired().orElseThrow();
    }
}
