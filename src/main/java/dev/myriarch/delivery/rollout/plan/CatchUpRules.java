package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.CatchUpFacts.Missed;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.MissedTarget;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.engine.ConcurrencySlots;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.StartTimes;
import dev.myriarch.delivery.rollout.policy.StartTimes.StartTime;
import dev.myriarch.delivery.rollout.policy.Zones;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when an agent gets the configuration of a completed rollout that skipped it. The offer is
 * direct when freezes, windows, concurrency limits and the agent's backlog allow. A wait that an
 * operator can override takes place in a rollout without approvals. Pure.
 */
public final class CatchUpRules {
    private CatchUpRules() {}

    /**
     * @param inRollout those of the waiting agents that need a rollout
     */
    public record Result(
            List<Change.OfferConfig> offers, List<CatchUpWait> waits, List<Candidate> inRollout) {}

    /** The agents that have to catch up, now or later. */
    public static List<Missed> missed(FleetView view) {
        Map<AgentId, Missed> missed = new LinkedHashMap<>();
        for (Candidate each : view.candidates()) {
            each.latest()
                    .filter(latest -> missedAssigned(view, each, latest.target().refs().to()))
                    .map(latest ->
                            new MissedTarget(
                                    each.agent().id(),
                                    latest.target().refs(),
                                    latest.isRevert(),
                                    latest.isSkippedUnproven()))
                    .ifPresent(target -> missed.put(target.agent(), new Missed(each, target)));
        }
        view.catchUp()
                .beforeStop()
                .forEach(each -> missed.putIfAbsent(each.target().agent(), each));
        return List.copyOf(missed.values());
    }

    private static boolean missedAssigned(FleetView view, Candidate candidate, String config) {
        AgentView agent = candidate.agent();
        return view.goal().isPresent()
                && agent.fleet().equals(Optional.of(view.fleet()))
                && agent.wanted().error().isEmpty()
                && TargetRefMatcher.is(agent.wanted().assigned(), config)
                && !TargetRefMatcher.is(agent.wanted().desired(), config)
                && RolloutNeed.of(view.kind(), candidate, config, Optional.empty())
                        == RolloutNeed.CATCH_UP
                && (!OfflineFleet.missedUnprovenChange(view, candidate)
                        || TargetRefMatcher.has(view.kind(), agent, config));
    }

    public static Result decide(FleetView view, Instant now) {
        if (view.goal().isEmpty()) {
            return new Result(List.of(), List.of(), List.of());
        }
        Pass pass = new Pass(view, view.goal().get(), now);
        missed(view).forEach(pass::decide);
        return new Result(
                List.copyOf(pass.offers), List.copyOf(pass.waits), List.copyOf(pass.inRollout));
    }

    /**
     * Offers a new revert to its offline targets that have an offer pending. They would otherwise
     * apply the reverted change when they connect, until a rollout completes without them. A hotfix
     * has run nowhere yet, so it waits for its waves.
     */
    static List<Change.OfferConfig> replacePendingOffers(FleetView view, Change.Create create) {
        FleetView.Goal goal = view.goal().orElseThrow();
        if (goal.purpose() != RolloutPurpose.REVERT
                || HotfixId.parse(goal.to()).isPresent()
                || goal.policy().gates().oneAtATime()) {
            return List.of();
        }
        long wavesBeforeApproval =
                create.rollout().waves().stream()
                        .takeWhile(each -> !each.requireApproval())
                        .count();
        Set<AgentId> approved =
                create.targets().stream()
                        .filter(target -> target.wave() < wavesBeforeApproval)
                        .map(RolloutTarget::agent)
                        .collect(Collectors.toSet());
        return view.candidates().stream()
                .map(Candidate::agent)
                .filter(agent -> approved.contains(agent.id()) && !agent.link().online())
                // After a restore, the last report may be older than what the agent runs.
                .filter(agent -> agent.wanted().restore() == AgentView.Restore.NONE)
                .filter(CatchUpRules::hasUnreceivedOffer)
                .map(agent ->
                        new Change.OfferConfig(
                                agent.id(),
                                view.fleet(),
                                agent.wanted().desired(),
                                agent.wanted().assigned().orElseThrow()))
                .toList();
    }

    /** The agent restarts anyway when it connects, and would do so with an outdated change. */
    private static boolean hasUnreceivedOffer(AgentView agent) {
        Optional<ConfigHash> received =
                agent.running().config().flatMap(Reported.RemoteConfig::hash);
        // A supervisor that has rolled a rejected offer back reports its previous hash too.
        return received.isPresent()
                && !received.equals(agent.wanted().desired())
                && agent.wanted().failed().isEmpty();
    }

