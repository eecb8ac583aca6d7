package dev.myriarch.platform.live;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Something that a client may want to read again.
 *
 * @param name event type
 * @param data a JSON object in one line
 * @param about decides who may hear it
 */
public record LiveEvent(String name, String data, About about) {
    /** Read again everything that is shown. */
    static final LiveEvent RESYNC = new LiveEvent("resync", "{}", new About.Everybody());

    static final LiveEvent FLEETS = new LiveEvent("fleet.updated", "{}", new About.Everybody());
    static final LiveEvent SYSTEM = new LiveEvent("system.changed", "{}", new About.Everybody());
    static final LiveEvent AUDIT = new LiveEvent("audit.recorded", "{}", new About.Everybody());
    static final LiveEvent STATS = new LiveEvent("stats.changed", "{}", new About.Everybody());

    public LiveEvent {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(data, "data");
        Objects.requireNonNull(about, "about");
    }

    /** The subject of an event. A client gets the event if it may see the fleet of the subject. */
    public sealed interface About {
        record Everybody() implements About {}

        record Agent(AgentId id) implements About {}

        record Rollout(UUID id) implements About {}

        record Fleet(String name) implements About {}
    }

    static LiveEvent agentUpdated(AgentId id) {
        return new LiveEvent("agent.updated", idOf(id), new About.Agent(id));
    }

    static LiveEvent agentRemoved(AgentId id) {
        return new LiveEvent("agent.removed", idOf(id), new About.Agent(id));
    }

    static LiveEvent gitopsSynced(String revision, boolean applied) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("revision", Value.of(revision));
        fields.put("applied", Value.of(applied));
        return new LiveEvent(
                "gitops.synced", Json.write(new Value.Mapping(fields)), new About.Everybody());
    }

    static LiveEvent rolloutUpdated(UUID id) {
        return new LiveEvent("rollout.updated", idOf(id), new About.Rollout(id));
    }

    static LiveEvent fleetUpdated(String name) {
        return new LiveEvent(
                "fleet.updated",
                Json.write(Value.ofTexts(Map.of("name", name))),
                new About.Fleet(name));
    }

    static LiveEvent release(String distribution, String version) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("distribution", Value.of(distribution));
        fields.put("version", Value.of(version));
        return new LiveEvent(
                "release.new", Json.write(new Value.Mapping(fields)), new About.Everybody());
    }

    private static String idOf(Object id) {
        return Json.write(Value.ofTexts(Map.of("id", id.toString())));
    }
}
