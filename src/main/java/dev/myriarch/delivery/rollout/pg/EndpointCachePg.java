package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.senders.ConfiguredEndpoints;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.redaction.ConfigText;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * The endpoints of rendered and effective configurations by content hash. Each agent has its own
 * effective configuration, and in an outage all are needed every few seconds. Thread-safe.
 */
final class EndpointCachePg {
    /** Parsed in one call; the next call continues with the others. */
    static final int MAX_LOADS = 300;

    private static final int MAX_CACHED = 50_000;

    /** Bodies in memory at a time. */
    private static final int BATCH = 20;

    private static final String BODIES =
            """
            SELECT hash, body FROM effective_configs WHERE hash = ANY (?)
            UNION ALL SELECT hash, body FROM rendered_configs WHERE hash = ANY (?)
            """;

    private final Jdbc jdbc;
    private final Function<Value, ConfiguredEndpoints> reader;
    private final Map<String, ConfiguredEndpoints> cache = new ConcurrentHashMap<>();

    EndpointCachePg(Jdbc jdbc, Function<Value, ConfiguredEndpoints> reader) {
        this.reader = reader;
        this.jdbc = jdbc;
    }

    /** Reads the first {@link #MAX_LOADS} of these that are not cached. */
    void load(Collection<String> hashes) {
        if (cache.size() > MAX_CACHED) {
            cache.clear();
        }
        hashes.stream()
                .filter(hash -> !isLoaded(hash))
                .distinct()
                .limit(MAX_LOADS)
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(this::loadBatch);
    }

    /** An empty text stands for no configuration. */
    boolean isLoaded(String hash) {
        return hash.isEmpty() || cache.containsKey(hash);
    }

    ConfiguredEndpoints get(String hash) {
        return cache.getOrDefault(hash, ConfiguredEndpoints.NONE);
    }

    private void loadBatch(List<String> hashes) {
        List<Map.Entry<String, byte[]>> bodies =
                jdbc.list(
                        BODIES,
                        parameters -> parameters.texts(hashes).texts(hashes),
                        row -> Map.entry(row.text("hash"), row.bytes("body")));
        for (Map.Entry<String, byte[]> body : bodies) {
            cache.put(
                    body.getKey(),
                    ConfigText.parse(new String(body.getValue(), StandardCharsets.UTF_8))
                            .map(reader)
                            .orElse(ConfiguredEndpoints.NONE));
        }
        hashes.forEach(hash -> cache.putIfAbsent(hash, ConfiguredEndpoints.NONE));
    }
}
