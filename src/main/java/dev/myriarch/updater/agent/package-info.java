/**
 * The OpAMP behavior of the updater as a pure state machine: state, event and time in, next state
 * and effects out. It uses no clock, network or disk. Start with {@link AgentDecider}.
 */
@NullMarked
package dev.myriarch.updater.agent;

import org.jspecify.annotations.NullMarked;
