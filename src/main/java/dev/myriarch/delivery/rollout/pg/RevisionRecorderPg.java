package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RevisionVerdict;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.pg.FleetRevisionsPg;
import dev.myriarch.fleet.assignment.pg.RevisionStorePg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Brings {@code fleet_revisions} up to date with the rollouts that changed since they were last
 * recorded: those of the calling transaction, and those that an earlier release wrote.
 */
public final class RevisionRecorderPg {
    /**
     * A baseline of an earlier release comes after the last rollout that it includes, and knows
     * more about those.
     */
    private static final String CLAIM =
            """
            WITH r AS (UPDATE rollouts SET recorded_at = updated_at WHERE %s RETURNING id, fleet, to_ref, created_at),
            imported AS (UPDATE fleet_baselines SET recorded_revision = good_revision WHERE good_revision <> recorded_revision
              RETURNING fleet, good_revision, counted_at)
            SELECT r.id, r.fleet, r.created_at AS at, CASE WHEN r.id = b.stopped_rollout THEN b.stopped_revision ELSE r.to_ref END AS revision,
              CASE WHEN r.created_at <= b.counted_at THEN b.stopped_rollout IS NOT NULL END AS left_agents_out
            FROM r LEFT JOIN fleet_baselines b USING (fleet)
            UNION ALL SELECT NULL, fleet, COALESCE(counted_at, 'epoch'), good_revision, NULL FROM imported
            ORDER BY at, id
            """
                    .formatted(RevisionStorePg.UNRECORDED);

    private static final String LEFT_OUT =
            """
            SELECT a.id FROM rollouts r JOIN agents a ON a.fleet_name = r.fleet
            WHERE r.id = ? AND %s AND a.created_at < r.created_at
              AND (SELECT true FROM rollout_targets t WHERE t.rollout_id = r.id AND t.agent_id = a.id) IS NULL LIMIT 1
            """
                    .formatted(RevisionStorePg.WAITING);

    private RevisionRecorderPg() {}

    /** A rollout, or else a baseline. */
    private record Unrecorded(
            Optional<UUID> rollout,
            String fleet,
            String revision,
            Instant at,
            Optional<Boolean> leftAgentsOut) {
        Unrecorded(Row row) {
            this(
                    row.optionalUuid("id"),
                    row.text("fleet"),
                    row.text("revision"),
                    row.instant("at"),
                    row.optionalBool("left_agents_out"));
        }
    }

    /** Also records the holds of those rollouts. */
    public static void record(Database transaction) {
        recordRevisions(transaction);
        HoldRecorderPg.record(transaction);
    }

    private static void recordRevisions(Database transaction) {
        List<Unrecorded> all = transaction.list(CLAIM, Jdbc.Binder.NONE, Unrecorded::new);
        if (all.isEmpty()) {
            return;
        }
        Map<String, FleetRevisions> fleets =
                FleetRevisionsPg.lock(
                        transaction, all.stream().map(Unrecorded::fleet).toList(), Map.of());
        Set<FleetRevisions> stored = Set.copyOf(fleets.values());
        for (Unrecorded each : all) {
            fleets.computeIfPresent(each.fleet(), (_, fleet) -> after(transaction, fleet, each));
        }
        FleetRevisionsPg.write(
                transaction,
                fleets.values().stream().filter(each -> !stored.contains(each)).toList());
    }

    private static FleetRevisions after(
            Database transaction, FleetRevisions stored, Unrecorded news) {
        if (news.rollout().isEmpty()) {
            return stored.imported(news.revision(), news.at());
        }
        UUID id = news.rollout().get();
        Rollout rollout = new RolloutStorePg(transaction).find(new RolloutId(id)).orElseThrow();
        boolean isNew =
                stored.entries().stream()
                        .noneMatch(each ->
                                each.rollout().equals(news.rollout())
                                        || (each.rollout().isPresent()
                                                && each.at().isAfter(news.at())));
        FleetRevisions fleet =
                RolloutPurpose.previousRevision(rollout)
                        .filter(_ -> isNew)
                        .map(previous -> stored.imported(previous, news.at()))
                        .orElse(stored);
        if (rollout.purpose() == RolloutPurpose.REVERT) {
            return isNew ? fleet.reverted(id, news.revision(), news.at()) : fleet;
        }
        BooleanSupplier leftOut =
                () -> news.leftAgentsOut().orElseGet(() -> leftOut(transaction, id));
        return fleet.decided(id, news.revision(), news.at(), RevisionVerdict.of(rollout), leftOut);
    }

    private static boolean leftOut(Jdbc jdbc, UUID rollout) {
        return jdbc.one(LEFT_OUT, parameters -> parameters.uuid(rollout), _ -> true).isPresent();
    }
}
