/**
 * The objects of the repository (fleets, blueprints, rollout policies, executors, inventories),
 * their issues, and the matching of agents to fleets. Start with {@link Snapshot}, which holds one
 * revision.
 */
@NullMarked
package dev.myriarch.fleet.gitops.model;

import org.jspecify.annotations.NullMarked;
