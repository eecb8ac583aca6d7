package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Reads what planner and engine decide on. A view may be put together from several statements: what
 * changes a rollout gives it a new {@link Rollout.State#updatedAt}, and a decision on an older one
 * is not written. Thread-safe.
 */
public interface RolloutViews {
    /** The targets that a decision about {@code event} looks at; empty without such a rollout. */
    Optional<RolloutView> view(RolloutId id, EngineEvent event, RolloutView.Surroundings around);

    /** The view with only these targets, for showing why they wait. */
    Optional<RolloutView> view(
            RolloutId id, List<AgentId> targets, RolloutView.Surroundings around);

    /** The same rollout with these targets. */
    RolloutView with(RolloutView view, List<AgentId> targets);

    /** The same rollout with all the targets that a tick needs. */
    RolloutView whole(RolloutView view);

    /** Which targets those are, in the order in which they may start. */
    SequencedMap<AgentId, TargetStatus> statuses(Rollout rollout);

    /** The agents of the waiting targets that an executor was asked for. */
    List<AgentId> requested(Rollout rollout);

    /** The agents of the targets that a decision about {@code event} looks at. */
    List<AgentId> needed(Rollout rollout, EngineEvent event);

    /** The agents of the targets that are {@link Rollout#unsettled}, in all waves. */
    List<AgentId> unsettled(Rollout rollout);

    /**
     * What the page of a rollout needs: the view of a tick, or of a large rollout a few hundred
     * targets that stand for the others.
     */
    Optional<RolloutView> shown(RolloutId id, RolloutView.Surroundings around);

    /**
     * The live rollout of a fleet with the targets that the planner looks at: of configurations one
     * that is to get something else by now, if there is one, of versions those that an executor may
     * be working on, without their agents.
     */
    Optional<RolloutView> live(String fleet, RolloutKind kind, RolloutView.Surroundings around);

    /**
     * What a list needs, in which each rollout may have thousands of targets: none of them, or one
     * that its executor holds up while nothing moves.
     */
    RolloutView listed(Rollout rollout, RolloutView.Surroundings around);

    /** The targets of a rollout that were not started, counted by wave and time zone. */
    List<Estimate.TargetGroup> waiting(RolloutId id, PolicySnapshot policy);

    /**
     * How many agents of these fleets report which time zone, the empty one for none.
     *
     * @param attribute that names the zone
     */
    Map<String, Long> zones(List<String> fleets, String attribute);

    /**
     * Live rollouts in which something may be due, the oldest first.
     *
     * @param mark of the call before; without one there is no news
     */
    List<Moving> moving(Optional<String> mark);

    /**
     * A live rollout.
     *
     * @param state another one as soon as the rollout or its targets have changed
     * @param news agents of open targets whose rows or updaters have changed since the call before
     * @param mark for the next call, the same in all rollouts
     */
    record Moving(RolloutId id, String state, List<AgentId> news, String mark) {
        public Moving {
            news = List.copyOf(news);
        }
    }

    /** Fleets with a live rollout of configurations, or with agents that lack theirs. */
    Set<String> fleetsWithOpenConfigs();

    /**
     * Fleets whose live rollout of configurations is known to need no plan: every agent that lacks
     * its configuration is a target, every target is a member that is assigned what the rollout
     * brings, and no approval follows a skipped target.
     */
    Set<String> fleetsCoveredByRollout();

    /**
     * The agents of a fleet that are not offered what the active revision renders for them, except
     * where the rollout of just that was stopped. If there are any and no rollout covers them, also
     * the agents that got it from an unfinished rollout.
     *
     * @param policy names the attributes that the views need
     * @param covering a rollout whose targets are left out
     */
    List<FleetView.Candidate> withOpenConfigs(
            String fleet, PolicySnapshot policy, Optional<RolloutId> covering);

    /**
     * These agents, whatever they are offered and wherever they belong, with their newest targets
     * in the fleet.
     */
    List<FleetView.Candidate> candidates(
            String fleet, PolicySnapshot policy, Collection<AgentId> agents);

    /**
     * Those of the agents whose newest target, in any fleet, never started and was behind an
     * approval that nobody gave. The wait ends when {@code fleet} completes a later rollout, or has
     * a later revision that needs none.
     */
    Set<AgentId> unapproved(String fleet, RolloutKind kind, List<AgentId> agents);

    /**
     * Of each agent of the fleet, the newest target that one of these completed rollouts skipped as
     * offline. It leaves out agents that are offered that configuration, that are offline and
     * assigned another one, that a live rollout has as a target, for which a later rollout of that
     * configuration was stopped, or that got their configuration from a later rollout.
     */
    List<MissedTarget> missed(String fleet, List<RolloutId> rollouts);

    /**
     * How many connected agents of each site have yet to apply an offer, within the policy's
     * timeout.
     */
    Map<String, Integer> applying(String fleet, PolicySnapshot policy, Instant now);

    /** Fleets with such collectors. */
    Set<String> fleetsWithOpenVersions();

    /** The collectors of a fleet that report another version than their target. */
    List<FleetView.Candidate> withOpenVersions(
            String fleet, PolicySnapshot policy, Optional<RolloutId> covering);

    /** The collectors of a fleet that may run another distribution. Reads the whole fleet. */
    List<FleetView.Candidate> onOtherDistribution(
            String fleet, FleetView.Goal goal, Optional<RolloutId> covering);

    /**
     * The collectors of a fleet whose hosts have another version of a host package than the goal.
     *
     * @param onlyAccepting leaves out the hosts that do not accept the package
     */
    List<FleetView.Candidate> lackingHostPackage(
            String fleet,
            HostPackage hostPackage,
            FleetView.Goal goal,
            Optional<RolloutId> covering,
            boolean onlyAccepting);

    /**
     * The fleets with a host that accepts the package and lacks the fleet's version.
     *
     * @param versions by fleet
     */
    List<String> fleetsLacking(HostPackage hostPackage, Map<String, String> versions);

    /** The Bridges of a fleet, whose collectors are updated elsewhere. */
    List<AgentId> bridges(String fleet);

    /**
     * Whether the rollout waits for an operator only because of agents that have left its fleet
     * again.
     */
    boolean isOfRevertedMove(Rollout rollout);
}
