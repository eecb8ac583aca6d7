package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;

/**
 * Something that happened to an agent.
 *
 * @param type text of an {@link AgentEventType}, or one of a newer version
 * @param severity text of a {@link dev.myriarch.platform.domain.Severity}
 * @param text one line for people
 */
public record AgentEvent(
        AgentId agent,
        Instant at,
        String type,
        String severity,
        String text,
        Value.Mapping details) {}
