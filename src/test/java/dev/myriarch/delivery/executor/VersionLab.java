package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.preview.Previewer;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.VersionRef;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.controller.Canaries;
import dev.myriarch.delivery.rollout.controller.EffectDispatcher;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.controller.VersionPlans;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.pg.DecisionStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.plan.SkippedBridgeRecorder;
import dev.myriarch.delivery.version.DistributionHistory;
import dev.myriarch.delivery.version.SelectionKeeper;
import dev.myriarch.delivery.version.VersionTargets;
import dev.myriarch.delivery.version.pg.MemberVersionsPg;
import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.PackageOffers;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.distribution.artifact.Relays;
import dev.myriarch.distribution.artifact.pg.ArtifactStorePg;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.distribution.artifact.pg.RelayStorePg;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentService;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.assignment.VersionFit;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.gitops.model.AffectedAgents;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.audit.pg.DistinctAuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.ReusedDatabase;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * A fleet {@code f} on a real database with everything that changes its versions; the collectors
 * report what the test says.
 */
public final class VersionLab implements AutoCloseable {
    public static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    /** For a call of an executor that names no time. */
    static final Duration USUAL = Duration.ofSeconds(3);

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final ReusedDatabase test = ReusedDatabase.acquire();
    private final SettableClock clock = new SettableClock(NOW);
    private final DirectBus bus = new DirectBus();
    private final AgentStorePg agents = new AgentStorePg(test.database());
    private final GitopsStorePg gitops = new GitopsStorePg(test.database());
    private final ActiveSnapshot snapshot = new ActiveSnapshot(gitops, "https://myriarch.test");
    private final VersionSelectionStorePg selections = new VersionSelectionStorePg(test.database());
    private final VersionTargets targets = new VersionTargets(selections);
    private final AssignmentService assignment =
            new AssignmentService(
                    snapshot,
                    new AssignmentService.Stores(
                            agents,
                            new AssignmentStorePg(test.database()),
                            new RenderedConfigStorePg(test.database()),
                            TestRevisions.cache(test.database(), clock)),
                    targets::version,
                    bus,
                    clock,
                    (_, _) -> {});
    private final AtomicLong term = new AtomicLong(1);
    private final AtomicBoolean isReadOnly = new AtomicBoolean();
    private final AtomicInteger fits = new AtomicInteger();
    private final Queue<Effect.AskCheck> rounds = new ConcurrentLinkedQueue<>();
    private final HostPackages hostPackages =
            new HostPackages(agents, new PackageOfferStorePg(test.database()));
    private final Leader leader;

    /** What one replica has while it leads. */
    public record Leader(RolloutRunner runner, VersionPlans plans, ExecutorCalls calls) {}

    /** Calls the executors, and leaves the rounds of the data flow check to the test. */
    private record Dispatcher(ExecutorCalls calls, Queue<Effect.AskCheck> rounds)
            implements EffectDispatcher {
        @Override
        public void tell(Effect.Notify notice) {
            calls.tell(notice);
        }

        @Override
        public void start(Effect.StartUpdates updates) {
            calls.start(updates);
        }

        @Override
        public void cancel(Effect.CancelUpdates updates) {
            calls.cancel(updates);
        }

        @Override
        public boolean isBusy(RolloutId rollout) {
            return calls.isBusy(rollout);
        }

        @Override
        public void ask(Effect.AskCheck round) {
            rounds.add(round);
        }
    }

    /** With executors that call nobody. */
    public VersionLab() {
        this(
                call -> {
                    throw new AssertionError("nobody is to be called: " + call.uri());
                },
                List.of());
    }

    /**
     * @param hosts who may be called
     */
    public VersionLab(ExecutorHttp caller, List<String> hosts) {
        leader = lead(caller, hosts);
    }

