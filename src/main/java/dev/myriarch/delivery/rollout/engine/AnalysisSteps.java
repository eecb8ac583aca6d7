package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.Check;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Checks;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FindingTexts;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.flow.ByteChange;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requests the rounds of the data flow analysis, applies their results, and pauses and resumes the
 * rollout by their findings.
 */
final class AnalysisSteps {
    /** A round without a result by then is requested again. */
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** By then a rolled-back agent has enough new reports, or those of the failure are stale. */
    private static final int NEW_BASELINE_INTERVALS = 6;

    private static final Set<RolloutStatus> ACTIVE =
            EnumSet.of(RolloutStatus.RUNNING, RolloutStatus.WAITING_APPROVAL, RolloutStatus.PAUSED);

    private AnalysisSteps() {}

    /**
     * Whether the agent is about to get the change. An executor may restart the collector before it
     * responds, so the call counts too. After a failed attempt the agent keeps its baseline, unless
     * it has since run what it had before for long enough to give a new one.
     */
    static boolean needsBaseline(DecisionContext context, TargetView view, RolloutTarget after) {
        RolloutTarget before = view.target();
        boolean isOffered =
                before.state().startedAt().isEmpty() && after.state().startedAt().isPresent();
        if (context.rollout().isRestart()) {
            return isOffered && before.state().attempt() == 0;
        }
        boolean hasFailed =
                before.state().attempt() > 0
                        && before.observations().before() == Observations.Before.HARMED;
        // It runs the change of an unfinished rollout, whose baseline it takes over.
        boolean isCarriedOver =
                context.kind() == RolloutKind.CONFIG
                        && before.state().attempt() == 0
                        && before.observations().before() == Observations.Before.HARMED
                        && !before.refs().from().equals(before.refs().to());
        return TargetStarter.isWaiting(before)
                && (isOffered || (!before.hasSlot() && after.hasSlot()))
                && view.agent()
                        .filter(agent ->
                                isCarriedOver
                                        || !TargetRefMatcher.has(
                                                context.kind(), agent, after.refs().to()))
                        .filter(agent ->
                                !hasFailed || isRolledBackLongEnough(context, agent, before))
                        .isPresent();
    }

    /** A configuration is confirmed by a status, and a version by a new connection. */
    private static boolean isRolledBackLongEnough(
            DecisionContext context, AgentView agent, RolloutTarget target) {
        Instant since =
                context.kind() == RolloutKind.CONFIG
                        ? agent.running().config().map(told -> told.at()).orElse(context.now())
                        : agent.link().since();
        Duration needed =
                DataFlowNotes.interval(context.rollout())
                        .orElseThrow()
                        .multipliedBy(NEW_BASELINE_INTERVALS);
        return TargetRefMatcher.has(context.kind(), agent, target.refs().from())
                && !context.now().isBefore(since.plus(needed));
    }

    /** Requests the round that is due. */
    static void request(RolloutDraft draft) {
        if (!draft.context().checksDataFlow() || !ACTIVE.contains(draft.status())) {
            return;
        }
        Instant now = draft.context().now();
        Rollout rollout = draft.context().rollout();
        if (draft.analysis().isEmpty()) {
            draft.setAnalysis(Analysis.begin(now, DataFlowNotes.measured(rollout)));
        }
        Instant due = draft.analysis().orElseThrow().schedule().nextAt();
        Duration interval = DataFlowNotes.interval(rollout).orElseThrow();
        // A time that is further away than any pause comes from a clock that was wrong.
        if (due.isAfter(now) && due.isBefore(now.plus(interval).plus(RETRY))) {
            draft.wake(due);
        } else {
            draft.effect(
                    new Effect.AskCheck(rollout.id(), draft.currentWave(), Analysis.NAME, due));
            long retries = Math.floorDiv(Duration.between(due, now).toMillis(), RETRY.toMillis());
            draft.wake(due.plus(RETRY.multipliedBy(retries + 1)));
        }
    }

