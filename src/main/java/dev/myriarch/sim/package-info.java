/**
 * The simulator, which runs a fleet of simulated agents against a server: its commands, fleet
 * profiles, scenarios and fault injection. Start with {@link MyriarchSim}, then {@link Simulation}
 * and {@link AgentDriver}.
 */
@NullMarked
package dev.myriarch.sim;

import org.jspecify.annotations.NullMarked;
