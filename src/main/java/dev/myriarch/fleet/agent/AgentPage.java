package dev.myriarch.fleet.agent;

import java.util.List;

/**
 * One page of agents and how many match in all.
 *
 * @param items without the health tree of agents that are not unhealthy
 */
public record AgentPage(List<Agent> items, long total, int limit, int offset) {
    public AgentPage {
        items = List.copyOf(items);
    }
}