    /**
     * The targets with which a rollout has completed can no longer fail or pause it. Nor can those
     * that had succeeded before an abort, once their baselines are too old to blame the change.
     */
    static void noteReopening(RolloutDraft draft) {
        Rollout rollout = draft.context().rollout();
        boolean isLongAborted =
                draft.status() == RolloutStatus.ABORTED
                        && rollout.state()
                                .finishedAt()
                                .filter(at ->
                                        at.plus(Analysis.WATCH).isBefore(draft.context().now()))
                                .isPresent();
        if ((draft.status() == RolloutStatus.COMPLETED || isLongAborted)
                && draft.context().checksDataFlow()) {
            List<Instant> completions =
                    Stream.concat(
                                    DataFlowNotes.earlierCompletions(rollout).stream(),
                                    rollout.state().finishedAt().stream())
                            .toList();
            draft.note(
                    notes -> notes.withProgress(each -> each.withEarlierCompletions(completions)));
        }
    }

    /** Has all changed agents judged again at once, with these findings dropped. */
    static void restart(RolloutDraft draft, Predicate<CheckFinding> dropped) {
        draft.analysis()
                .ifPresent(each ->
                        draft.setAnalysis(
                                each.restarted(
                                        each.findings().stream().filter(dropped.negate()).toList(),
                                        draft.context().now())));
    }

    /**
     * The data flow as a check of the current wave. Findings that fail agents are left to the
     * failure threshold.
     */
    static Check check(RolloutDraft draft) {
        DecisionContext context = draft.context();
        Analysis analysis =
                draft.analysis()
                        .orElseGet(() ->
                                Analysis.begin(
                                        context.now(), DataFlowNotes.measured(context.rollout())));
        CheckResult result;
        if (!analysis.pausing().isEmpty()) {
            result = CheckResult.FAILED;
        } else if (!context.checksDataFlow()
                || draft.waves().stream().noneMatch(WaveDraft::hasSuccess)) {
            result = CheckResult.INCONCLUSIVE;
        } else if (analysis.progress().pending() > 0
                || analysis.schedule().isOverdue(context.now())
                || owesFinding(draft, analysis)) {
            result = CheckResult.PENDING;
        } else {
            result = analysis.unproven().isEmpty() ? CheckResult.PASSED : CheckResult.INCONCLUSIVE;
        }
        return Check.of(result, analysis.pausing());
    }

    /** The round still counted on a target that has ended since, so the next one pauses. */
    private static boolean owesFinding(RolloutDraft draft, Analysis analysis) {
        return draft.context().policy().gates().dataFlow().pausesIfInconclusive()
                && draft.waves().stream().allMatch(WaveDraft::isSettled)
                && analysis.hasUnprovenWithoutFinding();
    }

    /** Ignores a round that another leader has answered, or that an operator has overtaken. */
    static Decision decide(RolloutView view, EngineEvent.Analyzed round, Instant now) {
        RolloutDraft draft = new RolloutDraft(view, now);
        Optional<Analysis> awaited =
                draft.analysis().filter(each -> each.schedule().nextAt().equals(round.due()));
        if (awaited.isPresent() && draft.status() == RolloutStatus.COMPLETED) {
            return watched(draft, awaited.get(), round);
        }
        if (awaited.isEmpty()
                || !ACTIVE.contains(draft.status())
                || view.surroundings().readOnly()) {
            return Decision.nothing(view.rollout().state().wakeAt(), "");
        }
        Map<AgentId, TargetFlow> results =
                round.targets().stream()
                        .collect(Collectors.toMap(TargetFlow::agent, Function.identity()));
        List<TargetFlow> applied = new ArrayList<>();
        for (TargetView each : view.targets()) {
            TargetFlow result = results.get(each.target().agent());
            if (result != null && result.attempt() == each.target().state().attempt()) {
                judged(draft.context(), each, result, round.analysis())
                        .ifPresent(next -> {
                            applied.add(result);
                            if (!next.equals(each.target())) {
                                draft.update(each, next);
                            }
                        });
            }
        }
        draft.setAnalysis(round.analysis().dueNoEarlierThan(now));
        Map<Integer, WaveFlow> waves = new HashMap<>(round.waves());
        waves.replaceAll((index, next) ->
                next.withBytesOf(stored(draft, index).orElse(next), next, failed(draft, index)));
        waves.entrySet()
                .removeIf(
                        each -> stored(draft, each.getKey()).equals(Optional.of(each.getValue())));
        draft.change(new RolloutChange.SetDataFlow(waves, applied));
        // The next tick applies the failure threshold and the findings.
        draft.wake(now);
        return draft.decision();
    }

