package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.CheckFacts;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What checks of waves compare with, from PostgreSQL. Thread-safe. */
public final class CheckFactsPg implements CheckFacts {
    private final Database database;

    public CheckFactsPg(Database database) {
        this.database = database;
    }

    @Override
    public Hosts hosts(RolloutId rollout, int wave) {
        return database.one(
                        CheckSql.FIND_HOSTS,
                        parameters -> parameters.uuid(rollout.uuid()).integer(wave),
                        row -> JsonObject.readStored(row.text("hosts"), "the hosts of a wave"))
                .map(hosts -> new Hosts(hosts.texts("wave"), hosts.texts("others")))
                .orElseGet(() -> new Hosts(List.of(), List.of()));
    }

    @Override
    public Optional<Instant> harmedSince(RolloutId rollout) {
        return database.one(
                        CheckSql.HARMED_SINCE,
                        parameters -> parameters.uuid(rollout.uuid()),
                        row -> row.optionalInstant("since"))
                .flatMap(since -> since);
    }

    @Override
    public List<NewError> newErrors(RolloutId rollout, int firstWave, int wave) {
        return database.list(
                CheckSql.NEW_ERRORS,
                parameters ->
                        parameters
                                .uuid(rollout.uuid())
                                .integer(firstWave)
                                .integer(wave)
                                .integer(wave)
                                .uuid(rollout.uuid())
                                .integer(wave),
                row ->
                        new NewError(
                                row.text("pipeline"),
                                row.text("component"),
                                Json.read(row.text("agents")).textsOrEmpty(),
                                row.text("example"),
                                row.integer("first_wave")));
    }

    @Override
    public int reporting(RolloutId rollout, int wave) {
        return database.one(
                        CheckSql.REPORTING,
                        parameters -> parameters.uuid(rollout.uuid()).integer(wave),
                        row -> row.integer("agents"))
                .orElse(0);
    }
}
