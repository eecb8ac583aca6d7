package dev.myriarch.platform.live.api;

import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.live.LiveEvent;
import java.util.List;

/**
 * The events that a client subscribed to, among those that it may see.
 *
 * @param topics first words of event names; empty: all
 * @param ids of agents and rollouts, and names of fleets; empty: all
 */
record EventFilter(Role role, List<String> topics, List<String> ids) {
    private static final String AUDIT = "audit";

    static EventFilter of(Role role, Query query) {
        return new EventFilter(role, query.texts("topics"), query.texts("ids"));
    }

    /**
     * An event without a topic asks for a reload. Every client gets it, because the missed events
     * are unknown.
     */
    boolean include(LiveEvent event) {
        String topic = event.name().substring(0, Math.max(0, event.name().indexOf('.')));
        if (topic.isEmpty()) {
            return true;
        }
        boolean isWanted = topics.isEmpty() || topics.contains(topic);
        boolean isPermitted = !topic.equals(AUDIT) || role.permits("audit:read");
        return isWanted && isPermitted && isAbout(event.about());
    }

    private boolean isAbout(LiveEvent.About about) {
        return ids.isEmpty()
                || switch (about) {
                    case LiveEvent.About.Everybody() -> true;
                    case LiveEvent.About.Agent(var id) -> ids.contains(id.toString());
                    case LiveEvent.About.Rollout(var id) -> ids.contains(id.toString());
                    case LiveEvent.About.Fleet(String name) -> ids.contains(name);
                };
    }
}
