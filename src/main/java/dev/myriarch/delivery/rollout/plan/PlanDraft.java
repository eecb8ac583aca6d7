package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.StatusCause;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.engine.OperatorSteps;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of one plan. Confined to it. */
final class PlanDraft {
    private static final int REVISION_DIGITS = 12;

    private final FleetView view;
    private final Instant now;
    private final List<Change> changes = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private String reason = "";

    PlanDraft(FleetView view, Instant now) {
        this.view = view;
        this.now = now;
    }

    Decision plan(Set<AgentId> unverified) {
        Optional<RolloutView> live = view.live();
        if (live.filter(this::isUntouchable).isPresent()) {
            return Decision.nothing(
                    Optional.empty(), "an operator has to resolve the previous rollout");
        }
        if (live.filter(each -> each.rollout().isRestart()).isPresent()) {
            // Replacing it would leave the agents that the change does not affect unrestarted.
            return Decision.nothing(Optional.empty(), "changes wait for the restart of the fleet");
        }
        Optional<String> outdated = live.flatMap(each -> SupersedeRules.why(view, each));
        outdated.ifPresent(why -> supersede(live.orElseThrow(), why));
        Optional<RolloutId> ended =
                outdated.isPresent() ? live.map(each -> each.rollout().id()) : Optional.empty();
        List<Candidate> unchanged = lacking(ended);
        List<Candidate> returned = catchUp(unchanged);
        List<Candidate> lacking = Stream.concat(unchanged.stream(), returned.stream()).toList();
        Optional<RolloutId> rollout = Optional.empty();
        if (live.isPresent() && outdated.isEmpty()) {
            rollout = Optional.of(live.get().rollout().id());
            if (RolloutFlag.CATCH_UP.isOn(live.get().rollout())) {
                // Any other agent would bypass the waves and approvals.
                addLate(live.get(), returned);
            } else if (isOfThisCommit(live.get()) && !hasOutlastedItsPin(live.get())) {
                addLate(live.get(), lacking);
            }
        } else if (!lacking.isEmpty()
                || view.candidates().stream()
                        .anyMatch(each -> UnjudgedAgents.isAmong(view, each, unverified))) {
            rollout = Optional.of(view.nextId());
            Goal goal = view.goal().orElseThrow();
            List<Candidate> members = UnjudgedAgents.addTo(lacking, view, ended, unverified);
            create(members.size() == returned.size() ? CatchUpRules.goal(goal) : goal, members);
        }
        record(rollout);
        return new Decision(changes, effects, Optional.empty(), reason);
    }

    Decision planRequested() {
        Goal goal = view.goal().orElseThrow();
        view.live()
                .ifPresent(live ->
                        supersede(live, "an undo returned the fleet to " + words(goal.to())));
        List<Candidate> members =
                view.candidates().stream()
                        .filter(each ->
                                goal.purpose() == RolloutPurpose.RESTART
                                        || wanted(goal, each.agent()).isPresent())
                        .toList();
        if (!members.isEmpty()) {
            offer(CatchUpRules.replacePendingOffers(view, create(goal, members)));
        }
        return new Decision(changes, effects, Optional.empty(), reason);
    }

    Decision planEnd(String why) {
        view.live().ifPresent(live -> supersede(live, why));
        return ended();
    }

    /** The same for a live rollout, with a code for the reason. */
    Decision planEnd(String why, StatusCause cause) {
        RolloutView live = view.live().orElseThrow();
        Rollout.State state = live.rollout().state();
        var note =
                new RolloutChange.SetProgress(
                        state.status(),
                        state.currentWave(),
                        state.wakeAt(),
                        cause.addTo(live.rollout().notes(), why));
        supersede(live, why, TargetStatus.OPEN, List.of(note));
        return ended();
    }

    private Decision ended() {
        record(Optional.empty());
        return new Decision(changes, effects, Optional.empty(), reason);
    }

    /**
     * Failed targets are cancelled too, so that an agent that moves in again gets a new rollout.
     */
    Decision planRevertedMove() {
        Set<TargetStatus> ended = EnumSet.copyOf(TargetStatus.OPEN);
        ended.add(TargetStatus.FAILED);
        supersede(
                view.live().orElseThrow(),
                "its agents have left the fleet again",
                ended,
                List.of());
        return new Decision(changes, effects, Optional.empty(), reason);
    }

