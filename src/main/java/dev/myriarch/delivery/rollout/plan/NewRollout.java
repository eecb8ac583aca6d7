package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Observations.Before;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.RolloutTarget.Refs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.decision.LastGood;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.plan.WaveAssignment.Availability;
import dev.myriarch.delivery.rollout.plan.WaveAssignment.Member;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts a new rollout together. */
final class NewRollout {
    private NewRollout() {}

    static Change.Create of(FleetView view, Goal goal, List<Candidate> members, Instant now) {
        boolean isAfterOutage = OfflineFleet.hasReturned(view, members);
        List<Member> ranked = ranked(view, goal, members, now);
        if (isAfterOutage
                || (OfflineFleet.returnsInWaves(view)
                        && ranked.stream()
                                .allMatch(each -> each.availability() == Availability.OFFLINE))) {
            ranked = ranked.stream().map(Member::expected).toList();
        }
        List<RolloutPolicy.Wave> declared = policy(view, goal, ranked).waves();
        WaveSplit split =
                WaveSplit.of(
                        declared,
                        WaveAssignment.assign(view.nextId(), declared, ranked, view.unapproved()),
                        ranked);
        PolicySnapshot policy = goal.policy().withWaves(split.waves());
        List<List<AgentId>> assigned = split.agents();
        Map<AgentId, Candidate> byId =
                members.stream()
                        .collect(Collectors.toMap(each -> each.agent().id(), Function.identity()));
        OptionalInt unchecked =
                losesCheck(view, goal)
                        ? withAgents(assigned).skip(1).findFirst()
                        : OptionalInt.empty();
        OptionalInt carried = carriedApproval(view, goal, policy, assigned, unchecked);
        List<Rollout.Wave> waves = new ArrayList<>();
        List<RolloutTarget> targets = new ArrayList<>();
        for (int wave = 0; wave < assigned.size(); wave++) {
            waves.add(
                    wave(
                            policy.waves().get(wave),
                            assigned.get(wave).isEmpty(),
                            List.of(unchecked, carried).contains(OptionalInt.of(wave))));
            for (AgentId agent : assigned.get(wave)) {
                Candidate candidate = byId.get(agent);
                if (candidate != null) {
                    targets.add(target(view, candidate, wave, now));
                }
            }
        }
        RolloutNotes notes =
                goal.notes()
                        .withIf(DistributionMoves.movesAny(targets), RolloutFlag.DISTRIBUTION_MOVE)
                        .withIf(isAfterOutage, RolloutFlag.AFTER_OUTAGE)
                        .withPlan(plan -> plan.withApprovals(unchecked, carried));
        Rollout rollout =
                new Rollout(
                        view.nextId(),
                        new Rollout.Change(
                                view.kind(), view.fleet(), from(view, goal, targets), goal.to()),
                        new Rollout.Request(
                                goal.purpose(), goal.origin(), goal.by(), goal.reason(), now),
                        PolicyJson.write(policy),
                        notes,
                        Rollout.State.created(now),
                        waves);
        // In a wave that runs anyway, so that no canary wave consists of them.
        withAgents(assigned)
                .max()
                .ifPresent(wave -> targets.addAll(IneligibleHosts.skipped(view, wave, now)));
        return new Change.Create(rollout, targets);
    }

    /**
     * The wave that needs an approval because it would start an agent that was waiting for one. A
     * policy that no longer has approvals, as that of an expedited revert, asks for none.
     */
    private static OptionalInt carriedApproval(
            FleetView view,
            Goal goal,
            PolicySnapshot policy,
            List<List<AgentId>> assigned,
            OptionalInt unchecked) {
        IntPredicate asks =
                wave ->
                        policy.waves().get(wave).requireApproval()
                                || unchecked.equals(OptionalInt.of(wave));
        int firstApproval =
                IntStream.range(0, assigned.size())
                        .filter(asks)
                        .findFirst()
                        .orElse(losesCheck(view, goal) ? assigned.size() : 0);
        return IntStream.range(0, firstApproval)
                .filter(wave -> assigned.get(wave).stream().anyMatch(view.unapproved()::contains))
                .findFirst();
    }

    private static List<Member> ranked(
            FleetView view, Goal goal, List<Candidate> members, Instant now) {
        Instant servedSince =
                members.stream()
                        .map(each -> each.agent().link())
                        .filter(AgentView.Link::online)
                        .map(AgentView.Link::since)
                        .min(Instant::compareTo)
                        .orElse(now);
        Duration grace = goal.policy().timing().offlineGracePeriod();
        return members.stream()
                .map(each ->
                        new Member(
                                each.agent().id(),
                                awaitsFix(view, each)
                                        ? Availability.AWAITING_FIX
                                        : Availability.of(each.agent(), grace, servedSince, now),
                                each.attributes(),
                                view.canaries().rank(each.agent().id())))
                .toList();
    }

    /** The version before, when all agents have the same one: new hosts begin there as well. */
    private static String from(FleetView view, Goal goal, List<RolloutTarget> targets) {
        if (!view.kind().isVersioned()) {
            return goal.from();
        }
        List<String> versions =
                targets.stream().map(target -> target.refs().from()).distinct().toList();
        return versions.size() == 1 ? versions.getFirst() : "";
    }

