package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.TargetResults.Judged;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Part;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource.ReportPage;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.analysis.source.TargetCache;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckFinding.Severity;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.delivery.rollout.check.StartPermit;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.flow.ByteChange;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/**
 * One round of the analysis: judges the changed agents page by page, and sums up. Confined to it.
 */
final class Round {
    /** Histories that are in memory at once. */
    private static final int PAGE = 200;

    /** New results of one round, which are written in one transaction. */
    private static final int MAX_RESULTS = 2_000;

    private final RoundInput input;
    private final AnalysisSource source;
    private final DistinctChanges changes;
    private final List<AnalyzedTarget> targets;
    private final List<AnalyzedTarget> changed;
    private final Set<AgentId> ahead;
    private final Map<Configs, Expectations> expectations;

    private final int firstWave;
    private final Tally tally = new Tally();
    private final Recovery recovery;
    private final AwaitedAgents awaited;
    private final OutageExcuses outages;
    private final List<CheckFinding> failures = new ArrayList<>();
    private final List<Judged> candidates = new ArrayList<>();
    private final Set<String> proven;
    private final Set<String> undecided = new HashSet<>();
    private final TargetResults targetResults;
    private final LateProofs lateProofs;
    private final TargetCache cache;
    private final SettledAgents settled;
    private final boolean isPartial;

    /** The result of the last round, with the effects of an undo that this round has accepted. */
    private Analysis withAccepted;

    /** The reports of the agents that are being judged; the control group reuses them. */
    private ReportPage reports = ReportPage.EMPTY;

    private Instant nextBakeEnd = Instant.MAX;
    private boolean hasMore;
    private boolean hasNewDeviation;

    /**
     * @param known agents that need not be judged again yet
     */
    Round(
            RoundInput input,
            AnalysisSource source,
            DistinctChanges changes,
            TargetCache cache,
            Optional<SettledAgents> known) {
        this.input = input;
        this.source = source;
        this.changes = changes;
        this.cache = cache;
        withAccepted = input.previous();
        targets = cache.all();
        expectations = source.expectations(targets);
        changed =
                targets.stream()
                        .filter(each -> each.runsChange() && each.presence().isOnline())
                        .toList();
        firstWave = targets.stream().mapToInt(AnalyzedTarget::wave).min().orElse(0);
        ahead = TrialHosts.ahead(input, changes, targets);
        proven = new HashSet<>(input.previous().proven());
        targetResults = new TargetResults(input, firstWave, proven, undecided);
        lateProofs = new LateProofs(input, source, changes, targets);
        outages = new OutageExcuses(() -> source.outages(input.now()));
        recovery = new Recovery(input, source, targets);
        awaited = new AwaitedAgents(input, targets.stream().filter(recovery::follows).toList());
        settled = known.orElseGet(() -> new SettledAgents(input.now(), changed, changes));
        isPartial = known.isPresent();
    }

    boolean awaitsAgents() {
        return !awaited.isEmpty();
    }

    SettledAgents settled() {
        return settled;
    }

    /**
     * Whether an agent that had passed has begun to deviate while others were not judged. A finding
     * needs a share of all agents, and those others would count as healthy.
     */
    boolean hasNewDeviation() {
        return isPartial && hasNewDeviation;
    }

