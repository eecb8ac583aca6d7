package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.assignment.RenderedConfigStore;
import dev.myriarch.fleet.blueprint.collector.ConfiguredComponents;
import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table {@code rendered_configs} in PostgreSQL. Thread-safe. */
public final class RenderedConfigStorePg implements RenderedConfigStore {
    private static final String FIND = "SELECT body FROM rendered_configs WHERE hash = ?";

    private static final String STEPS =
            "SELECT steps FROM rendered_configs WHERE hash = ? AND steps IS NOT NULL";
    private static final String LAYERS =
            "SELECT layers FROM rendered_configs WHERE hash = ? AND fleet = ?";
    private static final String PUT =
            """
            INSERT INTO rendered_configs
              (hash, body, components, fleet, blueprint, revision, layers, created_at, used_at, host_references, masks, steps)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (hash) DO UPDATE SET
              used_at = excluded.used_at, components = excluded.components, host_references = excluded.host_references,
              masks = rendered_configs.masks || excluded.masks, steps = excluded.steps
            """;

    private final Database database;

    public RenderedConfigStorePg(Database database) {
        this.database = database;
    }

    @Override
    public Optional<byte[]> find(ConfigHash hash) {
        return database.one(
                FIND, parameters -> parameters.text(hash.hex()), row -> row.bytes("body"));
    }

    @Override
    public Optional<ConfigSteps> steps(ConfigHash hash) {
        return database.one(
                        STEPS,
                        parameters -> parameters.text(hash.hex()),
                        row -> Json.read(row.text("steps")))
                .flatMap(ConfigSteps::fromValue);
    }

    /**
     * What a configuration was made of, such as {@code base#fragment}; nothing when it is gone, or
     * when another fleet had the same bytes first, perhaps of other layers.
     */
    public List<String> layers(String fleet, ConfigHash hash) {
        return database.one(
                        LAYERS,
                        parameters -> parameters.text(hash.hex()).text(fleet),
                        row -> Json.read(row.text("layers")).textsOrEmpty())
                .orElse(List.of());
    }

    @Override
    public void put(RenderedConfig config, Instant now) {
        int hits =
                database.update(
                        PUT,
                        parameters ->
                                parameters
                                        .text(config.hash().hex())
                                        .bytes(config.body())
                                        .text(components(config))
                                        .text(config.fleet())
                                        .text(config.blueprint())
                                        .text(config.revision())
                                        .json(Json.write(Value.ofTexts(config.layers())))
                                        .instant(now)
                                        .instant(now)
                                        .texts(HostReferences.of(config.body()))
                                        .json(Json.write(config.steps().masks().toValue()))
                                        .json(Json.write(config.steps().toValue())));
        if (hits != 1) {
            throw new IllegalStateException("configuration " + config.hash() + " was not stored");
        }
    }

    /** Types of components have no spaces. */
    private static String components(RenderedConfig config) {
        return String.join(" ", ConfiguredComponents.of(config.body()));
    }
}
