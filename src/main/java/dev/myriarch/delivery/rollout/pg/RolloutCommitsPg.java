package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Joins {@code rollouts} with the sync history. Thread-safe. */
public final class RolloutCommitsPg implements RolloutCommits {
    /**
     * A sync of an older release has no affected objects, and counts for every fleet. A commit that
     * changes nothing for the fleet's agents, and was promoted with one that does, is no cause;
     * {@code PromotionCodec} writes these fields. A hotfix causes its own rollout, and not that of
     * the next promotion.
     */
    private static final String CAUSES =
            """
            FROM rollouts r,
              LATERAL (SELECT CASE r.kind WHEN 'config' THEN r.to_ref
                ELSE r.annotations->>'gitCommit' END AS revision) own,
              LATERAL (SELECT coalesce((
                SELECT s.revision FROM gitops_syncs s
                WHERE s.result = 'applied'
                  AND coalesce('Fleet/' || split_part(r.fleet, '/', 1) = ANY (s.affected_objects), true)
                  AND (split_part(r.fleet, '/', 1), s.revision) NOT IN (
                    SELECT promoted.fleet, promoted.revision FROM (
                      SELECT p.fleet, coalesce(step #>> '{source,revision}', '') AS revision, changes,
                        bool_or(changes) OVER (PARTITION BY p.fleet, step ->> 'promotedAt' ORDER BY n) AS follows_change
                      FROM fleet_promotions p, jsonb_array_elements(p.state -> 'steps') WITH ORDINALITY AS steps (step, n),
                        LATERAL (SELECT split_part(step #>> '{own,hashes}', ' ', 1) <> '0' AS changes) own_change
                      WHERE step ->> 'promotedAt' IS NOT NULL) promoted
                    WHERE follows_change AND NOT changes)
                  AND s.revision <> ALL (ARRAY(
                    SELECT unnest(sources[2:]) FROM hotfix_revisions WHERE revision = r.annotations ->> 'previousRevision'))
                  AND s.id <= (SELECT max(id) FROM gitops_syncs
                    WHERE revision = own.revision AND result = 'applied' AND at <= r.created_at)
                ORDER BY s.id DESC LIMIT 1),
                (SELECT sources[cardinality(sources)] FROM hotfix_revisions WHERE revision = own.revision),
                own.revision) AS revision) cause
              LEFT JOIN gitops_commits c ON c.revision = cause.revision
            WHERE r.origin = 'gitops' AND cause.revision <> ''
            """;

    private static final String COMMITS =
            """
            SELECT r.id, coalesce(c.author, '') AS author,
              coalesce((SELECT convert_from(value, 'UTF8')::jsonb ->> 'lastChange' FROM kv
                WHERE key = 'gitops/range/' || cause.revision), cause.revision) AS revision,
              coalesce(c.message, '') AS message, coalesce(c.committed_at, r.created_at) AS time
            """
                    + CAUSES
                    + "AND r.id = ANY (?)";

    private static final String PREVIOUS_VERSIONS =
            """
            SELECT r.id, previous.revision FROM rollouts r, LATERAL (
              SELECT annotations ->> 'gitCommit' AS revision FROM rollouts
              WHERE fleet = r.fleet AND kind = r.kind AND status = 'completed' AND origin = 'gitops'
                AND to_ref <> r.to_ref AND created_at < r.created_at
              ORDER BY created_at DESC LIMIT 1) previous
            WHERE r.id = ANY (?) AND previous.revision IS NOT NULL
            """;

    /** The hour allows for the clocks of two leaders. */
    private static final String ROLLOUTS =
            "SELECT r.id "
                    + CAUSES
                    + """
                    AND r.created_at >= (
                      SELECT min(at) - interval '1 hour' FROM gitops_syncs WHERE revision = ?)
                    AND cause.revision = ?
                    ORDER BY r.finished_at IS NOT NULL, r.fleet, r.created_at DESC LIMIT 500
                    """;

    private static final String RESULTS =
            """
            SELECT DISTINCT ON (cause.revision, r.fleet, r.kind) cause.revision,
              split_part(r.fleet, '/', 1) AS fleet, r.status,
              coalesce(r.status = 'completed'
                AND r.analysis @> '{"findings": [{"severity": "regression"}]}', false) AS regression
            """
                    + CAUSES
                    + """
                    AND r.created_at >= (
                      SELECT min(at) - interval '1 hour' FROM gitops_syncs WHERE revision = ANY (?))
                    AND cause.revision = ANY (?)
                    ORDER BY cause.revision, r.fleet, r.kind, r.created_at DESC, r.id DESC
                    """;

    private final Jdbc jdbc;

    public RolloutCommitsPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Map<RolloutId, Commit> commitsOf(List<RolloutId> rollouts) {
        if (rollouts.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .list(
                        COMMITS,
                        parameters ->
                                parameters.uuids(rollouts.stream().map(RolloutId::uuid).toList()),
                        row ->
                                Map.entry(
                                        new RolloutId(row.uuid("id")),
                                        new Commit(
                                                row.text("revision"),
                                                row.text("author"),
                                                row.text("message"),
                                                row.instant("time"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<Result> resultsOf(List<String> shas) {
        return jdbc.list(
                RESULTS,
                parameters -> parameters.texts(shas).texts(shas),
                row ->
                        new Result(
                                row.text("revision"),
                                row.text("fleet"),
                                RolloutStatus.of(row.text("status")),
                                row.bool("regression")));
    }

    @Override
    public List<RolloutId> rolloutsOf(String sha) {
        return jdbc.list(
                ROLLOUTS,
                parameters -> parameters.text(sha).text(sha),
                row -> new RolloutId(row.uuid("id")));
    }

    @Override
    public Map<RolloutId, String> previousVersionRevisions(List<RolloutId> rollouts) {
        if (rollouts.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .list(
                        PREVIOUS_VERSIONS,
                        parameters ->
                                parameters.uuids(rollouts.stream().map(RolloutId::uuid).toList()),
                        row -> Map.entry(new RolloutId(row.uuid("id")), row.text("revision")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