    RoundResult run() {
        List<AnalyzedTarget> due =
                changed.stream()
                        .filter(recovery::follows)
                        .filter(each -> !settled.agents().contains(each.agent()))
                        .toList();
        SenderAnalysis senders =
                SenderAnalysis.load(
                        input, source, targets.stream().filter(recovery::follows).toList());
        ControlGroup control =
                new ControlGroup(
                        () ->
                                ControlGroups.load(
                                        source, changes, targets, changed, this::peerReports),
                        input.intervals(1));
        due.stream()
                .gather(Gatherers.windowFixed(PAGE))
                .forEach(page -> judge(page, control, senders));
        int unsettled =
                (int) due.stream().filter(each -> !settled.agents().contains(each.agent())).count();
        addUnjudged();
        settled.addTo(tally);

        List<CheckFinding> found = new ArrayList<>(failures);

        found.addAll(tally.raised(recovery.openFamilies()));
        found.addAll(senders.findings());
        tally.noisy().deviating().forEach(each -> addFindingOfSum(each, found));
        List<CheckFinding> findings =
                Findings.next(
                        withAccepted.findings(),
                        found,
                        each -> senders.replaces(each) || recovery.hasEnded(each));
        if (input.isWatch()) {
            List<CheckFinding> replaced =
                    input.previous().regressions().stream()
                            .filter(recovery::isClosed)
                            .filter(each ->
                                    findings.stream()
                                            .noneMatch(open ->
                                                    Tally.family(open.subject())
                                                            .equals(Tally.family(each.subject()))))
                            .toList();
            return new RoundResult(
                    input.previous()
                            .with(findings)
                            .closing(replaced, "when the agents were changed again"),
                    waves(List.of()),
                    List.of(),
                    lateProofs.result(expectations),
                    tally.suspected() > 0);
        }
        boolean holdsSuccess = awaited.holdsRelease() && tally.dependsOnAwaited();
        List<TargetFlow> results = targetResults.results(candidates, findings, holdsSuccess);
        TrialHosts trialHosts = new TrialHosts(input, source, changes, tally, proven, undecided);
        trialHosts.withdrawUnbacked(targets);
        List<TrialHosts.Unproven> unproven = new ArrayList<>(trialHosts.unproven(targets));
        if (targets.stream().anyMatch(AnalyzedTarget::runsChange)) {
            unproven.addAll(UnusedDeclarations.of(expectations, changes));
        }
        unproven.addAll(HiddenSteps.unproven(input, tally.tooNoisy(), findings));
        List<CheckFinding> all =
                withUnproven(
                        new FailureCharts(input, source, changes, control)
                                .continued(findings, targets),
                        unproven);
        RoundSchedule schedule =
                new RoundSchedule(input, targets, nextBakeEnd, hasMore && !holdsSuccess);
        Analysis.Progress progress = schedule.progress(tally, isPartial);
        // Only a round that has judged every agent, and suspects none, releases further targets.
        boolean isHeld =
                all.stream().anyMatch(CheckFinding::pauses)
                        || found.stream().anyMatch(each -> each.severity() == Severity.FAIL)
                        || awaited.holdsRelease()
                        || isPartial
                        || hasMore
                        || (tally.suspected() > 0 && progress.pending() > 0);
        StartPermit release = isHeld ? input.previous().release() : trialHosts.release(targets);
        return new RoundResult(
                new Analysis(
                        new Analysis.Schedule(
                                schedule.nextAt(progress, release, unsettled),
                                input.observedSince()),
                        progress,
                        release,
                        all,
                        proven,
                        trialHosts.doubts(unproven),
                        notChecked(all, unproven)),
                waves(all),
                results,
                Map.of(),
                tally.suspected() > 0);
    }

    private ReportPage peerReports(List<AgentId> peers) {
        return reports.read(cache.stillOnline(peers), source, input.logsSince());
    }

    private List<String> notChecked(
            List<CheckFinding> findings, List<TrialHosts.Unproven> unproven) {
        List<String> notes = new ArrayList<>(changes.notChecked(tally.contents().hasEvidence()));
        notes.addAll(tally.contents().notes(source.expectsContentCounters()));
        if (expectations.values().stream().anyMatch(Expectations::declaresRangeOfFalls)) {
            notes.add(
                    "which items are dropped: a host can lose a whole service and stay within the declared range");
        }
        notes.addAll(tally.shares().notes());
        notes.addAll(tally.hidden().notes(input.previous().notChecked(), findings, unproven));
        return notes;
    }

    private void addFindingOfSum(NoisySteps.Sum sum, List<CheckFinding> found) {
        Symptom symptom = sum.symptom(input);
        Subject family = Tally.family(symptom.subject());
        if (found.stream().noneMatch(each -> Tally.family(each.subject()).equals(family))) {
            acceptIfUndone(sum.first(), symptom);
            found.add(sum.finding(symptom));
        }
    }

    private void judge(List<AnalyzedTarget> page, ControlGroup control, SenderAnalysis senders) {
        List<AgentId> agents = page.stream().map(AnalyzedTarget::agent).toList();
        Map<AgentId, FlowBaseline> baselines = source.baselines(agents);
        reports = ReportPage.EMPTY.read(agents, source, input.logsSince());
        Judge judge = new Judge(input, control, outages);
        Map<AgentId, AnalysisSource.Original> originals = null;
        for (AnalyzedTarget target : page) {
            DistinctChanges.Distinct change = changes.of(target.configs());
            Observation seen =
                    Observation.of(
                                    target,
                                    change.scope(),
                                    Optional.ofNullable(baselines.get(target.agent())),
                                    Optional.ofNullable(reports.flows().get(target.agent())),
                                    reports.logs().getOrDefault(target.agent(), List.of()))
                            .expecting(
                                    expectations.getOrDefault(target.configs(), Expectations.NONE));
            if (awaited.addIfSilent(seen)) {
                continue;
            }
            Judgement judgement = judge.judge(seen, isProven(change));
            if (judgement.symptoms().stream().anyMatch(Symptom::isChangeOfLevel)
                    || !judgement.effects().summands().isEmpty()) {
                originals = originals == null ? source.originalBaselines(agents) : originals;
                AnalysisSource.Original original = originals.get(target.agent());
                judgement =
                        original == null
                                ? judgement
                                : judge.judgeFix(seen, isProven(change), against(seen, original));
            }
            add(seen, change.key(), senders.judge(seen, judgement), control);
        }
    }

