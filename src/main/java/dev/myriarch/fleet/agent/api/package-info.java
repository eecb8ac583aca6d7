/**
 * REST handlers for agents: lists, details, configurations and operator actions. Start with {@link
 * AgentHandlers}.
 */
@NullMarked
package dev.myriarch.fleet.agent.api;

import org.jspecify.annotations.NullMarked;
