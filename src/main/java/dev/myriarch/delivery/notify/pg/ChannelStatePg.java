package dev.myriarch.delivery.notify.pg;

import dev.myriarch.delivery.notify.ChannelState;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** How sending went, as values that all replicas share. Thread-safe. */
public final class ChannelStatePg implements ChannelState.Store {
    private static final String PREFIX = "notify/channel/";

    private final KeyValueStore values;

    public ChannelStatePg(KeyValueStore values) {
        this.values = values;
    }

    @Override
    public Optional<ChannelState> find(String channel) {
        return values.find(PREFIX + channel)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .map(json -> JsonObject.readStored(json, "the state of a channel"))
                .map(json ->
                        new ChannelState(
                                json.text("event"),
                                Instant.parse(json.text("at")),
                                json.optionalText("succeededAt").map(Instant::parse),
                                json.optionalText("failingSince").map(Instant::parse),
                                json.optionalText("problem")));
    }

    @Override
    public void save(String channel, ChannelState state) {
        Map<String, Value> json = new LinkedHashMap<>();
        json.put("event", Value.of(state.event()));
        json.put("at", Value.of(state.at().toString()));
        state.succeededAt().ifPresent(at -> json.put("succeededAt", Value.of(at.toString())));
        state.failingSince().ifPresent(at -> json.put("failingSince", Value.of(at.toString())));
        state.problem().ifPresent(text -> json.put("problem", Value.of(text)));
        values.put(
                PREFIX + channel,
                Json.write(new Value.Mapping(json)).getBytes(StandardCharsets.UTF_8));
    }
}