    private Observation against(Observation seen, AnalysisSource.Original original) {
        return seen.against(
                original.baseline(),
                original.config()
                        .map(from -> changes.scope(new Configs(from, seen.target().configs().to())))
                        .orElse(seen.scope()));
    }

    private Predicate<Part> isProven(DistinctChanges.Distinct change) {
        return part ->
                input.previous().proven().contains(TrialHosts.key(change.key(), part.name()));
    }

    private void add(Observation seen, String change, Judgement judgement, ControlGroup control) {
        AnalyzedTarget target = seen.target();
        FlowSummary summary =
                TargetResults.summary(seen, judgement, input.millis(Comparison.WINDOW));
        judgement.symptoms().forEach(each -> acceptIfUndone(seen, each));
        List<Symptom> certain =
                judgement.symptoms().stream()
                        .filter(each -> each.isCertain() && !isAccepted(seen, each))
                        .toList();
        // Do not report lost items as a saving, even if too few agents lost them for a finding.
        if (certain.stream().anyMatch(each -> each.subject().code().isVolumeDrop())
                && recovery.openFamilies().isEmpty()
                && !summary.bytes().hasInputFallen()) {
            summary = summary.withBytes(ByteChange.NONE);
        }
        Judged judged =
                new Judged(
                        target,
                        change,
                        judgement,
                        !certain.isEmpty(),
                        judgement.hasGoneSilent(seen),
                        summary);
        boolean isNews = !input.isWatch() && targetResults.isNews(judged);
        if (isNews && candidates.size() >= MAX_RESULTS) {
            hasMore = true;
        }
        boolean isSettled =
                !isNews
                        && !seen.isFirstJudgement()
                        && !judgement.awaitsReports()
                        && !recovery.isAffected(target.agent())
                        && judgement.symptoms().stream().noneMatch(Symptom::needsAttention);
        hasNewDeviation |=
                settled.noteDeviation(target.agent(), judged.deviates())
                        && target.status() == TargetStatus.SUCCEEDED;
        Tally sum = isSettled ? settled.add(target, changes.of(target.configs())) : tally;
        Tally.Cohort cohort = cohort(target, change);
        sum.add(cohort, seen, judgement, input);
        recovery.add(seen, judgement);
        if (input.isWatch() && certain.isEmpty()) {
            lateProofs.add(change, seen, judgement);
        }
        for (Symptom symptom : certain) {
            Function<Boolean, CheckFinding> finding =
                    withFigures ->
                            Findings.of(
                                    seen,
                                    symptom,
                                    severity(symptom),
                                    cohort.wave(),
                                    withFigures
                                            ? Findings.measure(seen, symptom, control, input)
                                            : symptom.chart()
                                                    .map(chart -> Findings.figures(seen, chart)));
            if (severity(symptom) == Severity.FAIL && !hasMore) {
                failures.add(
                        finding.apply(
                                failures.stream()
                                        .noneMatch(
                                                each -> each.subject().equals(symptom.subject()))));
            } else if (judgement.result() != CheckResult.FAILED || input.isWatch()) {
                sum.addCertain(
                        cohort,
                        symptom.subject(),
                        symptom.subject().code().isVolumeDrop()
                                && symptom.isAbout(judgement.effects().belowRange()),
                        finding);
            }
        }
        if (judgement.result() != CheckResult.PENDING) {
            sum.addSummary(target.wave(), summary);
        }
        if (isNews && !hasMore) {
            candidates.add(judged);
        } else if (seen.isFirstJudgement()) {
            undecided.add(change);
        }
        if (!targetResults.isBaked(target)) {
            nextBakeEnd = Collections.min(List.of(nextBakeEnd, targetResults.bakeEnd(target)));
        }
    }

    /** After completion, one host with a problem of its own says little about the change. */
    private Tally.Cohort cohort(AnalyzedTarget target, String change) {
        return input.isWatch()
                ? new Tally.Cohort(firstWave, change, false)
                : new Tally.Cohort(target.wave(), change, ahead.contains(target.agent()));
    }

    /**
     * Whether an accepted finding covers this agent's own figures, which can be worse than those of
     * the wave's first agent.
     */
    private boolean isAccepted(Observation seen, Symptom symptom) {
        CheckFinding own =
                Findings.of(
                        seen,
                        symptom,
                        severity(symptom),
                        0,
                        symptom.chart().map(chart -> Findings.figures(seen, chart)));
        return withAccepted.findings().stream().anyMatch(each -> each.covers(own));
    }

