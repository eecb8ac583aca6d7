package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.marks.RolloutMarks;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.pg.FleetRevisionsPg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Brings the marks of fleets up to date with rollouts, in the transaction that changes those. */
final class MarkRecorderPg {
    /** Most rollouts have no failure, and cost only this query. */
    private static final String CONCERNED =
            """
            SELECT r.id FROM rollouts r WHERE r.id = ANY ((SELECT ?)::uuid[])
              AND (r.status NOT IN ('pending', 'running', 'waiting_approval')
                OR r.analysis @> '{"findings": [{"severity": "pause"}]}'
                OR r.id IN (SELECT rollout_id FROM fleet_marks WHERE ended_at IS NULL))
            ORDER BY r.created_at
            """;

    /** Of an agent {@code a} and its target {@code t}. */
    static final String HAS_NEW_ERRORS =
            "EXISTS (SELECT FROM %s AND p.key || ' ' || c.key <> ALL (COALESCE(t.errors_before, '{}')))"
                    .formatted(CheckSql.TROUBLED);

    private static final String TARGETS =
            """
            SELECT t.agent_id, t.host_name, t.wave, t.attempt, CASE t.status WHEN 'failed' THEN t.reason ELSE '' END AS failure
            FROM rollout_targets t WHERE t.rollout_id = ? AND t.status = ANY (?)
            ORDER BY t.status <> 'failed', (? AND (SELECT %s FROM agents a WHERE a.id = t.agent_id)) IS NOT TRUE,
              t.wave DESC, t.finished_at, t.agent_id
            LIMIT 1000
            """
                    .formatted(HAS_NEW_ERRORS);

    private MarkRecorderPg() {}

    /** The caller has locked the rollouts. */
    static void record(Database transaction, List<UUID> rollouts, Instant now) {
        if (rollouts.isEmpty()) {
            return;
        }
        for (UUID id :
                transaction.list(
                        CONCERNED,
                        parameters -> parameters.uuids(rollouts),
                        row -> row.uuid("id"))) {
            Rollout rollout = new RolloutStorePg(transaction).find(new RolloutId(id)).orElseThrow();
            var marks = new RolloutMarks(rollout, targets(transaction, rollout), now);
            for (FleetRevisions stored :
                    FleetRevisionsPg.lock(transaction, List.of(rollout.change().fleet()), Map.of())
                            .values()) {
                FleetRevisions next = marks.applyTo(stored);
                if (!next.equals(stored)) {
                    FleetRevisionsPg.write(transaction, List.of(next));
                }
            }
        }
    }

    /** Only a failed wave check and failing senders need targets that have not failed. */
    private static List<RolloutMarks.Target> targets(Jdbc jdbc, Rollout rollout) {
        boolean hasFailedCheck =
                rollout.waves().stream()
                        .flatMap(wave -> wave.checks().stream())
                        .anyMatch(each -> each.standing() == CheckState.Standing.FAILED);
        boolean needsAll =
                hasFailedCheck
                        || DataFlowNotes.measured(rollout).stream()
                                .anyMatch(each -> each.isOpen() && each.otherFleet().isPresent());
        if (!needsAll && rollout.counts().of(TargetStatus.FAILED) == 0) {
            return List.of();
        }
        List<String> statuses =
                needsAll ? List.of("failed", "verifying", "succeeded") : List.of("failed");
        return jdbc.list(
                TARGETS,
                parameters ->
                        parameters.uuid(rollout.id().uuid()).texts(statuses).bool(hasFailedCheck),
                row ->
                        new RolloutMarks.Target(
                                new AgentId(row.uuid("agent_id")),
                                row.text("host_name"),
                                row.integer("wave"),
                                row.integer("attempt"),
                                row.text("failure")));
    }
}
