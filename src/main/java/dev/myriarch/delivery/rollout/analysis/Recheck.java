package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.contents.ContentCoverage;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScopes;
import dev.myriarch.delivery.rollout.analysis.scope.CountedChange;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges an agent against the baseline of an earlier rollout, for one finding of that rollout. The
 * agent's present configuration says which components continue the series. No agent is unchanged by
 * then, so there is no control group. Thread-safe.
 *
 * @param source of the rollout with the finding
 * @param declaring of the rollout whose declarations count, because a fix can add or correct one
 */
public record Recheck(
        RoundInput round, AnalysisSource source, AnalysisSource declaring, CheckFinding finding) {
    /** Of several agents, the first of their results counts. */
    public enum Result {
        DEVIATES,
        RECOVERED,
        TOO_EARLY,
        NO_DATA,
        NO_BASELINE
    }

    /**
     * @param original the target whose baseline counts: the agent itself, or one that it replaces
     * @param since when the agent applied {@code config}
     */
    public Result of(AgentId agent, AgentId original, String config, Instant since) {
        Optional<AnalyzedTarget> then =
                source.underWayOr(List.of(original)).stream()
                        .filter(each -> each.agent().equals(original))
                        .findFirst();
        Optional<FlowBaseline> baseline =
                Optional.ofNullable(source.baselines(List.of(original)).get(original));
        boolean isAboutSenders = finding.otherFleet().isPresent();
        boolean isAboutGraph = finding.subject().code() == FindingCode.PIPELINE_CHANGED;
        if (then.isEmpty()
                || (baseline.isEmpty()
                        && !finding.subject().code().isLoss()
                        && !isAboutSenders
                        && !isAboutGraph)) {
            return Result.NO_BASELINE;
        }
        var configs = new Configs(then.get().configs().from(), config);
        AnalyzedTarget target = target(agent, configs, since);
        Observation seen =
                Observation.of(
                                target,
                                ChangeScopes.of(topology(configs.from()), topology(config), false),
                                baseline,
                                Optional.ofNullable(source.flows(List.of(agent)).get(agent)),
                                source.logs(List.of(agent), round.logsSince())
                                        .getOrDefault(agent, List.of()))
                        .expecting(
                                declaring
                                        .expectations(List.of(target))
                                        .getOrDefault(configs, Expectations.NONE));
        if (isAboutGraph) {
            // The component may have been renamed, so any change of the same kind continues it.
            return GraphRule.undeclared(seen).stream()
                            .anyMatch(each ->
                                    each.subject().detail().equals(finding.subject().detail()))
                    ? Result.DEVIATES
                    : Result.RECOVERED;
        }
        var control =
                new ControlGroup(
                        () -> new ControlGroup.Members(List.of(), List.of(), List.of()),
                        round.intervals(1));
        // An outage excuses a fault, and is no evidence that one has ended.
        Judgement judgement =
                new Judge(round, control, new OutageExcuses(Map::of)).judge(seen, _ -> false);
        if (judgement.isSilent()
                || (finding.subject().code() == FindingCode.CONTENTS_CHANGED
                        && ContentCoverage.gap(seen.before().samples(), seen.history())
                                .isPresent())) {
            return Result.NO_DATA;
        }
        if (isAboutSenders
                ? !new Recovery(round, source, List.of()).haveSendersRecovered(finding)
                : judgement.symptoms().stream().anyMatch(each -> continuesFinding(seen, each))) {
            return Result.DEVIATES;
        }
        if (!seen.covers(round.millis(Judge.EVIDENCE)) || !hasOutlastedFault(seen, then.get())) {
            return Result.TOO_EARLY;
        }
        return delivers(seen) && hasCounts(seen) ? Result.RECOVERED : Result.NO_DATA;
    }

    /** A counted loss names no signal, and the exports of another one say nothing about it. */
    private boolean hasCounts(Observation seen) {
        Optional<String> type = finding.subject().component().map(Topology::presentType);
        return finding.subject().code() != FindingCode.ITEMS_LOST
                || seen.scope().counted().stream()
                        .map(CountedChange::counter)
                        .filter(each -> type.equals(Optional.of(each.type())))
                        .allMatch(each -> seen.after().hasTraffic(Set.of(each.key())));
    }

    /** A restart empties memory and queues, and so hides a slow fault for a while. */
    private boolean hasOutlastedFault(Observation seen, AnalyzedTarget then) {
        Instant began = finding.extent().since();
        Instant changedAt = then.state().startedAt().filter(began::isAfter).orElse(began);
        Duration needed = Duration.between(changedAt, began).plus(round.intervals(Judge.EVIDENCE));
        return !round.now().isBefore(seen.after().samples().getLast().processStart().plus(needed));
    }

    /** The old and new names of the finding's receiver or exporter; empty for any other finding. */
    private Set<ComponentSignal> series(Observation seen) {
        return endpoints(seen)
                .map(ChangeScope.Endpoint::keys)
                .filter(keys ->
                        keys.stream()
                                .anyMatch(key ->
                                        finding.subject()
                                                .component()
                                                .equals(Optional.of(key.component()))))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    private Stream<ChangeScope.Endpoint> endpoints(Observation seen) {
        return seen.scope().endpoints().stream()
                .filter(each ->
                        finding.subject().signal().stream().allMatch(each.name().signal()::equals));
    }

    /** Without a known successor, as for a filter, any fault of the same signal continues it. */
    private boolean continuesFinding(Observation seen, Symptom symptom) {
        Subject own = finding.subject();
        Subject other = symptom.subject();
        if (symptom.isExcused() || other.code() == FindingCode.PIPELINE_CHANGED) {
            return false;
        }
        if (Tally.family(other).equals(Tally.family(own))) {
            return true;
        }
        if (other.code() == FindingCode.NEW_WARNING) {
            return own.code() == other.code() && own.detail().equals(other.detail());
        }
        Set<ComponentSignal> series = series(seen);
        return series.isEmpty()
                ? symptom.grade() != Symptom.Grade.UNCLEAR
                        && own.component().isPresent()
                        && other.component().isPresent()
                        && own.signal().equals(other.signal())
                : symptom.isAbout(series);
    }

    /** A component that only the failed change had may live on as any that was added since. */
    private boolean delivers(Observation seen) {
        List<FlowSample> samples = seen.after().samples();
        var recent =
                new AgentSeries(
                        samples.subList(
                                Math.max(0, samples.size() - Judge.EVIDENCE), samples.size()));
        Set<ComponentSignal> series = series(seen);
        if (!series.isEmpty()) {
            return recent.hasDelivered(series);
        }
        return endpoints(seen)
                        .anyMatch(each -> each.isExporter() && recent.hasDelivered(each.keys()))
                && endpoints(seen)
                        .filter(each ->
                                each.fate() == ChangeScope.Fate.ADDED
                                        && finding.subject()
                                                .component()
                                                .filter(own ->
                                                        own.kind()
                                                                == each.name().component().kind())
                                                .isPresent())
                        .allMatch(each -> seen.after().hasDelivered(each.keys()));
    }

    private Topology topology(String hash) {
        return hash.isEmpty()
                ? Topology.EMPTY
                : source.config(hash)
                        .map(Topology::of)
                        .orElse(Topology.EMPTY)
                        .withMasks(source.masks(hash));
    }

    private static AnalyzedTarget target(AgentId agent, Configs configs, Instant since) {
        Optional<Instant> at = Optional.of(since);
        return new AnalyzedTarget(
                agent,
                "",
                0,
                configs,
                new RolloutTarget.State(
                        TargetStatus.SUCCEEDED, "", "", 0, Optional.empty(), at, at, at),
                new AnalyzedTarget.Presence(
                        true,
                        false,
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                Optional.empty());
    }
}
