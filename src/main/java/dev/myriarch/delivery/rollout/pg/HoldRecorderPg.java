package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.HoldRecorder;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.pg.ChangeHoldsPg;
import dev.myriarch.fleet.assignment.pg.FleetRevisionsPg;
import dev.myriarch.fleet.assignment.pg.RevisionStorePg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;
import java.util.Map;

/**
 * Brings {@code change_holds} up to date with the timeline entries that it lacks: those of the
 * calling transaction, and those that a replica of release 0.7.0 wrote.
 */
final class HoldRecorderPg {
    /** Most entries are the creation of a configuration rollout, which changes no hold. */
    private static final String CLAIM =
            """
            WITH claimed AS (UPDATE rollout_events SET is_recorded = true WHERE %s
              RETURNING id, rollout_id, at, type, severity, wave, agent_id, actor, text, details::text AS details)
            SELECT * FROM claimed
            WHERE type <> 'created' OR (SELECT kind = 'version' FROM rollouts WHERE id = rollout_id) ORDER BY id
            """
                    .formatted(RevisionStorePg.UNRECORDED_EVENTS);

    private HoldRecorderPg() {}

    private record Entry(RolloutId rollout, RolloutEvent event) {}

    static void record(Database transaction) {
        List<Entry> entries =
                transaction.list(
                        CLAIM,
                        Jdbc.Binder.NONE,
                        row ->
                                new Entry(
                                        new RolloutId(row.uuid("rollout_id")),
                                        RolloutRows.event(row)));
        for (Entry entry : entries) {
            Rollout rollout = new RolloutStorePg(transaction).find(entry.rollout()).orElseThrow();
            String fleet = rollout.change().fleet();
            FleetRevisions revisions =
                    FleetRevisionsPg.read(transaction, List.of(fleet), Map.of())
                            .getOrDefault(fleet, FleetRevisions.none(fleet));
            new HoldRecorder(new ChangeHoldsPg(transaction), rollout, revisions)
                    .record(entry.event());
        }
    }
}
