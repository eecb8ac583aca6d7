package dev.myriarch.platform.cluster;

import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A transactional outbox in the {@link KeyValueStore}. A message is stored together with the change
 * that it announces and stays until it is sent, so it survives the replica that stored it.
 * Thread-safe.
 */
public final class KeyValueOutbox {
    /** Later, it helps nobody. */
    private static final Duration LIFETIME = Duration.ofDays(1);

    /** In one go; the rest follows. */
    private static final int MAX_BATCH = 100;

    private static final String AT = "at";

    private final KeyValueStore values;
    private final String prefix;

    /**
     * @param prefix of the keys, with a slash at its end
     */
    public KeyValueOutbox(KeyValueStore values, String prefix) {
        this.values = values;
        this.prefix = prefix;
    }

    /**
     * @param key names it among all values
     * @param at when it was stored
     */
    public record Pending(String key, JsonObject texts, Instant at) {}

    public void add(Map<String, String> texts, Instant at) {
        Map<String, String> all = new TreeMap<>(texts);
        all.put(AT, at.toString());
        String key = prefix + UuidV7.create(at);
        if (!values.putIfAbsent(
                key, Json.write(Value.ofTexts(all)).getBytes(StandardCharsets.UTF_8), LIFETIME)) {
            throw new IllegalStateException("the key " + key + " is taken");
        }
    }

    /** The oldest first. */
    public List<Pending> list() {
        return values.list(prefix, MAX_BATCH).entrySet().stream()
                .map(entry -> read(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static Pending read(String key, byte[] content) {
        JsonObject json =
                JsonObject.readStored(new String(content, StandardCharsets.UTF_8), "a notice");
        return new Pending(key, json, Instant.parse(json.text(AT)));
    }

    public void remove(String key) {
        // Another replica may have said it and been faster.
        boolean _ = values.delete(key);
    }
}
