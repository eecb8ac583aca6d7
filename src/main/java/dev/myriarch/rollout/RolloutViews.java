package dev.myriarch.rollout;

import dev.myriarch.domain.AgentId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /**
     * The live rollout of a fleet with the targets that the planner looks at: of configurations one
     * that is to get something else by now, if there is one, of versions all that are open.
     */
    Optional<RolloutView> live(String fleet, RolloutKind kind, RolloutView.Surroundings around);

    /**
     * What a list needs, in which each rollout may have thousands of targets: none of them, or one
     * that its executor holds up while nothing moves.
     */
    RolloutView listed(Rollout rollout, RolloutView.Surroundings around);

    /** The targets of a rollout that were not started, counted by wave and time zone. */
    List<Estimate.Crowd> waiting(RolloutId id, PolicySnapshot policy);

    /**
     * How many agents of these fleets report which time zone, the empty one for none.
     *
     * @param attribute that names the zone
     */
    Map<String, Long> zones(List<String> fleets, String attribute);

    /** Live rollouts in which something may be due, the oldest first. */
    List<Moving> moving();

    /**
     * A live rollout.
     *
     * @param state another one as soon as something has changed that a tick looks at: the rollout,
     *     its open targets, or what their agents say
     */
    record Moving(RolloutId id, String state) {}

    /** Fleets with a live rollout of configurations, or with agents that lack theirs. */
    Set<String> fleetsWithOpenConfigs();

    /**
     * The agents of a fleet that are not offered what the active revision renders for them.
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

    /** Fleets with such collectors. */
    Set<String> fleetsWithOpenVersions();

    /** The collectors of a fleet that report another version than their target. */
    List<FleetView.Candidate> withOpenVersions(String fleet, PolicySnapshot policy);

    /** The Bridges of a fleet, whose collectors are updated elsewhere. */
    List<AgentId> bridges(String fleet);
}
