package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutChange.NoteRestarts.Restarted;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.RolloutTarget.State;
import dev.myriarch.delivery.rollout.StatusCause;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.Check;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Checks;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UnloadedTargetSummary;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The working copy of a rollout during one decision. It collects the changes and effects of each
 * step and builds the {@link Decision}. Confined to that decision.
 */
public final class RolloutDraft {
    private final DecisionContext context;
    private final List<WaveDraft> waves;
    private final List<RolloutChange> changes = new ArrayList<>();
    private final Map<AgentId, TargetStatus> statuses = new HashMap<>();
    private final List<Change> offers = new ArrayList<>();
    private final List<AgentId> pushes = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();

    private final List<AgentId> needBaseline = new ArrayList<>();
    private final Set<AgentId> unproven = new HashSet<>();
    private final List<Restarted> restarted = new ArrayList<>();
    private String actor = RolloutEvent.SYSTEM;
    private RolloutNotes notes;
    private Optional<Analysis> analysis;
    private RolloutStatus status;
    private int currentWave;
    private Instant wakeAt = Verdict.NEVER;
    private String reason = "";
    private boolean isFollowedAtOnce;

    public RolloutDraft(RolloutView view, Instant now) {
        context = new DecisionContext(view, now);
        waves = view.rollout().waves().stream().map(wave -> new WaveDraft(wave, now)).toList();
        analysis = view.rollout().analysis();
        notes = view.rollout().notes();
        status = view.rollout().state().status();
        currentWave = view.rollout().state().currentWave();
    }

    /** The same for what a person asked for. */
    RolloutDraft by(String principal) {
        actor = principal;
        return this;
    }

    DecisionContext context() {
        return context;
    }

    RolloutStatus status() {
        return status;
    }

    List<WaveDraft> waves() {
        return waves;
    }

    WaveDraft wave() {
        return waves.get(currentWave);
    }

    int currentWave() {
        return currentWave;
    }

    void nextWave() {
        currentWave++;
    }

    /**
     * @param text for the timeline
     */
    void pauseForOperator(String text, String statusReason) {
        changes.add(new RolloutChange.SetStatus(status, RolloutStatus.PAUSED, statusReason));
        status = RolloutStatus.PAUSED;
        reason = text;
        notes = StatusCause.OPERATOR_PAUSE.addTo(notes, statusReason);
        event(
                "paused",
                "info",
                Optional.empty(),
                Optional.empty(),
                text,
                OperatorPause.details(text));
    }

    /** Another status, with an entry in the timeline. */
    void set(RolloutStatus next, String type, String severity, String text) {
        changes.add(new RolloutChange.SetStatus(status, next, speaksForItself(next) ? "" : text));
        status = next;
        reason = text;
        event(type, severity, Optional.empty(), Optional.empty(), text);
    }

    /**
     * @param caveat stays with the rollout as the reason of its status
     */
    void complete(Optional<String> caveat) {
        changes.add(
                new RolloutChange.SetStatus(status, RolloutStatus.COMPLETED, caveat.orElse("")));
        status = RolloutStatus.COMPLETED;
        reason = "all waves finished" + caveat.map(text -> ", " + text).orElse("");
        event(
                "completed",
                caveat.isPresent() ? "warning" : "info",
                Optional.empty(),
                Optional.empty(),
                reason);
        notify("rollout.completed", reason);
    }

    private static boolean speaksForItself(RolloutStatus status) {
        return switch (status) {
            case PENDING, RUNNING, WAITING_APPROVAL, COMPLETED -> true;
            case PAUSED, FAILED, ABORTED, ROLLING_BACK, ROLLED_BACK, SUPERSEDED -> false;
        };
    }

    void notify(String type, String text) {
        effects.add(new Effect.Notify(context.rollout().id(), type, text));
    }

    void set(int wave, WaveStatus next) {
        changes.add(new RolloutChange.SetWaveStatus(wave, waves.get(wave).status(), next));
        waves.get(wave).set(next);
    }

    void setChecks(int wave, List<CheckState> next) {
        changes.add(new RolloutChange.SetChecks(wave, next));
        waves.get(wave).set(next);
    }

    /** The checks of the current wave, whatever they measure. */
    Stream<Check> checks() {
        return Stream.concat(
                Stream.of(AnalysisSteps.check(this)),
                wave().checks().stream()
                        .map(each -> Checks.ofWave(context.rollout(), currentWave, each)));
    }

    boolean checksEndWave() {
        return checks().allMatch(each -> each.result().endsWave());
    }

    Optional<Analysis> analysis() {
        return analysis;
    }

    void setAnalysis(Analysis next) {
        analysis = Optional.of(next);
    }

    void change(RolloutChange change) {
        changes.add(change);
    }

    void effect(Effect effect) {
        effects.add(effect);
    }

    void event(
            String type,
            String severity,
            Optional<Integer> wave,
            Optional<AgentId> agent,
            String text) {
        event(type, severity, wave, agent, text, Value.emptyMapping());
    }

