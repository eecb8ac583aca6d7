/**
 * Models of how a supervisor with its collector, and an updater, behave towards a server. They use
 * no clock, network or disk. Start with {@link SimulatedAgent} and {@link Supervisor}.
 */
@NullMarked
package dev.myriarch.sim.agent;

import org.jspecify.annotations.NullMarked;
