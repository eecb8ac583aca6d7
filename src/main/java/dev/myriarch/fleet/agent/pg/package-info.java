/**
 * The agent inventory in PostgreSQL: report writes, lists and counts. Start with {@link
 * AgentStorePg}.
 */
@NullMarked
package dev.myriarch.fleet.agent.pg;

import org.jspecify.annotations.NullMarked;
