package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.platform.cluster.AvailabilityMonitor;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An outage of the server before each step of a rollout leaves its result as it is without one. */
final class ServerOutageTest {
    private static final int HOSTS = 3;
    private static final int SEEDS = Integer.getInteger("outage.seeds", 2);
    private static final Duration STEP = ReportingFleet.STEP;
    private static final List<Duration> LENGTHS =
            Stream.of(10, 40, 180, 1200, 4000).map(Duration::ofSeconds).toList();
    private static final String POLICY =
            """
            waves: [{name: canary, count: 1}, {name: half, percent: 50}, {name: all, percent: 100}]
            healthWait: 1m
            applyTimeout: 30s
            offlineGracePeriod: 1m
            """;

    enum Change {
        GOOD,
        GOOD_WITHOUT_ANALYSIS,
        REJECTED_EXPORTS,
        STALLED_QUEUE,
        LOWER_VOLUME,
        NO_REPORTS,
        UNHEALTHY_WITHOUT_ANALYSIS
    }

    private record Result(RolloutStatus status, List<String> started, List<String> unproven) {}

    @ParameterizedTest
    @EnumSource
    void theResultIsThatOfAnUninterruptedRollout(Change change) {
        Run plain = new Run(change);
        int steps = plain.finish();
        boolean isGood = change == Change.GOOD || change == Change.GOOD_WITHOUT_ANALYSIS;
        assertThat(plain.result().status())
                .isEqualTo(isGood ? RolloutStatus.COMPLETED : RolloutStatus.PAUSED);
        assertThat(plain.result().started()).hasSize(isGood ? HOSTS : 1);

        for (int seed = 0; seed < steps * SEEDS; seed++) {
            Run run = new Run(change);
            IntStream.range(0, seed % steps).forEach(_ -> run.step());
            run.interrupt(new SplittableRandom(seed));
            int _ = run.finish();
            assertThat(run.result())
                    .as("seed %d, step %d", seed, seed % steps)
                    .isEqualTo(plain.result());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaveStartsNoFurtherHostWhileAFindingDependsOnAwaitedAgents(boolean deviates) {
        var lab =
                new AnalysisLab(
                        10,
                        "waves: [{name: all, percent: 100}]\nmaxConcurrent: 1\nhealthWait: 1m",
                        Rates.HEALTHY);
        lab.commit("next");
        lab.engine().surroundings =
                lab.engine()
                        .surroundings
                        .with(ServerAvailability.uninterrupted(Duration.ofHours(1)));
        for (int step = 0; step < 200 && lab.started().size() < 8; step++) {
            lab.step(STEP);
        }
        List<Integer> away =
                IntStream.rangeClosed(1, 10)
                        .filter(host -> lab.engine().status(host - 1) == TargetStatus.SUCCEEDED)
                        .boxed()
                        .toList();
        assertThat(away).hasSize(7);
        for (int host : away) {
            lab.cutOff(host);
            lab.engine()
                    .agent(
                            AnalysisLab.id(host),
                            agent ->
                                    agent.offline(
                                            DisconnectCause.REPLICA_STOPPED, lab.engine().now));
        }
        lab.rates =
                running -> deviates && running.equals("next") ? Rates.sending(5) : Rates.HEALTHY;

        lab.runFor(Duration.ofMinutes(8));
        assertThat(lab.engine().status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(lab.started()).hasSize(deviates ? 8 : 10);

        away.forEach(lab::reconnect);
        assertThat(lab.runUntilStopped().state().status())
                .isEqualTo(deviates ? RolloutStatus.PAUSED : RolloutStatus.COMPLETED);
    }

    @Test
    void anAnalyzedCanaryPassesOnlyAfterAHeartbeatOfItsReplica() {
        var lab = new AnalysisLab(HOSTS, POLICY, Rates.HEALTHY);
        lab.commit("next");
        Runnable heartbeat =
                () ->
                        IntStream.range(0, HOSTS)
                                .forEach(host ->
                                        lab.engine()
                                                .agent(
                                                        host,
                                                        agent ->
                                                                agent.onFollower(
                                                                        lab.engine().now)));
        heartbeat.run();
        lab.runFor(Duration.ofMinutes(5));
        assertThat(lab.started()).hasSize(1);

        for (int step = 0; step < 200 && lab.engine().status() == RolloutStatus.RUNNING; step++) {
            heartbeat.run();
            lab.step(STEP);
        }
        assertThat(lab.engine().status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void onlyARevertProceedsWhileAReplicaIsSilent() {
        PolicySnapshot policy = Policies.plain(RolloutKind.CONFIG).policy();
        RolloutLab change = RolloutLab.config(policy, 1);
        RolloutLab revert = RolloutLab.revert(policy, 1);
        for (RolloutLab lab : List.of(change, revert)) {
            lab.surroundings =
                    lab.surroundings.with(
                            new ServerAvailability(
                                    RolloutLab.GRACE, lab.now, Instant.EPOCH, lab.now));
            lab.tick().allApply().after(policy.timing().healthWait());
        }
        assertThat(change.target(0).state().startedAt()).isEmpty();
        assertThat(revert.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void aRevertCompletesAfterAnOutageLongerThanItsApplyTimeout() {
        PolicySnapshot policy = Policies.plain(RolloutKind.CONFIG).policy();
        RolloutLab lab = RolloutLab.revert(policy, 1).tick();
        lab.agent(0, agent -> agent.offline(DisconnectCause.REPLICA_STOPPED, lab.now));
        lab.now = lab.now.plus(Duration.ofHours(2));
        lab.surroundings =
                lab.surroundings.with(
                        new ServerAvailability(
                                RolloutLab.GRACE, lab.now, Instant.EPOCH, Instant.EPOCH));
        assertThat(lab.tick().status(0)).isEqualTo(TargetStatus.IN_PROGRESS);

        lab.agent(0, agent -> agent.online(lab.now)).allApply().after(policy.timing().healthWait());
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    private static final class Run {
        private final Change change;
        private final AnalysisLab lab;
        private final Map<Integer, Instant> returns = new HashMap<>();
        private final Map<Integer, Instant> changedAt = new HashMap<>();

        Run(Change change) {
            this.change = change;
            boolean isAnalyzed =
                    change != Change.GOOD_WITHOUT_ANALYSIS
                            && change != Change.UNHEALTHY_WITHOUT_ANALYSIS;
            lab =
                    new AnalysisLab(
                            HOSTS,
                            POLICY
                                    + "dataFlow: {%s}"
                                            .formatted(
                                                    isAnalyzed
                                                            ? "onInconclusive: pause"
                                                            : "enabled: false"),
                            Rates.HEALTHY);
            Rates after =
                    switch (change) {
                        case GOOD, GOOD_WITHOUT_ANALYSIS, UNHEALTHY_WITHOUT_ANALYSIS ->
                                Rates.HEALTHY;
                        case REJECTED_EXPORTS -> Rates.UNAUTHORIZED;
                        case STALLED_QUEUE -> Rates.UNREACHABLE;
                        case LOWER_VOLUME -> Rates.sending(5);
                        case NO_REPORTS -> Rates.SILENT;
                    };
            lab.rates = running -> running.equals("next") ? after : Rates.HEALTHY;
            lab.commit("next");
        }

        private Instant now() {
            return lab.engine().now;
        }

        /** A killed replica leaves its agents online until the next one has found it lost. */
        void interrupt(SplittableRandom random) {
            boolean isKilled = random.nextBoolean();
            Instant stoppedAt = now();
            Duration length = LENGTHS.get(random.nextInt(LENGTHS.size()));
            for (int host = 1; host <= HOSTS; host++) {
                lab.cutOff(host);
                returns.put(host, stoppedAt.plus(length).plusSeconds(random.nextInt(110)));
            }
            if (!isKilled) {
                markOffline(DisconnectCause.REPLICA_STOPPED, stoppedAt);
            }
            lab.isServerUp = false;
            lab.step(length);
            lab.isServerUp = true;
            var monitor =
                    new AvailabilityMonitor(
                            "new", Duration.ofSeconds(140), () -> Instant.EPOCH, this::now);
            for (int poll = 0; isKilled && poll < 4; poll++) {
                poll(monitor, Map.of("old", stoppedAt));
                returns.forEach((host, at) -> {
                    if (!now().isBefore(at)) {
                        markOffline(host, DisconnectCause.REPLICA_LOST, stoppedAt);
                    }
                });
                step();
            }
            if (isKilled) {
                markOffline(DisconnectCause.REPLICA_LOST, stoppedAt);
            }
            poll(monitor, Map.of());
        }

        private void poll(AvailabilityMonitor monitor, Map<String, Instant> heartbeats) {
            var _ = monitor.poll(() -> heartbeats, _ -> true);
            lab.engine().surroundings = lab.engine().surroundings.with(monitor.current());
        }

        private void markOffline(DisconnectCause cause, Instant at) {
            returns.keySet().forEach(host -> markOffline(host, cause, at));
        }

        private void markOffline(int host, DisconnectCause cause, Instant at) {
            lab.engine().agent(AnalysisLab.id(host), agent -> agent.offline(cause, at));
        }

        void step() {
            for (int host = 1; host <= HOSTS; host++) {
                if (!now().isBefore(returns.getOrDefault(host, Instant.MAX))) {
                    returns.remove(host);
                    lab.reconnect(host);
                }
                if (change == Change.UNHEALTHY_WITHOUT_ANALYSIS && lab.runs(host).equals("next")) {
                    Instant failsAt = changedAt.computeIfAbsent(host, _ -> now()).plusSeconds(20);
                    if (!now().isBefore(failsAt) && !returns.containsKey(host)) {
                        lab.engine()
                                .agent(
                                        AnalysisLab.id(host),
                                        agent ->
                                                agent.unhealthy(
                                                        "out of memory", now().plusSeconds(1)));
                    }
                }
            }
            lab.step(STEP);
        }

        /** Returns the steps until the rollout first stops. */
        int finish() {
            int steps = 0;
            while (Set.of(RolloutStatus.PENDING, RolloutStatus.RUNNING)
                            .contains(lab.engine().status())
                    && steps < 200) {
                step();
                steps++;
            }
            return steps;
        }

        Result result() {
            RolloutStatus status = lab.engine().status();
            return new Result(
                    status,
                    lab.started(),
                    lab.rollout()
                            .analysis()
                            .filter(_ -> status == RolloutStatus.COMPLETED)
                            .map(Analysis::unproven)
                            .orElse(List.of()));
        }
    }
}
