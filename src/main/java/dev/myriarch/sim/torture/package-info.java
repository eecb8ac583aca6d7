/**
 * Robustness tests for any OpAMP server: malformed messages, misbehaving connections and lost
 * state, each with a pass or fail result. Start with {@link Torture}.
 */
@NullMarked
package dev.myriarch.sim.torture;

import org.jspecify.annotations.NullMarked;
