/**
 * Rollouts over days in milliseconds: replicas, agents, operators and Git act at random, decided
 * about by the real code, and rules that must always hold are checked after each step.
 */
@NullMarked
package dev.myriarch.delivery.rollout.simulation;

import org.jspecify.annotations.NullMarked;
