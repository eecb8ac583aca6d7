/**
 * The OpAMP connections of simulated agents, over WebSocket or HTTP polling. Start with {@link
 * Target} and {@link SimConnection}.
 */
@NullMarked
package dev.myriarch.sim.connection;

import org.jspecify.annotations.NullMarked;
