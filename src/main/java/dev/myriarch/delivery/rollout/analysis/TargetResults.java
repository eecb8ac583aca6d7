package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.ByteChange;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowFinding.Outcome;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.FlowSummary.Volume;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Turns judgements into the results that are stored for targets, and into proofs of a change.
 * Confined to one round.
 *
 * @param proven {@link TrialHosts#key}s; {@link #results} adds to them
 * @param undecided changes with a started target that has no judgement that counts yet; {@link
 *     #results} adds to them
 */
record TargetResults(RoundInput input, int firstWave, Set<String> proven, Set<String> undecided) {
    /** An agent whose result may be news; it depends on which findings the round raises. */
    record Judged(
            AnalyzedTarget target,
            String change,
            Judgement judgement,
            boolean deviates,
            boolean hasGoneSilent,
            FlowSummary summary) {}

    /** Whether the judgement may change the target, its stored result, or what is proven. */
    boolean isNews(Judged judged) {
        AnalyzedTarget target = judged.target();
        Judgement judgement = judged.judgement();
        if (judgement.result() == CheckResult.FAILED) {
            return true;
        }
        TargetFlow.Verdict verdict = verdict(judged, input.previous().pausing());
        boolean isStored = target.outcome().equals(Optional.of(verdict.outcome()));
        if (verdict == TargetFlow.Verdict.SUSPECT) {
            return !isStored;
        }
        if (judgement.result() == CheckResult.PENDING) {
            return false;
        }
        boolean provesMore = proves(target) && !proven.containsAll(proofs(judged));
        return provesMore
                || (isBaked(target) && (target.status() == TargetStatus.VERIFYING || !isStored));
    }

    /**
     * The policy has chosen the first wave to take the risk, so it does not wait a second bake
     * time.
     */
    private boolean proves(AnalyzedTarget target) {
        return isBaked(target) || target.wave() == firstWave;
    }

    /**
     * Also notes what the agents have proven that no open finding is about.
     *
     * @param holdsSuccess no target may succeed, which would give its slot to a further one
     */
    List<TargetFlow> results(
            List<Judged> candidates, List<CheckFinding> findings, boolean holdsSuccess) {
        List<CheckFinding> open = findings.stream().filter(CheckFinding::pauses).toList();
        List<TargetFlow> results = new ArrayList<>();
        for (Judged each : candidates) {
            AnalyzedTarget target = each.target();
            TargetFlow.Verdict verdict = verdict(each, open);
            boolean isClean =
                    verdict == TargetFlow.Verdict.PASS || verdict == TargetFlow.Verdict.UNPROVEN;
            // A pending agent is a candidate if its finding has ended in this round.
            if (isClean && (holdsSuccess || each.judgement().result() == CheckResult.PENDING)) {
                undecided.add(each.change());
                continue;
            }
            if (isClean && proves(target)) {
                proven.addAll(proofs(each));
            } else {
                undecided.add(each.change());
            }
            if (!isClean || isBaked(target)) {
                results.add(
                        new TargetFlow(
                                target.agent(), target.state().attempt(), verdict, each.summary()));
            }
        }
        return results;
    }

    private List<String> proofs(Judged judged) {
        if (judged.hasGoneSilent()) {
            return List.of();
        }
        Stream<String> parts =
                proven.size() < TrialHosts.MAX_PROVEN
                        ? judged.judgement().shown().stream()
                        : Stream.empty();
        return Stream.concat(Stream.of(TrialHosts.TRIED), parts)
                .map(part -> TrialHosts.key(judged.change(), part))
                .toList();
    }

    private static TargetFlow.Verdict verdict(Judged judged, List<CheckFinding> open) {
        Judgement judgement = judged.judgement();
        if (judgement.result() == CheckResult.FAILED) {
            return TargetFlow.Verdict.FAIL;
        }
        for (CheckFinding finding : open) {
            Subject subject = Tally.family(finding.subject());
            if (subject.code() == FindingCode.SENDERS_FAILING
                    || finding.extent().affected().contains(judged.target().agent())
                    || judgement.symptoms().stream()
                            .anyMatch(each -> Tally.family(each.subject()).equals(subject))) {
                return TargetFlow.Verdict.SUSPECT;
            }
        }
        // An agent that has passed stays so when its traffic ends. One that deviates has not
        // passed, even if too few others do for a finding.
        return (judgement.result() == CheckResult.PASSED && !judged.deviates())
                        || judged.target().outcome().equals(Optional.of(Outcome.PASSED))
                ? TargetFlow.Verdict.PASS
                : TargetFlow.Verdict.UNPROVEN;
    }

    boolean isBaked(AnalyzedTarget target) {
        return target.status() == TargetStatus.SUCCEEDED || !input.now().isBefore(bakeEnd(target));
    }

    /** Unknown, and so {@link Instant#MAX}, while only a heartbeat of its replica is missing. */
    Instant bakeEnd(AnalyzedTarget target) {
        Instant start = target.verifiedAt();
        Duration bakeTime = input.settings().bakeTime();
        Instant end = start.plus(bakeTime);
        boolean awaitsHeartbeat =
                target.presence()
                        .heartbeat()
                        .filter(last -> input.availability().awaitsHeartbeat(last, start, bakeTime))
                        .isPresent();
        return awaitsHeartbeat && !input.now().isBefore(end) ? Instant.MAX : end;
    }

    /**
     * The figures of one agent, as its wave's summary adds them up.
     *
     * @param window milliseconds that "before" and "after" are the means of
     */
    static FlowSummary summary(Observation seen, Judgement judgement, long window) {
        SortedSet<ComponentSignal> keys = new TreeSet<>(seen.before().endpoints());
        keys.addAll(seen.after().endpoints());
        List<FlowSummary.Comparison> components = new ArrayList<>();
        List<Volume> volumes = new ArrayList<>();
        boolean hasVolumes =
                seen.baseline().isPresent()
                        && !seen.after().isEmpty()
                        && judgement.result() != CheckResult.FAILED;
        for (ComponentSignal key : keys) {
            FlowSummary.Figures before = seen.before().recent(key, window);
            FlowSummary.Figures after = seen.after().recent(key, window);
            components.add(new FlowSummary.Comparison(key, before, after));
            if (hasVolumes && key.component().kind() == FlowComponentKind.EXPORTER) {
                double earlier = before.items() + before.lost();
                double later = after.items() + after.lost();
                volumes.add(new Volume(key.signal().text(), "", earlier, later));
                if (before.agents() > 0 && after.agents() > 0) {
                    volumes.add(
                            new Volume(key.signal().text(), key.component().id(), earlier, later));
                }
            }
        }

        boolean hasPassed =
                judgement.summary().finding() == FlowFinding.NO_TRAFFIC
                        && seen.target().outcome().equals(Optional.of(FlowFinding.Outcome.PASSED));
        FlowSummary.Group group =
                hasPassed
                        ? new FlowSummary.Group(
                                FlowFinding.FLOWING,
                                1,
                                judgement.summary().hosts(),
                                FlowFinding.FLOWING_TEXT)
                        : judgement.summary();
        return new FlowSummary(
                List.of(group),
                components,
                volumes,
                hasVolumes ? ByteChanges.of(seen) : ByteChange.NONE);
    }
}
