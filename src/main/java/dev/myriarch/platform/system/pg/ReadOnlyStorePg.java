package dev.myriarch.platform.system.pg;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.cluster.KeyValueStore;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.ReadOnlyStore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/** One of the shared values. Thread-safe. */
public final class ReadOnlyStorePg implements ReadOnlyStore {
    private static final String KEY = "system/read-only";

    private final KeyValueStore values;

    public ReadOnlyStorePg(Jdbc database, InstantSource clock) {
        values = new KeyValueStorePg(database, clock);
    }

    @Override
    public ReadOnly read() {
        return values.find(KEY).map(ReadOnlyStorePg::decode).orElse(ReadOnly.NEVER);
    }

    @Override
    public void write(ReadOnly state) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("enabled", Value.of(state.enabled()));
        fields.put("since", Value.of(state.since().toString()));
        fields.put("by", Value.of(state.by()));
        fields.put("reason", Value.of(state.reason()));
        values.put(KEY, Json.write(new Value.Mapping(fields)).getBytes(StandardCharsets.UTF_8));
    }

    private static ReadOnly decode(byte[] stored) {
        JsonObject fields =
                JsonObject.readStored(new String(stored, StandardCharsets.UTF_8), "the switch");
        return new ReadOnly(
                fields.flag("enabled"),
                Instant.parse(fields.text("since")),
                fields.text("by"),
                fields.text("reason"));
    }
}
