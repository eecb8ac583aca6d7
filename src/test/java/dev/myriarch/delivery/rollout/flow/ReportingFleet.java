package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.pg.OutageDetectorPg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.pg.ReportWriterPg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A fleet on a real database whose collectors apply each offer, restart, and report their data flow
 * every 30 seconds. A change is the name of a backend, and the test says what rates follow from it.
 */
final class ReportingFleet implements AutoCloseable {
    static final String ON = "selfTelemetry: {enabled: true}";
    static final Duration INTERVAL = Duration.ofSeconds(30);
    static final Duration STEP = Duration.ofSeconds(10);

    final FleetInDatabase database = new FleetInDatabase("");

    /** Whether a leader decides, and whether reports arrive. */
    boolean isServerUp = true;

    Function<String, Rates> rates = _ -> Rates.HEALTHY;

    /** Rates of single hosts, by their number, whatever they run. */
    final Map<Integer, Rates> ownRates = new HashMap<>();

    /** Hosts that do not react to an offer. */
    final Set<Integer> stuck = new HashSet<>();

    /** Further fields of the blueprint in later commits. */
    String blueprint = "";

    /** Further settings of the exporter in later commits, each after a comma. */
    String exporter = "";

    String exporterName = "otlp_http/gateway";

    /** The fleet's name in later commits. */
    String name = "f";

    /** Edits the configuration of later commits. */
    UnaryOperator<String> edit = UnaryOperator.identity();

    /** Further objects in later commits. */
    UnaryOperator<TestRepository> objects = UnaryOperator.identity();

    private final Set<Integer> offline = new HashSet<>();
    private final AnalysisRounds watch = database.watch();
    private final OutageDetectorPg outages =
            new OutageDetectorPg(database.database(), UnaryOperator.identity());
    private final String policy;
    private final Map<Integer, Host> hosts = new TreeMap<>();
    private int revision;
    private List<String> plannedStatuses = List.of();
    private Optional<RolloutId> latest = Optional.empty();

    private record Host(
            ConfigHash running, String change, boolean reports, FakeCollector collector) {}

    /** The fleet has run the change {@code good} for a while. */
    ReportingFleet(int agents, String policy, String selfTelemetry, Rates rates) {
        this.policy = policy;
        this.rates = _ -> rates;
        commit("good", selfTelemetry);
        for (int number = 1; number <= agents; number++) {
            add(number, Map.of());
        }
        for (int report = 0; report < 3; report++) {
            step(INTERVAL);
        }
    }

    void add(int number, Map<String, String> attributes) {
        database.connect(number, attributes);
        apply(number);
    }

    /** The host neither reports nor applies an offer until it reconnects. */
    void disconnect(int number) {
        offline.add(number);
        database.disconnect(number);
    }

    /** Every host loses its connection with the replica, and stays away until it reconnects. */
    void stopServer(DisconnectCause cause) {
        isServerUp = false;
        offline.addAll(hosts.keySet());
        database.disconnectAll(cause);
    }

    void startServer() {
        isServerUp = true;
        database.restoreServer();
    }

    void reconnect(int number) {
        offline.remove(number);
        database.reconnect(number);
    }

    void commit(String change, String selfTelemetry) {
        database.activate("r" + ++revision, repository(change, selfTelemetry));
    }

    static String config(String change, String exporter) {
        return """
        receivers: {otlp: {protocols: {http: {}}}}
        exporters: {otlp_http/gateway: {endpoint: "https://%1$s.backend.test"%2$s}}
        service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http/gateway]}}}
        """
                .formatted(change, exporter);
    }

    TestRepository repository(String change, String selfTelemetry) {
        String config = config(change, exporter).replace("otlp_http/gateway", exporterName);
        return objects.apply(TestRepository.empty())
                .object("RolloutPolicy", "default", policy)
                .object("Blueprint", "b", blueprint + "config:\n" + edit.apply(config).indent(2))
                .object("Fleet", name, "selector: {}\nblueprint: b\n" + selfTelemetry);
    }

    /** Commits a change with these rates, and runs until the rollout stops. */
    Rollout rollOut(String change, Rates after) {
        Function<String, Rates> before = rates;
        rates = each -> each.equals(change) ? after : before.apply(each);
        commit(change, ON);
        return runUntilStopped();
    }

    Rollout runUntilStopped() {
        for (int step = 0; step < 200; step++) {
            step(STEP);
            if (rollout().state().status() != RolloutStatus.RUNNING) {
                return rollout();
            }
        }
        throw new AssertionError("it does not stop: " + rollout());
    }

    void step(Duration time) {
        database.clock().advance(time);
        Instant now = database.clock().instant();
        List<AgentReport> reports = new ArrayList<>();
        hosts.forEach((number, host) -> {
            Rates current = ownRates.getOrDefault(number, rates.apply(host.change()));
            boolean isDue = !host.collector().reportedAt().plus(INTERVAL).isAfter(now);
            if (isDue
                    && host.reports()
                    && isServerUp
                    && !offline.contains(number)
                    && !current.equals(Rates.SILENT)) {
                reports.add(
                        new AgentReport(
                                FleetInDatabase.id(number),
                                "token",
                                now,
                                host.collector().report(current, now)));
            }
        });
        new ReportWriterPg(database.database()).write(reports);
        if (isServerUp) {
            outages.check(now, database.availability());
            lead();
            Map<Integer, Host> before = new TreeMap<>(hosts);
            before.keySet().forEach(this::apply);
            if (!hosts.equals(before)) {
                react();
            }
        }
    }

