package dev.myriarch.delivery.recovery.commit;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.LaterStages;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.controller.MaskingConsents;
import dev.myriarch.delivery.rollout.controller.OwnCommits;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import dev.myriarch.delivery.rollout.marks.AdvanceAcceptance;
import dev.myriarch.delivery.rollout.marks.FailureAcceptance;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.platform.domain.FleetScope;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Accepts the findings and failures of the rollouts that brought a commit to a fleet. Thread-safe.
 *
 * @param actor carries out an operator's request on a rollout
 */
public record CommitAcceptance(
        FailureAcceptance failures,
        AdvanceAcceptance inAdvance,
        RolloutStore rollouts,
        RolloutCommits links,
        CommitHistory history,
        BiConsumer<RolloutId, EngineEvent.Requested> actor) {
    /**
     * @param scope limits the later stages
     */
    public FleetAction plan(Snapshot active, AppliedCommit commit, String fleet, FleetScope scope) {
        List<Mark> open = failures.open(fleet);
        List<Rollout> stopped =
                Stream.concat(
                                rollouts.live(fleet).stream().map(Rollout::id),
                                open.stream().map(each -> new RolloutId(each.rollout())))
                        .distinct()
                        .flatMap(id -> rollouts.find(id).stream())
                        .toList();
        List<Rollout> own = bringing(commit, stopped);
        List<Rollout> paused =
                own.stream().filter(each -> each.state().status() == RolloutStatus.PAUSED).toList();
        List<FleetAction.Pause> pauses =
                paused.stream()
                        .flatMap(rollout ->
                                DataFlowNotes.acceptable(rollout).stream()
                                        .map(each -> new FleetAction.Pause(rollout.id(), each)))
                        .toList();
        List<Mark> marks =
                open.stream()
                        .filter(mark ->
                                own.stream()
                                        .anyMatch(each -> each.id().uuid().equals(mark.rollout())))
                        .toList();
        if (pauses.isEmpty() && marks.isEmpty()) {
            return new FleetAction.Skip(
                    fleet,
                    FleetAction.Reason.NONE,
                    "the commit has no open failure in fleet "
                            + fleet
                            + (open.isEmpty()
                                    ? ""
                                    : "; list the fleet's other failures with: myrctl fleet accept %s --dry-run"
                                            .formatted(fleet)));
        }
        List<FleetAction.StaysPaused> staysPaused =
                paused.stream()
                        .filter(each -> !ActionRules.resumesOnAcceptance(each))
                        .map(each ->
                                new FleetAction.StaysPaused(
                                        each.id(), DataFlowNotes.hasCountedLoss(each)))
                        .toList();
        var here = new FleetAction.Accept(fleet, pauses, marks, List.of(), staysPaused);
        if (here.findings().stream().noneMatch(AdvanceAcceptance::appliesTo)) {
            return here;
        }
        List<String> later =
                LaterStages.of(active, fleet).stream()
                        .filter(commit.fleets()::containsKey)
                        .filter(scope::changes)
                        .toList();
        return new FleetAction.Accept(fleet, pauses, marks, later, staysPaused);
    }

    /**
     * The rollouts that deliver the commit, or that may deliver its move of hosts. Where single
     * commits are not known, as for a directory, all rollouts of the commit's sync count.
     */
    private List<Rollout> bringing(AppliedCommit commit, List<Rollout> candidates) {
        OwnCommits own = OwnCommits.read(history, links, candidates);
        List<RolloutId> ofSync = links.rolloutsOf(commit.revision());
        Predicate<Rollout> hasCommit =
                each ->
                        own.of(each.id()).isEmpty()
                                ? ofSync.contains(each.id())
                                : own.of(each.id()).contains(commit.commit());
        Predicate<Rollout> mayHaveItsMove =
                each ->
                        RolloutFlag.MOVED_AGENTS.isOn(each)
                                && own.includes(each.id(), commit.revision());
        return candidates.stream().filter(hasCommit.or(mayHaveItsMove)).toList();
    }

    /** Later stages come first, because the acceptance in this fleet lets the commit reach them. */
    public void accept(
            Snapshot active,
            AppliedCommit commit,
            FleetAction.Accept action,
            Person by,
            String reason) {
        for (String later : action.laterFleets()) {
            inAdvance.accept(
                    commit.change().sha(),
                    later,
                    action.findings().stream()
                            .filter(each -> each.subject().maskingLoss().isEmpty())
                            .toList(),
                    by.reference(),
                    reason);
        }
        for (FleetAction.Pause pause : action.pauses()) {
            actor.accept(
                    pause.rollout(),
                    new EngineEvent.Requested(
                            OperatorAction.ACCEPT_FINDING,
                            by,
                            reason,
                            pause.finding().subject().exactId()));
        }
        var consents = new MaskingConsents(rollouts, active, action.laterFleets()::contains);
        action.pauses().stream()
                .map(FleetAction.Pause::rollout)
                .distinct()
                .flatMap(id -> rollouts.find(id).stream())
                .forEach(each -> consents.passOn(each, by.reference()));
        FailureAcceptance.Result _ =
                failures.accept(
                        active,
                        action.fleet(),
                        action.marks().stream().map(Mark::id).toList(),
                        by.reference(),
                        reason);
    }
}