    /** The same with facts for programs. */
    void event(
            String type,
            String severity,
            Optional<Integer> wave,
            Optional<AgentId> agent,
            String text,
            Value.Mapping details) {
        changes.add(
                new RolloutChange.AddEvent(
                        new RolloutEvent(
                                context.now(), type, severity, wave, agent, actor, text, details)));
    }

    RolloutNotes notes() {
        return notes;
    }

    /** Changes what stays with the rollout. */
    void note(UnaryOperator<RolloutNotes> change) {
        notes = change.apply(notes);
    }

    /**
     * A target that is another one now.
     *
     * @param view as it was before
     */
    void update(TargetView view, RolloutTarget changed) {
        RolloutTarget before = view.target();
        RolloutTarget after = ProgressRules.follow(context, changed, view.agent());
        State state = after.state();
        waves.get(before.wave()).move(before, after);
        statuses.put(after.agent(), state.status());
        if (context.checksDataFlow() && AnalysisSteps.needsBaseline(context, view, after)) {
            needBaseline.add(after.agent());
            if (before.observations().isUnproven()) {
                unproven.add(after.agent());
            }
        }
        BacklogRules.restarted(context.rollout(), view, after).ifPresent(restarted::add);
        if (state.status() == TargetStatus.FAILED
                && before.state().status() != TargetStatus.FAILED) {
            event(
                    "target_failed",
                    "warning",
                    Optional.of(before.wave()),
                    Optional.of(before.agent()),
                    before.hostName() + ": " + state.message());
            after = RollbackRules.ofFailed(this, view, after);
            BacklogRules.rolledBack(context.rollout(), view, after, context.now())
                    .ifPresent(restarted::add);
        }
        changes.add(new RolloutChange.UpdateTarget(after));
        if (after.wasUnhealthyBefore() && !before.wasUnhealthyBefore()) {
            event(
                    "target_skipped",
                    "warning",
                    Optional.of(before.wave()),
                    Optional.of(before.agent()),
                    before.hostName() + ": " + state.message());
        }
    }

    void offer(AgentView agent, String hash) {
        offers.add(
                new Change.OfferConfig(
                        agent.id(),
                        context.rollout().change().fleet(),
                        agent.wanted().desired(),
                        new ConfigHash(hash)));
        pushes.add(agent.id());
    }

    void offerKept(UpdaterView updater, String version) {
        offers.add(
                new Change.OfferKeptPackage(
                        updater.id(),
                        context.kind().hostPackage().orElseThrow(),
                        version,
                        context.rollout().id()));
        pushes.add(updater.id());
    }

    void restart(AgentView agent) {
        offers.add(new Change.RestartAgent(agent.id()));
        pushes.add(agent.id());
    }

    /** Of a target of the view, as far as it was decided. */
    TargetStatus statusOf(RolloutTarget target) {
        return statuses.getOrDefault(target.agent(), target.state().status());
    }

    /** Something is due then without any event. */
    void wake(Instant at) {
        wakeAt = at.isBefore(wakeAt) ? at : wakeAt;
    }

    /**
     * The view is only a part. The last part stores when to wake up: otherwise a look that changes
     * nothing would write, and two leaders would keep each other awake.
     */
    void besides(UnloadedTargetSummary unloaded) {
        wake(unloaded.due());
        isFollowedAtOnce = !context.targets().isEmpty() && !unloaded.due().isAfter(context.now());
    }

    Decision decision() {
        Optional<Instant> wake =
                status.isLive() && !wakeAt.equals(Verdict.NEVER)
                        ? Optional.of(wakeAt)
                        : Optional.empty();
        if (!analysis.equals(context.rollout().analysis())) {
            changes.add(new RolloutChange.SetAnalysis(analysis.orElseThrow()));
        }
        if (!needBaseline.isEmpty()) {
            changes.add(new RolloutChange.NoteFlowBefore(needBaseline, unproven));
        }
        if (!restarted.isEmpty()) {
            changes.add(new RolloutChange.NoteRestarts(restarted));
        }
        Rollout.State before = context.rollout().state();
        boolean moved =
                currentWave != before.currentWave()
                        || (!isFollowedAtOnce && !wake.equals(before.wakeAt()))
                        || !notes.equals(context.rollout().notes());
        if (status.isLive() && moved) {
            changes.add(new RolloutChange.SetProgress(status, currentWave, wake, notes));
        }
        if (changes.isEmpty() && effects.isEmpty()) {
            return Decision.nothing(wake, reason);
        }
        List<Change> all = new ArrayList<>();
        if (!changes.isEmpty()) {
            all.add(new Change.OfRollout(context.rollout().id(), before.updatedAt(), changes));
        }
        all.addAll(offers);
        List<Effect> after = new ArrayList<>();
        if (!pushes.isEmpty()) {
            after.add(new Effect.PushConfig(pushes));
        }
        after.addAll(effects);
        return new Decision(all, after, wake, reason);
    }
}