    /** Lets the leader decide, without a round of the analysis. */
    void plan() {
        plannedStatuses = statuses();
        database.run();
        database.rollouts().live().forEach(live -> latest = Optional.of(live.id()));
    }

    /** Every round is run by another replica, and its result is delivered twice. */
    private void lead() {
        plan();
        List<Effect.AskCheck> due = new ArrayList<>(database.takeRounds());
        due.addAll(watch.watches());
        for (Effect.AskCheck round : due) {
            RolloutRunner replica = database.replica();
            boolean isLive =
                    database.rollouts()
                            .find(round.rollout())
                            .orElseThrow()
                            .state()
                            .status()
                            .isLive();
            run(
                            isLive
                                    ? FleetInDatabase.analysis(
                                            database.database(),
                                            database.clock(),
                                            database.snapshot()::current,
                                            database::availability)
                                    : watch,
                            round)
                    .ifPresent(result -> {
                        replica.answered(round.rollout(), result);
                        replica.answered(round.rollout(), result);
                    });
        }
        if (!due.isEmpty()) {
            react();
        }
    }

    /** The planner has run in this step, and runs again only if a rollout has another status. */
    private void react() {
        database.tick();
        if (!statuses().equals(plannedStatuses)) {
            plannedStatuses = statuses();
            database.run();
        }
    }

    private List<String> statuses() {
        return database.database()
                .list(
                        "SELECT status FROM rollouts ORDER BY id",
                        Jdbc.Binder.NONE,
                        row -> row.text("status"));
    }

    static Optional<EngineEvent.Analyzed> run(AnalysisRounds rounds, Effect.AskCheck round) {
        try {
            return rounds.run(round);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private void apply(int number) {
        ConfigHash desired = database.assignment(number).desired().orElseThrow();
        Host host = hosts.get(number);
        if (host == null
                || (!host.running().equals(desired)
                        && !stuck.contains(number)
                        && !offline.contains(number))) {
            String text =
                    new String(
                            new RenderedConfigStorePg(database.database())
                                    .find(desired)
                                    .orElseThrow(),
                            StandardCharsets.UTF_8);
            String change = text.replaceFirst("(?s).*?https://(\\w+)\\.backend.*", "$1");
            hosts.put(
                    number,
                    new Host(
                            desired,
                            change,
                            text.contains("periodic"),
                            new FakeCollector(database.clock().instant())));
            database.applied(number);
        }
    }

    /** The collector sends its final report, in which its queue has dropped these items. */
    void stop(int number, double dropped) {
        database.clock().advance(Duration.ofSeconds(1));
        Instant now = database.clock().instant();
        FakeCollector collector = Objects.requireNonNull(hosts.get(number)).collector();
        new ReportWriterPg(database.database())
                .write(
                        List.of(
                                new AgentReport(
                                        FleetInDatabase.id(number),
                                        "token",
                                        now,
                                        collector.lastReport(dropped, now))));
    }

    /** Another process runs the same configuration, with the rates of {@code change}. */
    void restart(int number, String change) {
        Instant now = database.clock().instant();
        hosts.computeIfPresent(
                number,
                (_, host) ->
                        new Host(host.running(), change, host.reports(), new FakeCollector(now)));
        database.health(
                number, Value.ofTexts(Map.of("status", "StatusOK", "startTime", now.toString())));
    }

    Rollout rollout() {
        return database.rollouts().find(latest.orElseThrow()).orElseThrow();
    }

    /** Status and reason of each target that was started, by wave. */
    List<String> started() {
        return started(database.rollouts().targets(rollout().id()));
    }

    static List<String> started(List<RolloutTarget> targets) {
        return targets.stream()
                .filter(target -> target.state().startedAt().isPresent())
                .map(target ->
                        (target.state().status().text() + " " + target.state().reason()).strip())
                .toList();
    }

    /** What the open targets wait for. */
    List<String> waits() {
        RolloutView view =
                new RolloutViewsPg(database.database())
                        .shown(rollout().id(), RolloutView.Surroundings.calm(Duration.ZERO))
                        .orElseThrow();
        return RolloutWaiting.of(view, database.clock().instant()).targets().values().stream()
                .map(Waiting::text)
                .toList();
    }

    /** The change that a host runs. */
    String runs(int number) {
        return Objects.requireNonNull(hosts.get(number)).change();
    }

    void runFor(Duration time) {
        for (long step = 0; step < time.dividedBy(STEP); step++) {
            step(STEP);
        }
    }

    void act(OperatorAction action) {
        act(action, "");
    }

    void act(OperatorAction action, String finding) {
        database.replica()
                .act(
                        rollout().id(),
                        new EngineEvent.Requested(
                                action, new Person("user:1", Optional.empty()), "", finding),
                        ActionPrecondition.NONE);
    }

    void overrideBacklog(String reason) {
        database.replica()
                .act(
                        rollout().id(),
                        new EngineEvent.Requested(
                                OperatorAction.OVERRIDE_BACKLOG,
                                new Person("user:1", Optional.empty()),
                                reason,
                                ""),
                        ActionPrecondition.NONE);
    }

    @Override
    public void close() {
        database.close();
    }
}