    private static int failed(RolloutDraft draft, int wave) {
        return draft.context().rollout().waves().get(wave).counts().failedOrRolledBack();
    }

    private static Optional<WaveFlow> stored(RolloutDraft draft, int wave) {
        return draft.context().rollout().waves().get(wave).dataFlow();
    }

    /**
     * A rollout can complete before its last agents have sent enough reports to measure their
     * bytes.
     *
     * @return whether a wave changes
     */
    private static boolean refineBytes(RolloutDraft draft, Map<Integer, WaveFlow> measured) {
        Map<Integer, WaveFlow> waves = new HashMap<>();
        measured.forEach((index, next) ->
                stored(draft, index)
                        .ifPresent(known -> {
                            WaveFlow refined = known.withBytesOf(known, next, failed(draft, index));
                            if (!refined.equals(known)) {
                                waves.put(index, refined);
                            }
                        }));
        if (!waves.isEmpty()) {
            draft.change(new RolloutChange.SetDataFlow(waves, List.of()));
        }
        return !waves.isEmpty();
    }

    /** Empty if the target has moved on since the round read it. */
    private static Optional<RolloutTarget> judged(
            DecisionContext context, TargetView view, TargetFlow result, Analysis analysis) {
        RolloutTarget target = view.target();
        RolloutTarget.State state = target.state();
        if (state.status() != TargetStatus.VERIFYING && state.status() != TargetStatus.SUCCEEDED) {
            return Optional.empty();
        }
        return switch (result.verdict()) {
            case FAIL -> Optional.of(failed(context, target, result.text()));
            case SUSPECT ->
                    Optional.of(
                            SuspectSecrets.failure(context.kind(), state, analysis.pausing())
                                    .map(finding -> failed(context, target, finding.text()))
                                    .orElse(
                                            target.with(
                                                    state, target.observations().suspect(true))));
            case PASS, UNPROVEN -> {
                boolean isHealthy =
                        state.status() == TargetStatus.SUCCEEDED
                                || (ForwardPass.judge(context, view, target)
                                                instanceof Verdict.Hold hold
                                        && hold.code() == Waiting.Code.CHECK);
                String reason =
                        result.verdict() == TargetFlow.Verdict.PASS
                                ? ""
                                : TargetReason.UNPROVEN.text();
                yield Optional.of(
                                target.with(
                                        state.ended(
                                                TargetStatus.SUCCEEDED,
                                                reason,
                                                "",
                                                state.finishedAt().orElse(context.now())),
                                        target.observations().suspect(false)))
                        .filter(_ -> isHealthy);
            }
        };
    }

    private static RolloutTarget failed(
            DecisionContext context, RolloutTarget target, String text) {
        return target.with(
                target.state()
                        .ended(
                                TargetStatus.FAILED,
                                TargetReason.DATA_FLOW.text(),
                                text,
                                context.now()));
    }

    /** A completed rollout is written only when its regressions or their extent change. */
    private static Decision watched(
            RolloutDraft draft, Analysis before, EngineEvent.Analyzed round) {
        Analysis measured = round.analysis();
        Duration age =
                Duration.between(
                        draft.context().rollout().state().finishedAt().orElseThrow(),
                        draft.context().now());
        Analysis after =
                round.isSoaking() || age.compareTo(Analysis.WATCH) <= 0
                        ? measured
                        : measured.continuing(before);
        if (age.compareTo(Analysis.FOLLOW_UP) >= 0
                && !round.isSoaking()
                && !after.regressions().isEmpty()) {
            draft.setAnalysis(after.closing(after.regressions(), "after a day"));
            draft.event(
                    "regression_closed",
                    "warning",
                    Optional.empty(),
                    Optional.empty(),
                    "no longer watched, and not gone away: "
                            + FindingTexts.list(after.regressions()));
            return draft.decision();
        }
        boolean isRefined =
                age.compareTo(ByteChange.WINDOW) <= 0 && refineBytes(draft, round.waves());
        List<String> known = ids(before.regressions());
        if (known.equals(ids(after.regressions()))
                && agents(before.regressions()).equals(agents(after.regressions()))) {
            return isRefined ? draft.decision() : Decision.nothing(Optional.empty(), "");
        }
        draft.setAnalysis(after);
        List<CheckFinding> fresh =
                after.regressions().stream()
                        .filter(each -> !known.contains(each.subject().exactId()))
                        .toList();
        if (!fresh.isEmpty()) {
            String text = "regression after the rollout completed: " + FindingTexts.list(fresh);
            draft.event("regression", "error", Optional.empty(), Optional.empty(), text);
            draft.notify("rollout.regression", text);
        } else if (after.regressions().isEmpty()) {
            draft.event(
                    "regression_ended",
                    "info",
                    Optional.empty(),
                    Optional.empty(),
                    after.doubts().equals(before.doubts())
                            ? "the regression has gone away"
                            : "a later rollout has changed the agents with the regression");
        }
        return draft.decision();
    }

