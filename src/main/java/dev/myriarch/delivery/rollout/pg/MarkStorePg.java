package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.hostpackage.Host;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.marks.FailureAcceptance;
import dev.myriarch.delivery.rollout.marks.MarkStore;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.assignment.pg.ChangeHoldsPg;
import dev.myriarch.fleet.assignment.pg.FleetRevisionsPg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The rollouts and agents behind the marks of fleets. Thread-safe.
 *
 * @param audit creates the audit log on the database of a transaction
 */
public record MarkStorePg(Database database, Function<Database, AuditLog> audit)
        implements MarkStore {
    /** Open regressions, and the latest rollout of each fleet if it has a failure or a mark. */
    private static final String UNRECORDED =
            """
            SELECT r.id FROM rollouts r
            WHERE r.id = ANY (ARRAY(
                (SELECT DISTINCT ON (fleet) rollout_id FROM fleet_revisions WHERE rollout_id IS NOT NULL ORDER BY fleet, position DESC)
                UNION SELECT id FROM rollouts WHERE finished_at > ?::timestamptz - interval '2 days'
                  AND analysis @> '{"findings": [{"severity": "regression"}]}'))
              AND r.updated_at >= ? AND (r.status IN ('paused', 'aborted', 'rolling_back', 'rolled_back', 'failed')
                OR r.analysis @> '{"findings": [{"severity": "regression"}]}'
                OR EXISTS (SELECT FROM jsonb_array_elements(r.analysis -> 'doubts') d WHERE d -> 'part' IS NULL)
                OR r.id IN (SELECT rollout_id FROM fleet_marks WHERE ended_at IS NULL))
              AND NOT EXISTS (SELECT FROM fleet_revisions s JOIN fleet_revisions g ON g.fleet = s.fleet AND g.position > s.position
                WHERE s.rollout_id = r.id AND s.state = 'stopped' AND g.state = 'good')
            ORDER BY r.created_at
            """;

    private static final String LOCK = "SELECT id FROM rollouts WHERE id = ? FOR NO KEY UPDATE";

    /** A decision that has read the rollout before must read it again. */
    private static final String CLAIM =
            """
            UPDATE rollouts SET updated_at = updated_at + interval '1 microsecond',
              recorded_at = recorded_at + interval '1 microsecond' WHERE id = ANY (?)
            """;

    private static final String HOSTS =
            """
            SELECT a.id, a.host_name, a.online, COALESCE(a.desired_config_hash, '') AS config, %s AS has_new_errors,
              CASE WHEN a.online AND a.healthy AND a.config_sync = 'in_sync' AND a.assignment_error = ''
                AND (SELECT health = 'unhealthy' FROM agent_listing WHERE agent_id = a.id) IS NOT TRUE
                THEN COALESCE(a.remote_config_at, a.created_at) END AS working_since,
              (SELECT status = 'succeeded' FROM rollout_targets WHERE rollout_id = ? AND agent_id = a.id) IS TRUE AS has_succeeded
            FROM agents a LEFT JOIN LATERAL (
              SELECT errors_before FROM rollout_targets WHERE rollout_id = ? AND agent_id = a.id LIMIT 1) t ON true
            WHERE a.fleet_name = ? AND a.id = ANY (?::uuid[] || ARRAY(
              SELECT id FROM agents WHERE fleet_name = ? AND online AND kind = 'collector' AND created_at >= ?
              ORDER BY created_at, id LIMIT 5))
            ORDER BY a.host_name, a.id
            """
                    .formatted(MarkRecorderPg.HAS_NEW_ERRORS);

    @Override
    public void importFailures(Instant since, Instant now) {
        for (UUID id :
                database.list(
                        UNRECORDED,
                        parameters -> parameters.instant(now).instant(since),
                        row -> row.uuid("id"))) {
            boolean _ =
                    database.inTransaction(transaction -> {
                        MarkRecorderPg.record(
                                transaction,
                                transaction.list(
                                        LOCK,
                                        parameters -> parameters.uuid(id),
                                        row -> row.uuid("id")),
                                now);
                        return true;
                    });
        }
    }

    @Override
    public List<Host> hosts(String fleet, Mark mark, UUID latest) {
        List<UUID> affected = mark.failure().agents().stream().map(AgentId::uuid).toList();
        return database.list(
                HOSTS,
                parameters ->
                        parameters
                                .uuid(latest)
                                .uuid(mark.rollout())
                                .text(fleet)
                                .uuids(affected)
                                .text(fleet)
                                .instant(mark.foundAt()),
                row ->
                        new Host(
                                new AgentId(row.uuid("id")),
                                row.text("host_name").isEmpty()
                                        ? row.uuid("id").toString()
                                        : row.text("host_name"),
                                row.bool("online"),
                                row.text("config"),
                                row.optionalInstant("working_since"),
                                row.bool("has_new_errors"),
                                row.bool("has_succeeded")));
    }

    @Override
    public boolean accept(
            FleetRevisions read, FleetRevisions next, List<Mark> accepted, AuditEvent record) {
        List<Mark> regressions =
                accepted.stream().filter(each -> each.kind() == Mark.Kind.REGRESSION).toList();
        return database.inTransaction(transaction -> {
            // Rollouts before revisions, as a decision locks them.
            transaction.update(
                    CLAIM,
                    parameters ->
                            parameters.uuids(regressions.stream().map(Mark::rollout).toList()));
            if (!FleetRevisionsPg.lock(transaction, List.of(read.fleet()), Map.of())
                    .containsValue(read.withPin(Optional.empty()))) {
                return false;
            }
            FleetRevisionsPg.write(transaction, List.of(next));
            releaseHolds(new ChangeHoldsPg(transaction), next, accepted, record);
            for (Mark mark : regressions) {
                RolloutId id = new RolloutId(mark.rollout());
                List<RolloutChange> changes =
                        new RolloutStorePg(transaction)
                                .find(id)
                                .map(rollout -> FailureAcceptance.changes(rollout, mark, record))
                                .orElse(List.of());
                if (!new RolloutWriter(transaction, id, record.at()).writeAll(changes)) {
                    throw new StaleWriteException();
                }
            }
            audit.apply(transaction).record(record);
            return true;
        });
    }

    /** A check's hold ends when the last failure of its rollout is accepted. */
    private static void releaseHolds(
            ChangeHoldStore holds, FleetRevisions next, List<Mark> accepted, AuditEvent record) {
        for (ChangeHold hold : holds.open()) {
            Predicate<Mark> isOwn = mark -> hold.stopped(mark.rollout());
            if (hold.stop().kind().isOfCheck()
                    && accepted.stream().anyMatch(isOwn)
                    && next.openMarks().stream().noneMatch(isOwn)) {
                boolean _ =
                        holds.release(
                                hold.id(), new ChangeHold.Release(record.actor(), record.at()));
            }
        }
    }
}
