package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.ExporterFeeds;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.redaction.ConfigText;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Caches the {@link ExporterFeeds} of effective configurations. Each agent has its own
 * configuration, and most share their feeds. Thread-safe.
 */
final class ExporterFeedsPg {
    private static final int MAX_CONFIGS = 200_000;
    private static final int MAX_DISTINCT = 5_000;

    /** Parsed for one batch of reports. The other agents are checked from a later report on. */
    private static final int MAX_LOADS = 20;

    private static final String BODY =
            "SELECT body, (SELECT body FROM rendered_configs WHERE hash = ?) AS offered FROM effective_configs WHERE hash = ?";

    /** The hashes of what a collector runs, and of the offer that it has applied. */
    record Running(String effective, String offered) {}

    private final Map<String, ExporterFeeds> byHash = new ConcurrentHashMap<>();
    private final Map<ExporterFeeds, ExporterFeeds> distinct = new ConcurrentHashMap<>();

    /** The result is confined to the batch's transaction. */
    Function<Running, ExporterFeeds> forBatch(Jdbc jdbc) {
        if (byHash.size() > MAX_CONFIGS || distinct.size() > MAX_DISTINCT) {
            byHash.clear();
            distinct.clear();
        }
        Set<String> loaded = new HashSet<>();
        return running -> {
            String hash = running.effective() + running.offered();
            if (!byHash.containsKey(hash) && loaded.size() < MAX_LOADS && loaded.add(hash)) {
                byHash.put(
                        hash, distinct.computeIfAbsent(load(jdbc, running), Function.identity()));
            }
            return byHash.getOrDefault(hash, ExporterFeeds.NONE);
        };
    }

    private static ExporterFeeds load(Jdbc jdbc, Running running) {
        return jdbc.one(
                        BODY,
                        parameters -> parameters.text(running.offered()).text(running.effective()),
                        row -> ExporterFeeds.of(config(row, "body"), config(row, "offered")))
                .orElse(ExporterFeeds.NONE);
    }

    private static Value config(Row row, String column) {
        return row.optionalBytes(column)
                .<Value>flatMap(body -> ConfigText.parse(new String(body, StandardCharsets.UTF_8)))
                .orElse(Value.emptyMapping());
    }
}