    /** If the change removes the data flow check, the wave after the canary needs an approval. */
    private static boolean losesCheck(FleetView view, Goal goal) {
        return view.canaries().losesTelemetry()
                && !goal.notes().has(RolloutFlag.CATCH_UP)
                && goal.notes().fleet().reportInterval().isEmpty()
                && goal.purpose() == RolloutPurpose.CHANGE;
    }

    /** A change that removes the check gets a canary if the policy puts all agents in one wave. */
    private static PolicySnapshot policy(FleetView view, Goal goal, List<Member> members) {
        PolicySnapshot policy = goal.policy();
        if (!losesCheck(view, goal) || members.size() < 2) {
            return policy;
        }
        int[] used =
                withAgents(
                                WaveAssignment.assign(
                                        view.nextId(), policy.waves(), members, view.unapproved()))
                        .toArray();
        return used.length == 1 ? policy.withCanaryBefore(used[0]) : policy;
    }

    private static IntStream withAgents(List<List<AgentId>> waves) {
        return IntStream.range(0, waves.size()).filter(wave -> !waves.get(wave).isEmpty());
    }

    private static Rollout.Wave wave(
            RolloutPolicy.Wave declared, boolean isEmpty, boolean hasExtraApproval) {
        return Rollout.Wave.planned(
                declared.name(),
                declared.requireApproval() || hasExtraApproval,
                isEmpty ? WaveStatus.SKIPPED : WaveStatus.PENDING);
    }

    static RolloutTarget target(FleetView view, Candidate candidate, int wave, Instant now) {
        AgentView agent = candidate.agent();
        Refs refs =
                switch (view.kind()) {
                    case CONFIG ->
                            view.goal()
                                            .filter(goal ->
                                                    goal.purpose() == RolloutPurpose.RESTART)
                                            .isPresent()
                                    ? new Refs(
                                            hex(agent.wanted().desired()),
                                            hex(agent.wanted().desired()))
                                    : new Refs(
                                            LastGood.config(candidate),
                                            hex(agent.wanted().assigned()));
                    case VERSION -> DistributionMoves.refs(view.goal().orElseThrow(), agent);
                    case SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                            new Refs(
                                    TargetRefMatcher.hostVersion(agent),
                                    view.goal().orElseThrow().to());
                };
        RolloutTarget planned =
                RolloutTarget.planned(agent.id(), wave, candidate.hostName(), refs, now);
        return planned.with(
                planned.state(),
                Observations.planned(before(candidate)).marked(mark(view, candidate, refs)));
    }

    private static Observations.Mark mark(FleetView view, Candidate candidate, Refs refs) {

        return isUnproven(view, candidate, refs)
                ? Observations.Mark.UNPROVEN
                : Observations.Mark.NONE;
    }

    /** Not in a revert, whose rollback would give the reverted change to further agents. */
    private static boolean isUnproven(FleetView view, Candidate candidate, Refs refs) {
        String offered = hex(candidate.agent().wanted().desired());
        return view.kind() == RolloutKind.CONFIG
                && view.goal().filter(goal -> goal.purpose() == RolloutPurpose.CHANGE).isPresent()
                && !List.of("", refs.to(), offered).contains(refs.from())
                && candidate.latest().filter(NewRollout::wasLeftUnfinished).isPresent();
    }

    /** What a completed rollout has brought is good, also for agents that missed it. */
    private static boolean wasLeftUnfinished(LatestTarget latest) {
        RolloutTarget target = latest.target();
        return latest.status() != RolloutStatus.COMPLETED
                && (target.state().attempt() > 0 || target.observations().isUnproven());
    }

    /**
     * An unfinished earlier rollout may have harmed the agent, unless the agent was already
     * unhealthy before that rollout.
     */
    private static Before before(Candidate candidate) {
        boolean isHarmed =
                candidate
                        .latest()
                        .filter(latest -> latest.status() != RolloutStatus.COMPLETED)
                        .map(LatestTarget::target)
                        .filter(target ->
                                switch (target.observations().before()) {
                                    case WELL -> target.state().startedAt().isPresent();
                                    case HARMED -> true;
                                    case UNWELL, REJECTING -> false;
                                })
                        .isPresent();
        return isHarmed ? Before.HARMED : Before.WELL;
    }

    /** An agent whose supervisor restored a working configuration does not wait for a fix. */
    private static boolean awaitsFix(FleetView view, Candidate candidate) {
        AgentView agent = candidate.agent();
        boolean hasRecovered =
                agent.wanted().failed().isPresent() && TargetRefMatcher.isHealthy(agent);
        return view.kind() == RolloutKind.CONFIG
                && agent.link().online()
                && !hasRecovered
                && before(candidate) == Before.HARMED
                && candidate
                        .latest()
                        .map(LatestTarget::target)
                        .filter(target ->
                                target.state().status() == TargetStatus.FAILED
                                        || target.observations().isSuspect())
                        .filter(target ->
                                TargetRefMatcher.is(agent.wanted().desired(), target.refs().to()))
                        .isPresent();
    }

    private static String hex(Optional<ConfigHash> hash) {
        return hash.map(ConfigHash::hex).orElse("");
    }
}
