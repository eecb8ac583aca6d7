package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.lib.db.Database;
import java.time.Instant;
import java.util.List;

/** Changes rollouts without a decision, as only tests do. */
final class RolloutWrites {
    private RolloutWrites() {}

    /** All changes, or none when one of them does not find what it expects. */
    static boolean write(
            Database database, RolloutId id, List<RolloutChange> changes, Instant now) {
        try {
            return database.inTransaction(transaction -> {
                if (!new RolloutWriter(transaction, id, now).writeAll(changes)) {
                    throw new StaleWriteException();
                }
                return true;
            });
        } catch (StaleWriteException _) {
            return false;
        }
    }
}