    /** The goal of a rollout that has only agents that catch up. */
    static FleetView.Goal goal(FleetView.Goal goal) {
        return new FleetView.Goal(
                goal.purpose(),
                goal.from(),
                goal.to(),
                goal.origin(),
                goal.by(),
                "agents that were offline catch up with a completed rollout",
                goal.policy().forCatchUp(),
                goal.notes().with(RolloutFlag.CATCH_UP));
    }

    private static final class Pass {
        private final FleetView view;
        private final FleetView.Goal goal;
        private final Instant now;
        private final ConcurrencySlots slots;
        private final Map<String, StartTime> startTimes = new HashMap<>();
        private final List<Change.OfferConfig> offers = new ArrayList<>();
        private final List<CatchUpWait> waits = new ArrayList<>();
        private final List<Candidate> inRollout = new ArrayList<>();

        Pass(FleetView view, FleetView.Goal goal, Instant now) {
            this.view = view;
            this.goal = goal;
            this.now = now;
            Map<String, Integer> applying = view.catchUp().applying();
            int total = applying.values().stream().mapToInt(Integer::intValue).sum();
            this.slots = new ConcurrencySlots(goal.policy(), total).besides(applying);
        }

        void decide(Missed missed) {
            AgentView agent = missed.candidate().agent();
            String config = missed.target().refs().to();
            Optional<Code> obstacle = obstacle(missed);
            if (obstacle.isEmpty()) {
                if (agent.link().online()) {
                    slots.take(agent.place().site());
                }
                offers.add(
                        new Change.OfferConfig(
                                agent.id(),
                                view.fleet(),
                                agent.wanted().desired(),
                                new ConfigHash(config)));
                return;
            }
            StartTime time = startTime(agent);
            waits.add(
                    new CatchUpWait(
                            agent.id(),
                            missed.candidate().hostName(),
                            obstacle.get(),
                            obstacle.equals(time.obstacle()) ? time.next() : Optional.empty()));
            // A rollout brings only what is assigned, which may be a stopped change.
            if (needsRollout(agent, obstacle.get())
                    && TargetRefMatcher.is(agent.wanted().assigned(), config)) {
                inRollout.add(missed.candidate());
            }
        }

        private Optional<Code> obstacle(Missed missed) {
            AgentView agent = missed.candidate().agent();
            if (TargetRefMatcher.has(view.kind(), agent, missed.target().refs().to())) {
                // This withdraws an offer that the agent has not received, and restarts nothing.
                return Optional.empty();
            }
            if (goal.policy().gates().oneAtATime()) {
                // Only a rollout knows when the restart of a peer has ended.
                return Optional.of(agent.link().online() ? Code.CONCURRENCY : Code.OFFLINE);
            }
            if (BacklogRules.isRevert(goal, missed.target())) {
                return Optional.empty();
            }
            if (view.catchUp().held().contains(agent.id())) {
                return Optional.of(agent.link().online() ? Code.OTHER_ROLLOUT : Code.OFFLINE);
            }
            Optional<Code> closed = startTime(agent).obstacle();
            if (!agent.link().online()) {
                // It would apply an offer whenever it connects.
                return (awaitsFix(missed) || hasUnreceivedOffer(agent)) && closed.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Code.OFFLINE);
            }
            return closed.or(() -> backlog(agent).map(_ -> Code.BACKLOG))
                    .or(() -> slots.obstacle(agent.place().site()));
        }

        /**
         * The change of an unfinished rollout may bring the host down again before it can report.
         */
        private static boolean awaitsFix(Missed missed) {
            return missed.candidate()
                    .latest()
                    .filter(latest ->
                            latest.target().observations().before() == Observations.Before.HARMED)
                    .isPresent();
        }

        private boolean needsRollout(AgentView agent, Code obstacle) {
            return switch (obstacle) {
                // The rollout of a held change starts paused.
                case FREEZE, OTHER_ROLLOUT -> true;
                case BACKLOG -> !backlog(agent).orElseThrow().isUnknown();
                case CONCURRENCY -> goal.policy().gates().oneAtATime();
                default -> false;
            };
        }

        private Optional<Backlog> backlog(AgentView agent) {
            return Optional.ofNullable(view.catchUp().backlogs().get(agent.id()))
                    .filter(each -> each.isCurrent(agent.link().since(), now));
        }

        private StartTime startTime(AgentView agent) {
            PolicySnapshot.Windows windows = goal.policy().windows();
            return startTimes.computeIfAbsent(
                    agent.place().timezone(),
                    zone ->
                            StartTimes.ofAgent(
                                    windows.windows(),
                                    goal.policy().gates().freezes(),
                                    Zones.of(zone, windows.defaultTimezone()),
                                    now));
        }
    }
}
