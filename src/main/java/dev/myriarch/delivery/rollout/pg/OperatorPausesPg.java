package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.lib.db.Database;
import java.util.List;

/** Reads open {@link OperatorPause}s from the timelines of rollouts. */
final class OperatorPausesPg {
    private static final String ENDS_PAUSE =
            """
            n.kind = r.kind AND n.created_at > r.created_at AND n.purpose <> 'restart'
              AND (r.purpose = 'revert' OR n.purpose = 'change'
                AND n.annotations -> 'withdrawsPromotion' IS NULL AND n.annotations -> 'catchUp' IS NULL)
            """;

    /**
     * A superseded rollout keeps its pause until another one takes it over. So does that of a
     * commit after an abort or rollback, because the next commit brings its change again. A later
     * rollout of its fleet, or one of the asking fleet with any of its agents, ends the pause,
     * except one that takes a commit's change away while Git may still have it, or only lets agents
     * catch up.
     *
     * <p>An operator's rollback of a commit's configuration is a pause too. An open pause of that
     * rollout takes precedence, because it may name an earlier rollout with less of a change.
     */
    private static final String OPEN =
            """
            WITH unfinished AS MATERIALIZED (
              SELECT r.id, r.fleet, r.kind, r.purpose, r.status, r.created_at FROM rollouts r
              WHERE r.kind = ? AND r.purpose <> 'restart' AND r.fleet NOT LIKE '%%/%%'
                AND (r.status IN ('paused', 'superseded') OR r.kind = 'config' AND r.purpose = 'change'
                  AND r.status IN ('aborted', 'rolling_back', 'rolled_back', 'failed'))
                AND (SELECT true FROM rollouts n
                  WHERE n.fleet = r.fleet AND %1$s LIMIT 1) IS NULL)
            SELECT r.id, r.fleet, COALESCE(e.details ->> 'pause', e.text) AS text,
              COALESCE((SELECT id FROM rollouts WHERE id = (e.details ->> 'pausedRollout')::uuid), r.id) AS origin
            FROM unfinished r CROSS JOIN LATERAL (SELECT text, details FROM rollout_events
              WHERE rollout_id = r.id AND (type = 'paused' AND details -> 'pause' IS NOT NULL
                  OR type = 'rolling_back' AND actor <> '%3$s' AND r.kind = 'config' AND r.purpose = 'change')
                AND id > COALESCE((SELECT max(id) FROM rollout_events
                  WHERE rollout_id = r.id AND type IN ('resumed', 'retried')), 0)
              ORDER BY type = 'paused' DESC, id DESC LIMIT 1) e
            WHERE CASE WHEN e.text IS NOT NULL THEN (r.status = 'paused' OR (SELECT true FROM rollouts n
              WHERE n.created_at >= r.created_at AND n.annotations ->> '%2$s' = r.id::text LIMIT 1) IS NULL)
              AND (SELECT true FROM rollouts n WHERE n.fleet = ? AND %1$s
                AND (SELECT true FROM rollout_targets t WHERE t.rollout_id = r.id
                  AND (SELECT true FROM rollout_targets u WHERE u.rollout_id = n.id AND u.agent_id = t.agent_id) LIMIT 1)
                LIMIT 1) IS NULL END
            ORDER BY r.created_at DESC, r.id
            """
                    .formatted(
                            ENDS_PAUSE,
                            RolloutNotesJson.Key.CARRIED_FROM.stored,
                            RolloutEvent.SYSTEM);

    private OperatorPausesPg() {}

    static List<OperatorPause> open(Database database, String fleet, RolloutKind kind) {
        return database.list(
                OPEN,
                parameters -> parameters.text(kind.text()).text(fleet),
                row ->
                        new OperatorPause(
                                new RolloutId(row.uuid("id")),
                                row.text("fleet"),
                                new RolloutId(row.uuid("origin")),
                                row.text("text")));
    }
}
