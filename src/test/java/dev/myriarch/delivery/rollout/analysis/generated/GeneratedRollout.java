package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.Analyzer;
import dev.myriarch.delivery.rollout.analysis.RoundInput;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs one scenario through the real {@link Analyzer}. It stands in for the engine: it starts the
 * targets that a round has released, and begins a wave when the one before is settled. One failed
 * target stops the rollout, as in the default policy. Not thread-safe.
 */
final class GeneratedRollout {
    /** Nobody answers a pause, and a rollout that has not completed by then counts as stuck. */
    private static final double MAX_SECONDS = 3 * 3_600;

    private final Scenario scenario;
    private final GeneratedFleet fleet;
    private final Function<RoundInput, RoundResult> analyzer;
    private final List<WaveTime> waves = new ArrayList<>();
    private Analysis analysis = Analysis.begin(Scenario.at(0), List.of());
    private DataFlowRules rules = DataFlowRules.DEFAULT;
    private double now;
    private int wave;
    private double waveStart;
    private double slowestRestart;
    private boolean isAfterCompletion;

    enum End {
        /** A finding paused the rollout, or failed a target. */
        STOPPED,
        /** The rollout completed, and a regression was reported. */
        REPORTED,
        COMPLETED,
        STUCK
    }

    /**
     * @param seconds until the end, with the time after completion
     * @param finding for a fault, one about that fault unless another stopped the rollout first
     * @param isAfterCompletion the fault began on no host before the rollout had completed
     */
    record Result(
            Scenario scenario,
            End end,
            Optional<CheckFinding> finding,
            double seconds,
            boolean isAfterCompletion,
            int wave,
            List<WaveTime> waves,
            List<String> unproven) {
        /** Whether the finding is about the planted fault. */
        boolean isFound() {
            return finding.filter(each -> isAboutFault(scenario.change(), each, seconds))
                    .isPresent();
        }

        /** Whether a part that the fault's items go through is named as unproven. */
        boolean namesFaultyPart() {
            return unproven.stream().anyMatch(scenario.change()::isOnPath);
        }
    }

    /**
     * @param extraIntervals how much longer it took than its restarts and bake times
     */
    record WaveTime(int wave, int agents, double extraIntervals) {}

    GeneratedRollout(Scenario scenario) {
        this(scenario, fleet -> new Analyzer(fleet, scenario.change().isVersion())::run);
    }

    GeneratedRollout(
            Scenario scenario,
            Function<GeneratedFleet, Function<RoundInput, RoundResult>> newAnalyzer) {
        this.scenario = scenario;
        fleet = new GeneratedFleet(scenario);
        analyzer = newAnalyzer.apply(fleet);
    }

    /** With {@code onUndeclaredEffect: pause}, and these declarations. */
    GeneratedRollout expecting(List<DeclaredEffect> effects) {
        rules = Policies.pausing(PolicySetting.ON_UNDECLARED_EFFECT);
        fleet.declare(Expectations.of(effects));
        return this;
    }

    /** With the rules of {@code myrctl init}, and the {@code Change} objects of this file. */
    GeneratedRollout underInitPolicy(String file) {
        rules = Scenario.Policy.INIT_FILE.gates().dataFlow();
        fleet.declare(GeneratedAuthor.expectations(file));
        return this;
    }

    GeneratedFleet fleet() {
        return fleet;
    }

    List<String> findings() {
        return analysis.findings().stream().map(CheckFinding::text).toList();
    }

    boolean hasFindingAboutItems() {
        return analysis.findings().stream()
                .map(each -> each.subject().code())
                .anyMatch(code ->
                        code == FindingCode.ITEMS_LOST
                                || ChangeKind.SOURCE_FALLS.isFoundBy(code)
                                || ChangeKind.SOURCE_MULTIPLIES.isFoundBy(code));
    }

    boolean hasDoubt() {
        return !analysis.doubts().isEmpty();
    }

    /** The hosts that the verdict names as far from the others. */
    List<Integer> namedHosts() {
        return IntStream.range(0, scenario.agents())
                .filter(host ->
                        analysis.notChecked().stream()
                                .anyMatch(each ->
                                        (each + ",")
                                                .contains(" on " + GeneratedHost.name(host) + ",")))
                .boxed()
                .toList();
    }