    private static List<Integer> agents(List<CheckFinding> findings) {
        return findings.stream().map(each -> each.extent().agents()).toList();
    }

    private static List<String> ids(List<CheckFinding> findings) {
        return findings.stream().map(each -> each.subject().exactId()).toList();
    }

    /** Pauses the rollout if a finding needs an operator, whatever {@code onFailure} says. */
    static boolean pauses(RolloutDraft draft) {
        List<CheckFinding> open = pausing(draft);
        if (!open.isEmpty()) {
            ForwardPass.pause(draft, FindingTexts.inWave(draft.context().rollout(), open));
            notePausing(draft, ids(open));
        }
        return !open.isEmpty();
    }

    /**
     * Keeps a pause for findings up to date: it names the open ones, and ends with the last. A
     * failure in the meantime is for the failure threshold, which the same tick applies.
     */
    static void followPause(RolloutDraft draft) {
        List<String> named = draft.context().rollout().notes().pause().findings();
        if (named.isEmpty()) {
            return;
        }
        List<CheckFinding> open = pausing(draft);
        if (draft.status() != RolloutStatus.PAUSED || ForwardPass.failedWave(draft).isPresent()) {
            notePausing(draft, List.of());
            ForwardPass.stops(draft);
        } else if (open.isEmpty()) {
            resume(draft, "resumed: no finding is open any more");
        } else if (!named.containsAll(ids(open))) {
            pauses(draft);
        } else if (!named.equals(ids(open))) {
            draft.set(
                    RolloutStatus.PAUSED,
                    "paused",
                    "warning",
                    FindingTexts.inWave(draft.context().rollout(), open));
            notePausing(draft, ids(open));
        }
    }

    /** Whether the pause ends automatically with the last finding. */
    static boolean isPausedForFindings(Rollout rollout) {
        return !rollout.notes().pause().findings().isEmpty();
    }

    /** An operator has paused, so only an operator resumes. */
    static void keepPause(RolloutDraft draft) {
        if (isPausedForFindings(draft.context().rollout())) {
            notePausing(draft, List.of());
        }
    }

    private static void notePausing(RolloutDraft draft, List<String> findings) {
        draft.note(notes -> notes.withPause(pause -> pause.withFindings(findings)));
    }

    private static void resume(RolloutDraft draft, String text) {
        notePausing(draft, List.of());
        draft.set(RolloutStatus.RUNNING, "resumed", "info", text);
    }

    private static List<CheckFinding> pausing(RolloutDraft draft) {
        return Stream.concat(
                        draft.notes().masking().findings().stream(),
                        draft.checks().flatMap(each -> each.findings().stream()))
                .filter(CheckFinding::pauses)
                .toList();
    }

    /** The open findings that an action accepts; for a resume, only with {@code allowUnmasked}. */
    static List<CheckFinding> acceptedBy(Rollout rollout, OperatorAction action, String finding) {
        if (action == OperatorAction.RESUME) {
            return rollout.notes().masking().open();
        }
        List<CheckFinding> all = DataFlowNotes.findings(rollout);
        return DataFlowNotes.acceptable(rollout).stream()
                .filter(each ->
                        action == OperatorAction.ACCEPT_VOLUME_DROP
                                ? each.subject().code().isVolumeDrop()
                                : finding.isEmpty()
                                        || each.idAmong(all).equals(finding)
                                        || each.subject().exactId().equals(finding))
                .toList();
    }

