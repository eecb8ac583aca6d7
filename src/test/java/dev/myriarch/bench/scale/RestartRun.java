package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import dev.myriarch.bench.scale.ProductionRepository.Role;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Two replicas restart in turn and then at once, each time during rollouts, a bad change and a
 * soak.
 */
final class RestartRun {
    private static final int REPLICAS = 2;
    private static final int FLEET_SIZE = 25;
    private static final List<Role> FIRST_FLEETS =
            List.of(Role.STAGING, Role.PRODUCTION, Role.BAD_IN_TURN, Role.BAD_AT_ONCE);
    private static final List<String> PAGES =
            Stream.concat(
                            BrowserProbe.PAGES.stream(),
                            Stream.of("/api/v1/fleets", "/api/v1/rollouts?limit=50"))
                    .toList();

    private final ProductionCluster cluster;
    private final Fleets fleets;
    private final GoAgents agents;
    private final List<String> violations = new ArrayList<>();
    private long peakKilobytes;
    private Duration soaked = Duration.ZERO;

    private RestartRun(ProductionCluster cluster) {
        this.cluster = cluster;
        fleets = cluster.fleets();
        agents = cluster.agents();
    }

    /**
     * Returns the figures of the restarts in turn, of those at once, and of the whole run, whose
     * failures are wrong verdicts.
     */
    static List<Figures> measure(
            SingleReplica.Setup setup, int count, String name, ProductionCluster.Termination tls) {
        try (var cluster =
                new ProductionCluster(name, setup, fleets(setup, count), Optional.empty(), true)) {
            cluster.useRecommendedShutdownTimeout();
            cluster.begin(REPLICAS, tls);
            return new RestartRun(cluster).run(tls != ProductionCluster.Termination.REPLICA);
        }
    }

    /** Only the restart of both, under the same load. It does not wait for the verdicts. */
    static Figures measureAtOnce(ProductionCluster cluster) {
        cluster.begin(REPLICAS, ProductionCluster.Termination.REPLICA);
        RestartRun run = new RestartRun(cluster);
        Figures _ = run.prepare();
        return run.restartAtOnceDuringWaves(run.passCanaries());
    }

    static Fleets fleets(SingleReplica.Setup setup, int count) {
        if (ScaleMachine.here().replicas(count, 3, 1).size() > 1) {
            throw new ScaleMachine.TooSmallException(
                    "a process has too few open files or ports for %d connections"
                            .formatted(3 * count));
        }
        List<Role> roles = new ArrayList<>(FIRST_FLEETS);
        roles.addAll(
                Collections.nCopies(Math.max(2, count / FLEET_SIZE - roles.size()), Role.APPROVED));
        return new Fleets(roles, Math.max(2, count / roles.size()), setup.period().dividedBy(2));
    }

    private List<Figures> run(boolean behindNginx) {
        Footprint empty = Footprint.before(cluster);
        Figures whole = prepare();
        Cpu beforeCommit = cluster.cpu();
        long committed = System.nanoTime();
        List<UUID> waiting = passCanaries();
        checkSoak("before the restarts");

        startWaves(waiting.subList(0, waiting.size() / 2), Role.BAD_IN_TURN);
        Figures inTurn = measured(() -> restartInTurn(behindNginx));
        checkSoak("after the restarts in turn");
        Figures atOnce = restartAtOnceDuringWaves(waiting);
        checkSoak("after the restart of both");

        // A regression needs three reports. The verdicts name what is unfinished after the wait.
        cluster.rest(fleets.interval().multipliedBy(3));
        boolean _ =
                eventually(
                        "the rollouts have ended",
                        () ->
                                cluster.rollouts().areSettled(goodRollouts() + 2)
                                        && agents.histories().stream()
                                                .noneMatch(starts -> starts.endsWith("rejected")));
        whole.put(Figure.SECONDS, secondsSince(committed))
                .put(
                        Figure.USED_SERVER,
                        Figure.USED_DATABASE,
                        cluster.cpu().minus(beforeCommit).per(fleets.agents()));
        Duration afterRestarts = soaked;
        checkSoak("at the end");
        if (!eventually(
                "the soak advances",
                () -> cluster.rollouts().soaked().compareTo(afterRestarts) > 0)) {
            violations.add("the soak has not advanced since the restarts");
        }
        violations.addAll(
                ExpectedVerdicts.violations(
                        fleets, cluster.rollouts().outcomes(cluster.api()), agents.histories()));
        whole.note("at the end: " + cluster.distribution());
        empty.putGrowth(cluster, fleets.agents(), whole);
        whole.put(
                Figure.PEAK_RESIDENT,
                Math.max((double) peakKilobytes, whole.get(Figure.PEAK_RESIDENT)));
        return List.of(inTurn, atOnce, whole.failed(Figures.count(violations.stream())));
    }