    /** The hosts that the present findings are about. */
    List<Integer> affectedHosts() {
        return analysis.findings().stream()
                .flatMap(each -> each.extent().affected().stream())
                .map(GeneratedHost::number)
                .toList();
    }

    boolean isInLastWave() {
        return fleet.targets().getLast().wave() == wave;
    }

    /**
     * If the findings end within the limit, the rollout goes on until it stops again or completes.
     */
    Optional<Result> awaitEndOfPause(Duration limit) {
        for (double end = now + limit.toSeconds(); now < end && now < MAX_SECONDS; ) {
            now = nextRound();
            round(RoundInput.Mode.ONE_FIRST);
            if (finding().isEmpty()
                    && fleet.targets().stream()
                            .noneMatch(each -> each.state().status() == TargetStatus.FAILED)) {
                return Optional.of(advance() ? result(End.COMPLETED) : run(Duration.ZERO));
            }
        }
        return Optional.empty();
    }

    private double nextRound() {
        return Duration.between(Scenario.at(0), analysis.schedule().nextAt()).toMillis() / 1000.0;
    }

    private static boolean isAboutFault(Change change, CheckFinding finding, double time) {
        return time >= change.delay() && change.kind().isFoundBy(finding.subject().code());
    }

    Result run(Duration watch) {
        for (boolean isOver = false; !isOver; isOver = advance()) {
            round(RoundInput.Mode.ONE_FIRST);
            if (finding().isPresent() || now > MAX_SECONDS) {
                return result(finding().isPresent() ? End.STOPPED : End.STUCK);
            }
        }
        isAfterCompletion = scenario.change().delay() >= now;
        for (double end = now + watch.toSeconds(); now < end; ) {
            now += Scenario.INTERVAL;
            round(RoundInput.Mode.WATCH);
            if (finding().isPresent()) {
                return result(End.REPORTED);
            }
        }
        return result(End.COMPLETED);
    }

    private void round(RoundInput.Mode mode) {
        fleet.setTime(now);
        RoundResult result = analyzer.apply(input(mode));
        analysis = result.analysis();
        result.targets().forEach(fleet::apply);
    }

    private RoundInput input(RoundInput.Mode mode) {
        RoundInput.Settings settings =
                new RoundInput.Settings(
                        rules,
                        Duration.ofSeconds(Scenario.INTERVAL),
                        Duration.ofSeconds(scenario.policy().bakeSeconds()),
                        mode);
        return new RoundInput(
                settings,
                analysis,
                wave,
                Instant.EPOCH,
                Scenario.at(now),
                ServerAvailability.uninterrupted(Duration.ZERO));
    }

    private Optional<CheckFinding> finding() {
        return analysis.findings().stream()
                .min(Comparator.comparing(each -> !isAboutFault(scenario.change(), each, now)));
    }

    /** Goes to the time of the next round; true if the rollout has completed. */
    private boolean advance() {
        List<AnalyzedTarget> targets = fleet.targets();
        List<AnalyzedTarget> own = targets.stream().filter(each -> each.wave() == wave).toList();
        if (own.stream().noneMatch(each -> each.state().status().isOpen())
                && analysis.progress().pending() == 0) {
            waves.add(
                    new WaveTime(
                            wave,
                            own.size(),
                            (now - waveStart - minimumSeconds(own.size())) / Scenario.INTERVAL));
            if (targets.getLast().wave() == wave) {
                return true;
            }
            wave++;
            waveStart = now;
            slowestRestart = 0;
            analysis = analysis.restarted(List.of(), Scenario.at(now));
            return false;
        }
        long running = own.stream().filter(each -> each.state().status().isRunning()).count();
        for (AnalyzedTarget each : own) {
            if (each.state().status() == TargetStatus.PENDING
                    && analysis.release().allows(each.agent(), wave)
                    && running++ < scenario.policy().maxConcurrent()) {
                slowestRestart = Math.max(slowestRestart, fleet.start(each.agent()));
            }
        }
        now = nextRound();
        return false;
    }

    /** The time of a wave whose agents all pass at the end of their bake time. */
    private double minimumSeconds(int agents) {
        return Math.ceilDiv(agents, scenario.policy().maxConcurrent())
                * (slowestRestart + scenario.policy().bakeSeconds());
    }

    private Result result(End end) {
        return new Result(
                scenario, end, finding(), now, isAfterCompletion, wave, waves, analysis.unproven());
    }
}
