package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange.NoteRestarts.Restarted;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.backlog.ExporterWait;
import dev.myriarch.delivery.rollout.backlog.Restart;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Optional;

/**
 * Which targets wait for a {@link Backlog} or have an {@link ExporterWait}, and which restarts are
 * checked for lost data. Pure.
 */
public final class BacklogRules {

    private BacklogRules() {}

    /**
     * Whether the rollout is of a kind that waits. A revert may be the fix, and a person or a merge
     * request changes hosts at a time that the server does not choose.
     */
    public static boolean appliesTo(Rollout rollout) {
        return DataFlowNotes.interval(rollout).isPresent()
                && rollout.purpose() != RolloutPurpose.REVERT
                && !VersionNotes.of(rollout).isAppliedByPeople();
    }

    public static boolean isOverridden(Rollout rollout) {
        return rollout.notes().has(OperatorOverride.Kind.BACKLOG);
    }

    /** The restart that a target is about to get; empty if no backlog can delay it. */
    public static Optional<Restart> guarded(
            Rollout rollout, RolloutTarget target, AgentView agent) {
        TargetStatus status = target.state().status();
        if (!appliesTo(rollout)
                || isOverridden(rollout)
                || !status.isOpen()
                || status.isRunning()
                || target.hasSlot()) {
            return Optional.empty();
        }
        RolloutTarget.Refs refs = target.refs();

        if (!rollout.isRestart()
                && (isGitRevert(refs, rollout.notes())
                        || TargetRefMatcher.has(rollout.change().kind(), agent, refs.to()))) {
            return Optional.empty();
        }
        String desired = desired(agent);
        if (rollout.keepsConfiguration()) {
            return Optional.of(new Restart(desired, desired));
        }
        boolean runsDesired = TargetRefMatcher.has(rollout.change().kind(), agent, desired);
        return Optional.of(new Restart(runsDesired ? desired : refs.from(), refs.to()));
    }

    /**
     * Whether a commit takes back a change that has not succeeded on the agent; both references are
     * then equal. A withdrawn promotion does not count: no user requested it, and its cause may be
     * the outage that filled the queue.
     */
    private static boolean isGitRevert(RolloutTarget.Refs refs, RolloutNotes notes) {
        return refs.from().equals(refs.to()) && !notes.has(RolloutFlag.WITHDRAWAL);
    }

    /** Whether the agent has missed a revert of the fleet or in Git. */
    public static boolean isRevert(FleetView.Goal goal, MissedTarget missed) {
        return goal.purpose() == RolloutPurpose.REVERT
                || missed.isRevert()
                || isGitRevert(missed.refs(), goal.notes());
    }

    /** The agent's return, unless it had the time to report before the rollout was created. */
    public static Optional<Backlog.Return> returned(Rollout rollout, AgentView agent) {
        return returned(rollout.notes(), agent)
                .filter(each -> each.deadline().isAfter(rollout.request().createdAt()));
    }

    /**
     * @param notes of a rollout or a goal
     */
    public static Optional<Backlog.Return> returned(RolloutNotes notes, AgentView agent) {
        return notes.fleet()
                .reportInterval()
                .flatMap(interval ->
                        agent.history()
                                .longGapEndedAt()
                                .map(at -> new Backlog.Return(at, interval)));
    }

    /** The restart of an agent that missed its rollout; empty if no backlog can delay it. */
    public static Optional<Restart> guardedCatchUp(
            FleetView.Goal goal, AgentView agent, MissedTarget missed) {
        String desired = desired(agent);
        return goal.notes().fleet().reportInterval().isEmpty()
                        || isRevert(goal, missed)
                        || desired.isEmpty()
                        || TargetRefMatcher.has(RolloutKind.CONFIG, agent, missed.refs().to())
                ? Optional.empty()
                : Optional.of(new Restart(desired, missed.refs().to()));
    }

    /** The backlog for which a target has to wait now. */
    public static Optional<Backlog> holding(Rollout rollout, TargetView view, Instant now) {
        return view.agent()
                .filter(agent -> guarded(rollout, view.target(), agent).isPresent())
                .flatMap(agent ->
                        view.backlog().filter(each -> each.isCurrent(agent.link().since(), now)));
    }

    /**
     * The change of configuration that a target is about to get; empty if no exporter can delay it.
     */
    public static Optional<Restart> guardedEdit(Rollout rollout, TargetView view) {
        return view.agent()
                .flatMap(agent -> guarded(rollout, view.target(), agent))
                .filter(restart -> !restart.from().equals(restart.to()));
    }

    /** The exporter for which a target has to wait now. */
    public static Optional<ExporterWait> exporterWait(
            Rollout rollout, TargetView view, Instant now) {
        return view.exporterWait()
                .filter(each -> each.isCurrent(now) && guardedEdit(rollout, view).isPresent());
    }

    /** Present when a target has finished applying its change or its rollback, well or not. */
    public static Optional<Restarted> restarted(
            Rollout rollout, TargetView view, RolloutTarget after) {
        RolloutTarget before = view.target();
        Optional<Instant> returning = before.observations().returningSince();
        Optional<Instant> since = returning.or(before.state()::startedAt);
        if (before.state().status() != TargetStatus.IN_PROGRESS
                || after.state().status() == TargetStatus.IN_PROGRESS
                || DataFlowNotes.interval(rollout).isEmpty()
                || since.isEmpty()
                || view.agent().isEmpty()) {
            return Optional.empty();
        }
        AgentView agent = view.agent().get();
        RolloutTarget.Refs refs =
                returning.isPresent()
                        ? new RolloutTarget.Refs(before.refs().to(), before.refs().from())
                        : before.refs();
        // A new process reports its health; an agent that had the change already does not.
        boolean isConfirmed =
                (rollout.isRestart()
                                ? agent.history().restartedAt().isPresent()
                                : TargetRefMatcher.has(rollout.change().kind(), agent, refs.to()))
                        && agent.running()
                                .health()
                                .filter(health -> health.at().isAfter(since.get()))
                                .isPresent();
        return Optional.of(
                new Restarted(
                        before,
                        rollout.keepsConfiguration()
                                ? unchanged(agent)
                                : new Restart(refs.from(), refs.to()),
                        since.get(),
                        isConfirmed,
                        Instant.MIN));
    }

    /**
     * Present when {@code rollbackFailedAgents} restarts a connected agent that runs the change.
     * The rollout does not follow a failed target any further, so the agent's last report has to
     * do.
     */
    public static Optional<Restarted> rolledBack(
            Rollout rollout, TargetView view, RolloutTarget failed, Instant now) {
        RolloutTarget.Refs refs = failed.refs();
        boolean restarts =
                failed.observations().mark() == Observations.Mark.ROLLED_BACK
                        && DataFlowNotes.interval(rollout).isPresent()
                        && view.agent()
                                .filter(agent -> agent.link().online())
                                .filter(agent ->
                                        TargetRefMatcher.has(
                                                rollout.change().kind(), agent, refs.to()))
                                .isPresent();
        return failed.state()
                .startedAt()
                .filter(_ -> restarts)
                .map(startedAt ->
                        new Restarted(
                                failed,
                                rollout.keepsConfiguration()
                                        ? unchanged(view.agent().orElseThrow())
                                        : new Restart(refs.to(), refs.from()),
                                now,
                                true,
                                startedAt));
    }

    private static Restart unchanged(AgentView agent) {
        return new Restart(desired(agent), desired(agent));
    }

    private static String desired(AgentView agent) {
        return agent.wanted().desired().map(ConfigHash::hex).orElse("");
    }
}