    /**
     * Every agent gets a baseline of four reports, while staging gets the change that will soak.
     */
    private Figures prepare() {
        agents.startReports(fleets.interval(), fleets.agents());
        cluster.enroll();
        BrowserProbe.warmUp(cluster.entrance(), fleets.interval());
        cluster.awaitStored(fleets.agents());
        cluster.commit(Role.STAGING);
        cluster.rest(fleets.interval());
        return new Figures()
                .put(Figure.AGENTS, fleets.agents())
                .put(Figure.FLEETS, fleets.roles().size())
                .put(
                        Figure.REST_SERVER,
                        Figure.REST_DATABASE,
                        cluster.cores(fleets.interval().multipliedBy(2)).per(fleets.agents()));
    }

    /** Includes that of staging. */
    private int goodRollouts() {
        return Collections.frequency(fleets.roles(), Role.APPROVED) + 1;
    }

    /** Returns the rollouts whose second wave waits for approval. */
    private List<UUID> passCanaries() {
        cluster.commit(Role.APPROVED);
        cluster.await(
                "the canaries have passed", () -> cluster.rollouts().areSettled(goodRollouts()));
        return cluster.rollouts().waitingForApproval();
    }

    private Figures restartAtOnceDuringWaves(List<UUID> waiting) {
        String before = cluster.distribution();
        startWaves(waiting.subList(waiting.size() / 2, waiting.size()), Role.BAD_AT_ONCE);
        return measured(this::restartAtOnce)
                .note("before the waves of the restart of both: " + before)
                .note("after the restart of both: " + cluster.distribution());
    }

    /**
     * Returns when the bad change has reached its canary, and half of the waves' agents have their
     * offer.
     */
    private void startWaves(List<UUID> rollouts, Role bad) {
        GoAgents.Counts before = agents.counts();
        for (UUID rollout : rollouts) {
            cluster.post("/rollouts/%s/actions/approve".formatted(rollout), "{\"wave\": 1}");
        }
        cluster.commit(bad);
        cluster.awaitCount(agents, "rejected", before.of("rejected") + 1);
        cluster.awaitCount(
                agents, "starts", before.of("starts") + rollouts.size() * (fleets.size() - 1L) / 2);
        long underWay = cluster.rollouts().targetsUnderWay();
        if (underWay < Math.max(2, rollouts.size() * fleets.size() / 4)
                || agents.histories().stream()
                        .skip((long) fleets.roles().indexOf(bad) * fleets.size())
                        .limit(fleets.size())
                        .noneMatch(starts -> starts.endsWith("rejected"))) {
            throw new AssertionError(
                    "the bad change or the waves ended before the restart: %d agents are changing; rollouts %s"
                            .formatted(underWay, cluster.rollouts().byStatus()));
        }
    }

    /**
     * As the upgrade runbook says: the leader last, and the next when the agents are online again.
     */
    private Figures restartInTurn(boolean behindNginx) {
        Figures figures = new Figures();
        Replica leader = cluster.leader();
        // The chart's 10 seconds, at the default interval.
        Duration preStop = fleets.interval().dividedBy(3);
        long start = System.nanoTime();
        try (BrowserProbe probe = new BrowserProbe(cluster::entrance, PAGES, !behindNginx)) {
            for (Replica replica :
                    cluster.replicas().stream()
                            .sorted(Comparator.comparing(leader::equals))
                            .toList()) {
                figures.note("before %s stops: %s".formatted(replica.id(), cluster.distribution()));
                cluster.start(stop(List.of(replica), preStop), () -> {});
                awaitOnline(Instant.EPOCH);
            }
            figures.note("after the restarts in turn: " + cluster.distribution());
            // The last replica's first pages count too.
            cluster.rest(preStop);
            List<BrowserProbe.Request> pages = probe.finish();
            cluster.diagnostics().keep("pages.log", pages.stream().map(Object::toString).toList());
            return BrowserProbe.put(pages, figures.put(Figure.SECONDS, secondsSince(start)));
        }
    }