    private boolean isUntouchable(RolloutView live) {
        return switch (live.rollout().state().status()) {
            // The old value of a secret may be about to expire.
            case FAILED ->
                    view.kind() != RolloutKind.SECRETS || SupersedeRules.why(view, live).isEmpty();
            case ROLLING_BACK -> true;
            case PENDING,
                    RUNNING,
                    WAITING_APPROVAL,
                    PAUSED,
                    COMPLETED,
                    ABORTED,
                    ROLLED_BACK,
                    SUPERSEDED ->
                    false;
        };
    }

    private void supersede(RolloutView live, String why) {
        supersede(live, why, TargetStatus.OPEN, List.of());
    }

    private void supersede(
            RolloutView live, String why, Set<TargetStatus> ended, List<RolloutChange> first) {
        Rollout rollout = live.rollout();
        List<RolloutChange> writes = new ArrayList<>(first);
        writes.add(
                new RolloutChange.EndTargets(
                        ended, TargetStatus.CANCELLED, TargetReason.SUPERSEDED.text()));
        writes.add(
                new RolloutChange.SetStatus(
                        rollout.state().status(), RolloutStatus.SUPERSEDED, why));
        writes.add(new RolloutChange.AddEvent(RolloutEvent.bySystem(now, "superseded", why)));
        changes.add(new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), writes));
        OperatorSteps.cancelUpdates(live).ifPresent(effects::add);
        reason = why;
    }

    /** Offers what agents have missed, and returns those that wait for it in a rollout. */
    private List<Candidate> catchUp(List<Candidate> gettingNewer) {
        CatchUpRules.Result result = CatchUpRules.decide(view, now);
        Set<AgentId> excluded =
                gettingNewer.stream().map(each -> each.agent().id()).collect(Collectors.toSet());
        offer(result.offers().stream().filter(each -> !excluded.contains(each.agent())).toList());
        return result.inRollout();
    }

    private void offer(List<Change.OfferConfig> offers) {
        if (!offers.isEmpty()) {
            changes.addAll(offers);
            effects.add(
                    new Effect.PushConfig(offers.stream().map(Change.OfferConfig::agent).toList()));
        }
    }

    /**
     * The agents that need a rollout with the policy's waves. One that merely missed its rollout is
     * not among them, except as {@link OfflineFleet} says.
     */
    private List<Candidate> lacking(Optional<RolloutId> ended) {
        List<Candidate> lacking = new ArrayList<>();
        Map<AgentId, String> missed = new HashMap<>();
        CatchUpRules.missed(view)
                .forEach(each -> missed.put(each.target().agent(), each.target().refs().to()));
        List<Candidate> unproven = new ArrayList<>();
        for (Candidate candidate : view.candidates()) {
            Optional<String> wanted = view.goal().flatMap(goal -> wanted(goal, candidate.agent()));
            if (wanted.isEmpty()
                    || wanted.get().equals(missed.get(candidate.agent().id()))
                    || isStopped(candidate, wanted.get())) {
                continue;
            }
            switch (RolloutNeed.of(view.kind(), candidate, wanted.get(), ended)) {
                case NONE -> {}
                case ROLL_OUT -> lacking.add(candidate);
                case CATCH_UP -> unproven.add(candidate);
            }
        }
        // As late joiners of a live rollout, they would all be in its last wave.
        if ((view.live().isEmpty() || ended.isPresent())
                && OfflineFleet.hasReturned(view, unproven)) {
            lacking.addAll(unproven);
        }
        return lacking;
    }

    /**
     * An agent that came after a rollback must not start another rollout of the same change. An
     * agent that was a target of the change is judged by that target, unless a rename has ended its
     * rollout.
     */
    private boolean isStopped(Candidate candidate, String wanted) {
        return view.stopped().contains(candidate.agent().id())
                && candidate
                        .latest()
                        .filter(latest -> latest.status() != RolloutStatus.SUPERSEDED)
                        .filter(latest -> latest.target().refs().to().equals(wanted))
                        .isEmpty();
    }

    /** What the agent is to have and has not; empty when there is nothing. */
    private Optional<String> wanted(Goal goal, AgentView agent) {
        if (!agent.fleet().equals(Optional.of(view.fleet()))) {
            return Optional.empty();
        }
        return switch (view.kind()) {
            case CONFIG ->
                    agent.wanted().error().isEmpty()
                            ? agent.wanted()
                                    .assigned()
                                    .filter(hash ->
                                            !agent.wanted().desired().equals(Optional.of(hash))
                                                    || agent.wanted().restore()
                                                            == AgentView.Restore.DUE)
                                    .map(ConfigHash::hex)
                            : Optional.empty();
            case VERSION -> {
                RolloutTarget.Refs refs = DistributionMoves.refs(goal, agent);
                yield !agent.wanted().error().isEmpty()
                                || agent.running().version().isEmpty()
                                || TargetRefMatcher.isSameVersion(refs.from(), refs.to())
                        ? Optional.empty()
                        : Optional.of(refs.to());
            }
            case SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                    Optional.of(goal.to())
                            .filter(_ -> !view.refusals().containsKey(agent.id()))
                            .filter(version ->
                                    !version.equals(TargetRefMatcher.hostVersion(agent)));
        };
    }

    private Change.Create create(Goal goal, List<Candidate> lacking) {
        Change.Create create = NewRollout.of(view, goal, lacking, now);
        changes.add(create);
        effects.add(
                new Effect.Notify(
                        view.nextId(),
                        "rollout.started",
                        "fleet %s will %s (%s)"
                                .formatted(
                                        view.fleet(),
                                        switch (goal.purpose()) {
                                            case CHANGE ->
                                                    "get "
                                                            + words(
                                                                    VersionNotes.target(
                                                                            create.rollout()));
                                            case REVERT -> "return to " + words(goal.to());
                                            case RESTART -> "be restarted";
                                        },
                                        Plural.of(lacking.size(), "agent"))));
        reason = goal.to() + " is missing on " + Plural.of(lacking.size(), "agent");
        return create;
    }

    /** A revision is as short as in the log lines of the sync that brought it. */
    private String words(String target) {
        return switch (view.kind()) {
            case CONFIG ->
                    "configuration "
                            + HotfixId.parse(target)
                                    .map(HotfixId::label)
                                    .orElse(
                                            target.substring(
                                                    0, Math.min(REVISION_DIGITS, target.length())));
            case VERSION -> "version " + target;
            case SUPERVISOR, UPDATER, CONNECTION, SECRETS -> view.kind().text() + " " + target;
        };
    }

    /**
     * A newer commit's changes to other agents get their own rollout afterwards, because they were
     * not tried or approved in this rollout. A version is the same in any commit.
     */
    private boolean isOfThisCommit(RolloutView live) {
        return view.kind().isVersioned()
                || view.goal()
                        .filter(goal -> goal.to().equals(live.rollout().change().to()))
                        .isPresent();
    }

    /**
     * The withdrawal of a promotion can end a pin while its revert runs. An agent from another
     * fleet must not join that revert, which would not pause if the agent lost its masking.
     */
    private boolean hasOutlastedItsPin(RolloutView live) {
        return live.rollout().purpose() == RolloutPurpose.REVERT
                && view.goal().filter(goal -> goal.purpose() == RolloutPurpose.REVERT).isEmpty();
    }

    private void addLate(RolloutView live, List<Candidate> lacking) {
        List<Candidate> late =
                lacking.stream()
                        .filter(each -> !LateJoiners.isTarget(live.rollout().id(), each))
                        .toList();
        if (!late.isEmpty()) {
            reason = Plural.of(late.size(), "agent") + " joined the last wave late";
            changes.add(LateJoiners.join(view, live.rollout(), late, now));
        }
    }

    /**
     * Records the version that the planner has handled, which the installation of a new host needs.
     */
    private void record(Optional<RolloutId> rollout) {
        String version = view.goal().map(Goal::to).orElse("");
        if (view.kind() == RolloutKind.VERSION
                && !view.plannedTarget().equals(Optional.of(version))) {
            changes.add(new Change.RecordPlannedTarget(view.fleet(), version, rollout));
        }
    }
}
