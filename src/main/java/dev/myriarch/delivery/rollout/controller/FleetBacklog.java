package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import java.util.Optional;

/**
 * What a fleet has not received yet, and its rollouts since a commit.
 *
 * @param later the first configuration rollout that Git started after the commit was synced
 * @param hasUnplanned an agent lacks its assigned configuration, and no rollout has it as a target
 *     for that
 * @param stopped an aborted or rolled back rollout of the configuration that an agent lacks
 * @param lacksVersion a collector does not run the fleet's version
 * @param hasUnplannedVersion the planner has not handled that version yet, or no executor installs
 *     it
 * @param hasErrors the configuration of an agent does not render
 */
public record FleetBacklog(
        Optional<RolloutId> later,
        boolean hasUnplanned,
        Optional<RolloutId> stopped,
        boolean lacksVersion,
        boolean hasUnplannedVersion,
        boolean hasErrors) {}