    /** Another replica of the same cluster takes the lead. */
    public Leader lead(ExecutorHttp caller, List<String> hosts) {
        ExecutorSecrets secrets =
                new ExecutorSecrets(
                        new ExecutorSecrets.Rules(
                                "MYRIARCH_EXEC_", Optional.empty(), Map.of(), Map.of(), false),
                        _ -> Optional.of("a secret that has more than 32 bytes"));
        Launchers launchers =
                new Launchers(
                        snapshot,
                        _ -> caller,
                        new Launchers.Offers(
                                agents,
                                this::prepare,
                                packages(),
                                new Relays(
                                        new RelayStorePg(database()),
                                        new Relays.Rule(true, Set.of())),
                                hostPackages),
                        secrets,
                        new Launchers.Limits(hosts, USUAL, LIMIT, Duration.ofSeconds(5)),
                        new DistinctAuditLogPg(database()),
                        clock);
        RolloutRunner[] made = new RolloutRunner[1];
        ExecutorCalls calls =
                new ExecutorCalls(
                        launchers,
                        agents,
                        rollouts(),
                        new ExecutorCalls.Requester() {
                            @Override
                            public List<Effect.Update> due(
                                    RolloutId rollout, int wave, List<Effect.Update> updates) {
                                return made[0].due(rollout, wave, updates);
                            }

                            @Override
                            public void answered(
                                    RolloutId rollout, EngineEvent.ExecutorAnswered event) {
                                made[0].answered(rollout, event);
                            }

                            @Override
                            public void failed(
                                    RolloutId rollout, EngineEvent.ExecutorFailure event) {
                                made[0].answered(rollout, event);
                            }
                        },
                        _ -> {},
                        clock);
        RolloutRunner runner =
                new RolloutRunner(
                        snapshot,
                        new RolloutRunner.Stores(
                                new RolloutViewsPg(database()),
                                new DecisionStorePg(
                                        database(),
                                        AuditLogPg::new,
                                        transaction -> new KeyValueStorePg(transaction, clock)),
                                rollouts(),
                                (_, _, _) -> RolloutAuthors.UNKNOWN,
                                new StoppedChanges(
                                        new AgentStorePg(database()),
                                        TestRevisions.cache(database(), clock)),
                                new MaskingComparer(new RenderedConfigStorePg(database())),
                                new HeldChanges(
                                        new AgentStorePg(database()),
                                        TestRevisions.cache(database(), clock),
                                        new RenderedConfigStorePg(database())),
                                new MovedAgents(
                                        new AgentStorePg(database()),
                                        TestRevisions.cache(database(), clock),
                                        new RenderedConfigStorePg(database())),
                                TestRevisions.cache(database(), clock),
                                (_, _, _) -> List.of(),
                                new Canaries(
                                        new RolloutViewsPg(database()),
                                        new FlowStorePg(database()),
                                        new RenderedConfigStorePg(database())::find),
                                (_, _) -> false,
                                FleetInDatabase.rollbacks(database(), snapshot, clock)),
                        bus,
                        clock,
                        this::surroundings,
                        "UTC",
                        () -> UuidV7.create(clock.instant()),
                        new Dispatcher(calls, rounds));
        made[0] = runner;
        VersionPlans plans =
                new VersionPlans(
                        snapshot,
                        new VersionPlans.Choices(
                                new SelectionKeeper(snapshot, targets, transactions(), bus, clock),
                                targets,
                                this::fit),
                        new VersionPlans.Stores(
                                new RolloutViewsPg(database()),
                                rollouts(),
                                new MemberVersionsPg(database()),
                                new DistributionHistory(new KeyValueStorePg(database(), clock))),
                        runner.planning(),
                        new SkippedBridgeRecorder(
                                database()
                                        .transactions(transaction ->
                                                new SkippedBridgeRecorder.Stores(
                                                        new AgentStorePg(transaction),
                                                        new AuditLogPg(transaction)))),
                        clock,
                        term::get);
        return new Leader(runner, plans, calls);
    }

    private ConfigGate.Fit fit(
            Snapshot current, Fleet fleet, List<AgentId> members, String version) {
        fits.incrementAndGet();
        VersionFit.Fit found =
                new VersionFit(agents)
                        .check(
                                new FleetSource(current, fleet),
                                members,
                                VersionRef.parse(version).version(),
                                Optional.empty());
        return new ConfigGate.Fit(found.issues(), found.oneWay(), found.unchecked());
    }

    /** How often the configurations of a fleet were held against a version. */
    public int fits() {
        return fits.get();
    }

    private RolloutView.Surroundings surroundings() {
        return new RolloutView.Surroundings(
                Duration.ofMinutes(2), true, isReadOnly.get(), false, false);
    }

    /** An administrator stops every change. */
    public void stopChanges() {
        isReadOnly.set(true);
    }

    /** Choices and their audit entries. */
    public Transactions<SelectionKeeper.Stores> transactions() {
        return database()
                .transactions(transaction ->
                        new SelectionKeeper.Stores(
                                new VersionSelectionStorePg(transaction),
                                new AuditLogPg(transaction)));
    }

    @Override
    public void close() {
        leader.calls().close();
        test.close();
    }

    public Database database() {
        return test.database();
    }

    public SettableClock clock() {
        return clock;
    }

    public DirectBus bus() {
        return bus;
    }

    public ActiveSnapshot snapshot() {
        return snapshot;
    }

    /** What the test has put there. */
    private Preparation prepare(Artifact.Key key) {
        return artifacts()
                .find(key)
                .filter(artifact -> artifact.state() instanceof Artifact.State.Ready)
                .<Preparation>map(Preparation.Ready::new)
                .orElseGet(Preparation.Pending::new);
    }

    Previewer previewer() {
        return FleetInDatabase.previewerOn(test);
    }

    public ArtifactStorePg artifacts() {
        return new ArtifactStorePg(database());
    }

    public PackageOffers packages() {
        return new PackageOffers(new PackageOfferStorePg(database()), bus);
    }

    public HostPackages hostPackages() {
        return hostPackages;
    }

    public AgentStorePg agents() {
        return agents;
    }

    public VersionSelectionStorePg selections() {
        return selections;
    }

    public RolloutStorePg rollouts() {
        return new RolloutStorePg(database());
    }

    /** The next round of the data flow check that the engine has requested. */
    public Optional<Effect.AskCheck> takeRound() {
        return Optional.ofNullable(rounds.poll());
    }

    public Leader leader() {
        return leader;
    }