    private Figures restartAtOnce() {
        Figures figures = new Figures();
        long start = System.nanoTime();
        List<Integer> ports = stop(cluster.replicas(), Duration.ZERO);
        Instant stopped = Instant.now();
        cluster.start(
                ports,
                () ->
                        figures.put(Figure.OUTAGE_SECONDS, secondsSince(start))
                                .put(
                                        Figure.BACKOFF_SECONDS,
                                        agents.counts().of("backoffMillis") / 1e3));
        awaitOnline(stopped);
        return figures.put(
                Figure.SECONDS, secondsSince(start) - figures.get(Figure.OUTAGE_SECONDS));
    }

    private List<Integer> stop(List<Replica> replicas, Duration preStop) {
        peakKilobytes = Math.max(peakKilobytes, Footprint.peak(cluster));
        return cluster.stop(replicas, preStop);
    }

    private void awaitOnline(Instant since) {
        cluster.await(
                "all agents are online",
                () ->
                        agents.counts().of("connected") == fleets.agents()
                                && cluster.database().onlineSince(since) == fleets.agents());
        cluster.say("all agents are online");
    }

    private Figures measured(Supplier<Figures> restart) {
        long underWay = cluster.rollouts().targetsUnderWay();
        Cpu cpu = cluster.cpu();
        double proxy = cluster.proxyCpuSeconds();
        GoAgents.Counts before = agents.resetFewestConnected();
        Figures figures = restart.get();
        cluster.say(Json.write(figures.json()));
        GoAgents.Counts after = agents.counts();
        Map.of(
                        Figure.HANDSHAKES,
                        "handshakes",
                        Figure.REFUSALS,
                        "refused",
                        Figure.UNANSWERED,
                        "unanswered",
                        Figure.LOST_CONNECTIONS,
                        "lost",
                        Figure.FULL_STATES,
                        "fullStates",
                        Figure.REPORTS,
                        "reportsAccepted")
                .forEach(
                        (figure, count) -> figures.put(figure, after.of(count) - before.of(count)));
        return figures.put(Figure.AGENTS, fleets.agents())
                .put(Figure.TARGETS, underWay)
                .put(Figure.FEWEST_CONNECTED, after.of("fewestConnected"))
                .put(Figure.FAILED_REPORTS, after.allFailedReports() - before.allFailedReports())
                .put(
                        Figure.USED_SERVER,
                        Figure.USED_DATABASE,
                        cluster.cpu().minus(cpu).per(fleets.agents()))
                .put(Figure.PROXY_SECONDS, cluster.proxyCpuSeconds() - proxy)
                .put(Figure.CLIENT_SECONDS, after.cpuSeconds() - before.cpuSeconds());
    }

    /** An outage may pause the soak, but must not hold it or start it again. */
    private void checkSoak(String when) {
        if (!eventually(
                "the change soaks",
                () ->
                        ApiClient.at(promotion(), "waiting.0.waits.0.reason")
                                .equals(Optional.of(Value.of("soaking"))))) {
            violations.add(
                    "the change does not soak %s: %s".formatted(when, Json.write(promotion())));
        }
        Duration now = cluster.rollouts().soaked();
        cluster.say("soaked for %d s %s".formatted(now.toSeconds(), when));
        if (now.compareTo(soaked) < 0) {
            violations.add(
                    "the soak fell from %d s to %d s %s"
                            .formatted(soaked.toSeconds(), now.toSeconds(), when));
        }
        soaked = now;
    }

    /** The error instead, if an overloaded replica does not respond. */
    private Value promotion() {
        String fleet = fleets.name(fleets.roles().indexOf(Role.PRODUCTION));
        try {
            return cluster.api().get("/fleets/%s/promotion".formatted(fleet));
        } catch (AssertionError failed) {
            return Value.of(failed.toString());
        }
    }

    private boolean eventually(String what, BooleanSupplier condition) {
        Instant end = Instant.now().plus(fleets.interval().multipliedBy(8)).plusSeconds(60);
        cluster.await(what, () -> condition.getAsBoolean() || Instant.now().isAfter(end));
        return !Instant.now().isAfter(end);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
