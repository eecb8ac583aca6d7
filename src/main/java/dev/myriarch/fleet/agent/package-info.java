/**
 * The agent inventory: what each agent reports, what is assigned to it, its events, and the store
 * port. Start with {@link Agent} and {@link AgentStore}.
 */
@NullMarked
package dev.myriarch.fleet.agent;

import org.jspecify.annotations.NullMarked;
