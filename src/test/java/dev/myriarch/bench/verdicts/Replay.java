package dev.myriarch.bench.verdicts;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.Analyzer;
import dev.myriarch.delivery.rollout.analysis.RoundInput;
import dev.myriarch.delivery.rollout.analysis.scope.CanaryChoice;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.fleet.dataflow.otlp.ReportDecoder;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Feeds the reports of a recording to the server's intake and analysis, on a clock of its own. It
 * stands in for the rollout engine: a wave begins when the one before has passed, and the first
 * finding ends the replay. Used once.
 */
final class Replay {
    private static final Duration STEP = Duration.ofMillis(500);

    private final Case change;
    private final CaseRecording recording;
    private final DataFlowRules rules;
    private final SettableClock clock;
    private final ReplayedFleet fleet;
    private final ReportDecoder decoder;
    private final Queue<CaseRecording.Report> reports;
    private long released;
    private int wave = -1;
    private boolean isCompleted;

    /**
     * @param released hosts that the analysis has allowed to get the change
     * @param findings empty if nothing stopped the rollout, and no regression followed it
     */
    record Verdict(boolean isCompleted, int released, String findings) {}

    Replay(Case change, CaseRecording recording, DataFlowRules rules) {
        this.change = change;
        this.recording = recording;
        this.rules = rules;
        reports = new ArrayDeque<>(recording.reports());
        clock = new SettableClock(recording.reports().getFirst().at());
        fleet = new ReplayedFleet(recording.rollout(), clock);
        decoder = new ReportDecoder(clock);
    }

    Verdict run() throws InterruptedException {
        Instant end = CaseRun.time(recording.rollout(), "endedAt").orElseThrow();
        advanceTo(CaseRun.time(recording.rollout(), "createdAt").orElseThrow());
        if (losesTelemetry()) {
            return new Verdict(false, 1, "the wave after the canary needs an approval");
        }
        Analyzer analyzer = new Analyzer(fleet, change.has("package"));
        Analysis analysis = Analysis.begin(clock.instant(), List.of());
        while (clock.instant().isBefore(end) && analysis.findings().isEmpty()) {
            fleet.noteBaselines();
            followWaves(analysis);
            if (!clock.instant().isBefore(analysis.schedule().nextAt())) {
                analysis = round(analyzer, analysis);
            }
            advanceTo(clock.instant().plus(STEP));
        }
        return new Verdict(
                isCompleted,
                Math.toIntExact(released),
                analysis.findings().stream()
                        .map(each ->
                                each.subject().code().name().toLowerCase(Locale.ROOT)
                                        + " "
                                        + each.text())
                        .collect(Collectors.joining("; ")));
    }

    private void advanceTo(Instant time) throws InterruptedException {
        while (!reports.isEmpty() && reports.element().at().isBefore(time)) {
            CaseRecording.Report report = reports.remove();
            clock.advance(Duration.between(clock.instant(), report.at()));
            decoder.decode(report.body(), report.isLogs())
                    .forEach(each ->
                            fleet.agent(each.agent()).add(each, () -> fleet.feeds(each.agent())));
        }
        clock.advance(Duration.between(clock.instant(), time));
    }

    private boolean losesTelemetry() {
        SequencedMap<AgentId, Configs> configs = new LinkedHashMap<>();
        fleet.targets().forEach(each -> configs.put(each.agent(), each.configs()));
        return CanaryChoice.of(
                        configs,
                        fleet.flows(List.copyOf(configs.keySet())),
                        fleet::config,
                        change.has("package"))
                .losesTelemetry();
    }

    private void followWaves(Analysis analysis) {
        List<AnalyzedTarget> open =
                fleet.targets().stream()
                        .filter(each -> each.state().status() != TargetStatus.SUCCEEDED)
                        .toList();
        if (wave < 0 || analysis.progress().pending() == 0) {
            isCompleted = open.isEmpty();
            wave = Math.max(wave, open.stream().mapToInt(AnalyzedTarget::wave).min().orElse(wave));
        }
    }

    private Analysis round(Analyzer analyzer, Analysis previous) {
        RoundInput.Mode order =
                change.has("package") ? RoundInput.Mode.WAVES_ONLY : RoundInput.Mode.ONE_FIRST;
        RoundInput.Settings settings =
                new RoundInput.Settings(
                        rules,
                        Case.REPORT_INTERVAL,
                        change.bakeTime(),
                        isCompleted ? RoundInput.Mode.WATCH : order);
        RoundResult result =
                analyzer.run(
                        new RoundInput(
                                settings,
                                previous,
                                wave,
                                Instant.EPOCH,
                                clock.instant(),
                                ServerAvailability.uninterrupted(Duration.ZERO)));
        result.targets().forEach(fleet::apply);
        // A trial host that the recording does not start gives its permit to another one.
        released =
                Math.max(
                        released,
                        fleet.targets().stream()
                                .filter(each ->
                                        each.state().startedAt().isPresent()
                                                || result.analysis()
                                                        .release()
                                                        .allows(each.agent(), each.wave()))
                                .count());
        return result.analysis();
    }
}
