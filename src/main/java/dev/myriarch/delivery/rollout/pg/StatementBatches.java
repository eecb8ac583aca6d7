package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Splits a read or a write into statements of limited size. A single statement for a whole fleet
 * would time out on every attempt.
 */
final class StatementBatches {
    static final int MAX_ROWS = 2_000;

    private static final String AGENTS =
            "SELECT agent_id FROM rollout_targets WHERE rollout_id = ? ORDER BY agent_id";

    private StatementBatches() {}

    static <T> List<List<T>> of(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(MAX_ROWS)).toList();
    }

    /**
     * Runs an update over all targets of a rollout.
     *
     * @param sql ends with {@code agent_id BETWEEN ? AND ?}
     * @param binder sets the parameters before those two
     */
    static void updateTargets(Jdbc jdbc, RolloutId rollout, String sql, Jdbc.Binder binder) {
        List<UUID> agents =
                jdbc.list(
                        AGENTS,
                        parameters -> parameters.uuid(rollout.uuid()),
                        row -> row.uuid("agent_id"));
        for (List<UUID> piece : of(agents)) {
            jdbc.update(
                    sql,
                    parameters -> {
                        binder.bind(parameters);
                        parameters.uuid(piece.getFirst()).uuid(piece.getLast());
                    });
        }
    }
}
