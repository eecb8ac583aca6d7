package dev.myriarch.rollout.pg;

import dev.myriarch.db.Jdbc;
import dev.myriarch.rollout.RolloutId;
import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Divides a read or a write among several statements. A single statement for a whole fleet would
 * run into its timeout on every try.
 */
final class Pieces {
    static final int MOST_ROWS = 2_000;

    private static final String AGENTS =
            "SELECT agent_id FROM rollout_targets WHERE rollout_id = ? ORDER BY agent_id";

    private Pieces() {}

    static <T> List<List<T>> of(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(MOST_ROWS)).toList();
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