    /** The next plan is made in another term. */
    public void beginTerm() {
        term.incrementAndGet();
    }

    /**
     * Applies a revision.
     *
     * @param version target in Git, may be empty
     * @param update {@code spec.update} of the fleet
     * @param policy spec of the policy {@code default}
     * @param executor spec of the executor {@code e}; empty for none
     */
    public void apply(
            String revision, String version, String update, String policy, String executor) {
        apply(revision, version, update, policy, executor, TestRepository.MINIMAL_CONFIG);
    }

    /**
     * The same with another configuration.
     *
     * @param config of the blueprint
     */
    public void apply(
            String revision,
            String version,
            String update,
            String policy,
            String executor,
            String config) {
        TestRepository repository =
                TestRepository.empty()
                        .object("RolloutPolicy", "default", policy)
                        .blueprint("b", config)
                        .object(
                                "Fleet",
                                "f",
                                """
                                selector: {}
                                blueprint: b
                                collector: {version: '%s'}
                                update: %s
                                """
                                        .formatted(version, update));
        apply(
                revision,
                executor.isEmpty() ? repository : repository.object("Executor", "e", executor));
    }

    /** Applies any revision. */
    public void apply(String revision, TestRepository repository) {
        gitops.apply(repository.snapshot(revision), repository.files(), List.of(), NOW);
        assertThat(snapshot.reload()).isPresent();
        assignment.reassignAffected(new AffectedAgents.All());
    }

    public static AgentId id(int number) {
        return new AgentId(new UUID(0x0190_0000_0000_7000L, 0x8000_0000_0000_0000L | number));
    }

    /** A healthy collector, or one that comes back with another version. */
    public void report(int number, String version) {
        report(number, AgentKind.COLLECTOR, version);
    }

    public void report(int number, AgentKind kind, String version) {
        Description description =
                new Description(
                        Map.of("host.name", "host-" + number, "service.version", version),
                        Map.of("os.type", "linux", "host.arch", "amd64"),
                        Map.of(),
                        Map.of(),
                        0);
        AgentReports.describe(agents, id(number), kind, description, "token", clock.instant());
        AgentReports.online(
                agents, id(number), "replica", "websocket", "127.0.0.1", clock.instant());
        assignment.assign(agents.find(id(number)).orElseThrow());
        health(number, true, "StatusOK");
    }

    public void health(int number, boolean healthy, String status) {
        AgentReports.health(
                agents,
                id(number),
                healthy,
                Value.ofTexts(Map.of("status", status)),
                clock.instant());
    }

    public void run() {
        leader.plans().plan();
        leader.runner().tick();
    }

    /** The rollout that is under way. */
    public Rollout rollout() {
        List<Rollout> live = rollouts().live();
        assertThat(live).hasSize(1);
        return live.getFirst();
    }

    /** What it waits for, as lists say it. */
    public Optional<Waiting> listedWaiting() {
        RolloutView view = new RolloutViewsPg(database()).listed(rollout(), surroundings());
        return RolloutWaiting.of(view, clock.instant()).rollout();
    }

    public List<RolloutTarget> targetsOf(Rollout rollout) {
        return rollouts().targets(rollout.id());
    }

    /** Lets the engine go on until the newest rollout is so. */
    public Rollout await(String what, Predicate<Rollout> expected) {
        return Await.present(
                what,
                LIMIT,
                () -> {
                    leader.runner().tick();
                    return newest().filter(expected);
                });
    }

    /** Words about each target of the newest rollout, such as {@code host-1 in_progress}. */
    public List<String> states() {
        List<String> states = new ArrayList<>();
        newest().ifPresent(rollout ->
                targetsOf(rollout)
                        .forEach(each ->
                                states.add(each.hostName() + " " + each.state().status().text())));
        return states;
    }

    public Optional<Rollout> newest() {
        return rollouts()
                .list(
                        new RolloutStore.RolloutQuery(
                                List.of(), List.of(), List.of(), Optional.empty(), 1, 0))
                .items()
                .stream()
                .findFirst();
    }

    /** Ticks until the targets are so. */
    public void awaitStates(String... expected) {
        Await.present(
                String.join(", ", expected),
                LIMIT,
                () -> {
                    leader.runner().tick();
                    return Optional.of(states()).filter(List.of(expected)::equals);
                });
    }

    public Rollout act(OperatorAction action) {
        return act(action, "because");
    }

    public Rollout act(OperatorAction action, String reason) {
        return act(newest().orElseThrow().id(), action, reason);
    }

    Rollout act(RolloutId rollout, OperatorAction action, String reason) {
        return leader.runner()
                .act(
                        rollout,
                        new EngineEvent.Requested(
                                action, new Person("user:1", Optional.empty()), reason),
                        ActionPrecondition.NONE);
    }

    public List<String> audit() {
        return database()
                .list(
                        "SELECT action, result FROM audit_events WHERE action NOT LIKE 'gitops%'"
                                + " ORDER BY id",
                        Jdbc.Binder.NONE,
                        row ->
                                row.text("action")
                                        + (row.text("result").equals("success") ? "" : " refused"));
    }
}