    /** A rollout that is also paused for failures, or by an operator, stays paused. */
    static void accept(RolloutDraft draft, EngineEvent.Requested request) {
        Rollout rollout = draft.context().rollout();
        Set<Subject> subjects = recordAcceptance(draft, request);
        if (pausing(draft).isEmpty()
                && (isPausedForFindings(rollout) || subjects.contains(Analysis.WHOLE_VOLUME))
                && draft.waves().stream().noneMatch(wave -> wave.status() == WaveStatus.FAILED)
                && !ConfigGate.isHeld(rollout)) {
            resume(draft, "resumed");
        } else if (!pausing(draft).isEmpty()) {
            followPause(draft);
        }
    }

    /** Returns the subjects of the findings that it has accepted. */
    static Set<Subject> recordAcceptance(RolloutDraft draft, EngineEvent.Requested request) {
        Rollout rollout = draft.context().rollout();
        Instant now = draft.context().now();
        List<CheckFinding> accepted = acceptedBy(rollout, request.action(), request.finding());
        var by = new CheckFinding.Acceptance(request.by(), now);
        Set<Subject> subjects =
                accepted.stream().map(CheckFinding::subject).collect(Collectors.toSet());
        List<CheckFinding> next =
                DataFlowNotes.measured(rollout).stream()
                        .filter(each -> each.isOpen() || !subjects.contains(each.subject()))
                        .flatMap(each ->
                                accepted.contains(each) ? accepted(each, by) : Stream.of(each))
                        .toList();
        draft.note(notes -> notes.with(notes.masking().accepting(accepted, by)));
        if (draft.analysis().isPresent() || !next.isEmpty()) {
            draft.setAnalysis(
                    draft.analysis()
                            .orElseGet(() -> Analysis.begin(now, next))
                            .restarted(next, now));
        }
        String text = "accepted as intended: " + FindingTexts.list(accepted);
        draft.event(
                request.action() == OperatorAction.ACCEPT_VOLUME_DROP
                        ? "volume_drop_accepted"
                        : "finding_accepted",
                "warning",
                Optional.empty(),
                Optional.empty(),
                request.reason().isBlank() ? text : text + "; " + request.reason());
        return subjects;
    }

    /** Failed agents stay failed until they are retried, and their finding says why. */
    private static Stream<CheckFinding> accepted(CheckFinding finding, CheckFinding.Acceptance by) {
        return finding.pauses()
                ? Stream.of(finding.accepted(by))
                : Stream.of(finding, finding.accepted(by));
    }

    /** What a rollout that completes now has not proven; empty if there is nothing. */
    static Optional<String> unproven(RolloutDraft draft) {
        List<String> parts =
                new ArrayList<>(draft.analysis().map(Analysis::unproven).orElse(List.of()));
        parts.addAll(
                Checks.unproven(
                        draft.context().rollout(), index -> draft.waves().get(index).checks()));
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("unproven: " + String.join("; ", parts));
    }

    /** What a wave without open targets waits for. */
    static Optional<Waiting> waiting(DecisionContext context) {
        Rollout rollout = context.rollout();
        Optional<String> stalled = stalled(context);
        return rollout.analysis()
                .filter(each -> each.progress().pending() > 0 || stalled.isPresent())
                .map(each ->
                        new Waiting(
                                Waiting.Code.CHECK,
                                "checking the data flow of "
                                        + Plural.of(each.progress().pending(), "agent"),
                                each.progress()
                                        .suspectedSince()
                                        .orElse(rollout.state().updatedAt()),
                                Optional.empty(),
                                stalled.orElse("their next reports decide")));
    }

    /** What has to happen if several requests for a round have brought no result. */
    static Optional<String> stalled(DecisionContext context) {
        return context.rollout()
                .analysis()
                .map(each -> each.schedule().nextAt())
                .filter(due -> context.now().isAfter(due.plus(RETRY.multipliedBy(3))))
                .map(_ -> "the server finishes an overdue data flow check; its log has any error");
    }
}