    /**
     * Accepts a symptom that follows from undoing an earlier change, which needs no declaration. A
     * fall that first shows after the rollout is not accepted. A late rise is, because it can take
     * that long to tell a rise from a burst.
     */
    private void acceptIfUndone(Observation seen, Symptom symptom) {
        if (symptom.grade() != Symptom.Grade.PAUSE
                || !symptom.isDeclarable(seen.scope())
                || (input.isWatch() && symptom.subject().code().isVolumeDrop())
                || isAccepted(seen, symptom)
                || !symptom.followsFrom(source.undo(seen.target()))) {
            return;
        }
        var undone =
                new Symptom(
                        symptom.subject(),
                        symptom.grade(),
                        Expectations.withoutDeclaration(symptom.text())
                                + "; this undoes an earlier change",
                        symptom.since(),
                        symptom.chart(),
                        symptom.trait());
        CheckFinding finding =
                Findings.of(
                        seen,
                        undone,
                        Severity.PAUSE,
                        seen.target().wave(),
                        symptom.chart().map(chart -> Findings.figures(seen, chart)));
        withAccepted =
                withAccepted.accepting(
                        List.of(
                                finding.accepted(
                                        new CheckFinding.Acceptance(
                                                RolloutEvent.SYSTEM, input.now()))));
    }

    private Severity severity(Symptom symptom) {
        if (input.isWatch()) {
            return Severity.REGRESSION;
        }
        return symptom.grade() == Symptom.Grade.FAIL ? Severity.FAIL : Severity.PAUSE;
    }

    /** Targets that have failed or are not connected keep their stored result. */
    private void addUnjudged() {
        List<AnalyzedTarget> stored = new ArrayList<>();
        for (AnalyzedTarget each : targets) {
            boolean isJudged =
                    each.runsChange()
                            && each.presence().isOnline()
                            && recovery.follows(each)
                            && !awaited.contains(each);
            if (awaited.contains(each)) {
                String change = changes.of(each.configs()).key();
                undecided.add(change);
                if (each.runsChange()) {
                    tally.addAwaited(cohort(each, change));
                }
            }

            if (!isJudged && each.status().isOpen() && !each.isWaiting()) {
                undecided.add(changes.of(each.configs()).key());
            }
            if (!isJudged && each.outcome().isPresent() && !each.isWaiting() && !input.isWatch()) {
                stored.add(each);
            }
        }
        for (List<AnalyzedTarget> page :
                stored.stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            Map<AgentId, FlowSummary> results =
                    source.results(page.stream().map(AnalyzedTarget::agent).toList());
            for (AnalyzedTarget each : page) {
                FlowSummary result = results.getOrDefault(each.agent(), FlowSummary.EMPTY);
                tally.addSummary(
                        each.wave(),
                        each.isFailedOrRolledBack() ? result.withBytes(ByteChange.NONE) : result);
            }
        }
    }

    private List<CheckFinding> withUnproven(
            List<CheckFinding> findings, List<TrialHosts.Unproven> unproven) {
        List<CheckFinding> all = new ArrayList<>(findings);
        for (TrialHosts.Unproven each : unproven) {
            Subject subject = Subject.of(FindingCode.UNPROVEN, each.part());
            Optional<CheckFinding> earlier =
                    input.previous().findings().stream()
                            .filter(known -> known.subject().equals(subject))
                            .findFirst();
            if (earlier.map(CheckFinding::isOpen).orElse(each.isFinal())
                    && each.cause() != Analysis.Doubt.Cause.DECLARED_IDLE) {
                all.add(
                        earlier.orElseGet(() ->
                                CheckFinding.of(
                                        subject,
                                        Severity.PAUSE,
                                        "no agent can prove " + each.text(),
                                        new CheckFinding.Extent(
                                                Math.max(0, input.wave()),
                                                input.now(),
                                                0,
                                                List.of()))));
            }
        }
        return all;
    }

    private Map<Integer, WaveFlow> waves(List<CheckFinding> findings) {
        Map<Integer, WaveFlow> waves = new HashMap<>();
        tally.summaries()
                .forEach((wave, summary) ->
                        waves.put(
                                wave,
                                new WaveFlow(
                                        findings.stream()
                                                .filter(each ->
                                                        each.pauses()
                                                                && each.extent().wave() == wave)
                                                .filter(each ->
                                                        each.subject().code().isVolumeDrop())
                                                .map(CheckFinding::text)
                                                .findFirst(),
                                        summary,
                                        failedIn(wave))));
        return waves;
    }

    private int failedIn(int wave) {
        return (int)
                targets.stream()
                        .filter(each -> each.wave() == wave && each.isFailedOrRolledBack())
                        .count();
    }
}
