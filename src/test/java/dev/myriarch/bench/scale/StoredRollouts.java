package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.ApiClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Reads rollouts from the database, which costs the replicas nothing and works while they are down.
 */
record StoredRollouts(Jdbc database) {
    private static final String OUTCOMES =
            """
            SELECT id, fleet, status, COALESCE((
                SELECT type || ': ' || text FROM rollout_events
                WHERE rollout_id = rollouts.id AND type IN ('paused', 'regression') ORDER BY id LIMIT 1
              ), (
                SELECT 'a target ' || status || ': ' || reason FROM rollout_targets
                WHERE rollout_id = rollouts.id AND status IN ('failed', 'skipped', 'rolled_back') LIMIT 1
              ), '') AS trouble
            FROM rollouts ORDER BY fleet, created_at
            """;
    private static final String EVENTS =
            """
            SELECT concat_ws(' ', at, fleet, type, text) AS line
            FROM rollout_events JOIN rollouts ON rollouts.id = rollout_id ORDER BY rollout_events.id
            """;

    /**
     * @param analysis its result, such as {@code passed}
     * @param trouble its first pause or regression, also one that has ended, or a target that did
     *     not succeed, and its findings; else empty
     */
    record Outcome(String fleet, String status, String analysis, String trouble) {}

    /** The API adds the result of each analysis. */
    List<Outcome> outcomes(ApiClient api) {
        return database.list(
                OUTCOMES,
                Jdbc.Binder.NONE,
                row -> {
                    Value analysis = api.get("/rollouts/" + row.uuid("id")).at("analysis");
                    String findings =
                            analysis.at("findings").elementsOrEmpty().stream()
                                    .map(each -> "; " + ApiClient.text(each, "text"))
                                    .collect(Collectors.joining());
                    return new Outcome(
                            row.text("fleet"),
                            row.text("status"),
                            analysis.at("result") instanceof Value.Text(String result)
                                    ? result
                                    : "none",
                            row.text("trouble") + findings);
                });
    }

    Map<String, Long> byStatus() {
        return Figures.count(
                database
                        .list(
                                "SELECT status FROM rollouts",
                                Jdbc.Binder.NONE,
                                row -> row.text("status"))
                        .stream());
    }

    /** Whether there are so many, and each has ended or waits for an operator. */
    boolean areSettled(int count) {
        Map<String, Long> all = byStatus();
        return all.values().stream().mapToLong(each -> each).sum() >= count
                && !all.containsKey("pending")
                && !all.containsKey("running");
    }

    List<UUID> waitingForApproval() {
        return database.list(
                "SELECT id FROM rollouts WHERE status = 'waiting_approval' ORDER BY fleet",
                Jdbc.Binder.NONE,
                row -> row.uuid("id"));
    }

    long targetsUnderWay() {
        return database.one(
                        "SELECT count(*) AS number FROM rollout_targets WHERE status IN ('in_progress', 'verifying')",
                        Jdbc.Binder.NONE,
                        row -> row.bigint("number"))
                .orElseThrow();
    }

    /**
     * Of the only change that soaks. The API has just its expected end, which is stale after an
     * outage.
     */
    Duration soaked() {
        return database.one(
                        "SELECT soaked #>> '{}' AS soaked FROM fleet_promotions, jsonb_path_query(state, 'strict $.**.soaked') AS soaked ORDER BY soaked #>> '{}' = 'PT0S' LIMIT 1",
                        Jdbc.Binder.NONE,
                        row -> Duration.parse(row.text("soaked")))
                .orElse(Duration.ZERO);
    }

    List<String> events() {
        return database.list(EVENTS, Jdbc.Binder.NONE, row -> row.text("line"));
    }
}
