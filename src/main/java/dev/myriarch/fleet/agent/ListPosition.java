package dev.myriarch.fleet.agent;

import dev.myriarch.platform.domain.AgentId;

/**
 * A place in the list of agents by host name. It stays valid when that agent is deleted or renamed.
 */
public record ListPosition(String hostName, AgentId id) {}
