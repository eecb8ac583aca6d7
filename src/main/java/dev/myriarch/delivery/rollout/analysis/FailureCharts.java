package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Continues the chart of a failed agent, which no round judges any more. The chart ends when the
 * collector process that failed ends, as at a rollback, or after an hour. Confined to one round.
 */
record FailureCharts(
        RoundInput round, AnalysisSource source, DistinctChanges changes, ControlGroup control) {

    List<CheckFinding> continued(List<CheckFinding> findings, List<AnalyzedTarget> targets) {
        return findings.stream()
                .map(finding ->
                        failedTarget(finding, targets)
                                .flatMap(target -> continued(finding, target))
                                .orElse(finding))
                .toList();
    }

    /** The one whose figures the finding has. */
    private Optional<AnalyzedTarget> failedTarget(
            CheckFinding finding, List<AnalyzedTarget> targets) {
        return finding.extent().affected().stream()
                .findFirst()
                .filter(_ -> finding.severity() == CheckFinding.Severity.FAIL)
                .flatMap(agent ->
                        targets.stream().filter(each -> each.agent().equals(agent)).findAny())
                .filter(each -> each.status() == TargetStatus.FAILED);
    }

    private Optional<CheckFinding> continued(CheckFinding finding, AnalyzedTarget target) {
        Instant failedAt = target.state().finishedAt().orElse(Instant.EPOCH);
        Optional<SeriesKey> metric = metric(finding, target);
        if (metric.isEmpty() || round.now().isAfter(failedAt.plus(Analysis.WATCH))) {
            return Optional.empty();
        }
        AgentSeries reports =
                AgentSeries.ofLastProcess(
                        source.flows(List.of(target.agent())).get(target.agent()));
        if (reports.isEmpty() || reports.samples().getLast().processStart().isAfter(failedAt)) {
            return Optional.empty();
        }
        Measurement stored = finding.measurement().orElseThrow();
        List<Measurement.Point> latest =
                Findings.chart(reports.series(metric.get()).points(), metric.get(), control, round);
        // The history merges older reports, so the stored points show the failure in more detail.
        return Optional.of(
                finding.withSeries(
                        Stream.concat(
                                        stored.series().stream()
                                                .filter(each -> !each.at().isAfter(failedAt)),
                                        latest.stream().filter(each -> each.at().isAfter(failedAt)))
                                .toList()));
    }

    /** Empty for a finding about the process, which has ended or no longer reports. */
    private Optional<SeriesKey> metric(CheckFinding finding, AnalyzedTarget target) {
        Optional<ComponentSignal> key =
                finding.subject()
                        .component()
                        .flatMap(component ->
                                finding.subject()
                                        .signal()
                                        .map(signal -> new ComponentSignal(component, signal)));
        Optional<SeriesKey.Field> field =
                finding.measurement()
                        .map(each ->
                                switch (each.unit()) {
                                    case PERCENT -> SeriesKey.Field.LOSS;
                                    case QUEUE_SIZE -> SeriesKey.Field.QUEUE;
                                    case ITEMS_PER_SECOND -> SeriesKey.Field.ITEMS;
                                    case BYTES -> SeriesKey.Field.MEMORY;
                                    case CORES -> SeriesKey.Field.CPU;
                                    case BYTES_PER_SECOND -> SeriesKey.Field.BYTES;
                                });
        return key.map(changes.of(target.configs()).scope()::keys)
                .flatMap(keys -> field.map(each -> SeriesKey.of(each, keys)));
    }
}
