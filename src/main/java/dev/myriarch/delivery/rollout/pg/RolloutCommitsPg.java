package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Joins {@code rollouts} with the sync history. Thread-safe. */
public final class RolloutCommitsPg implements RolloutCommits {
    /** A sync of an older release has no affected objects, and counts for every fleet. */
    private static final String CAUSES =
            """
            FROM rollouts r,
              LATERAL (SELECT CASE r.kind WHEN 'config' THEN r.to_ref
                ELSE r.annotations->>'gitCommit' END AS revision) own,
              LATERAL (SELECT coalesce((
                SELECT s.revision FROM gitops_syncs s
                WHERE s.result = 'applied'
                  AND coalesce('Fleet/' || r.fleet = ANY (s.affected_objects), true)
                  AND s.id <= (SELECT max(id) FROM gitops_syncs
                    WHERE revision = own.revision AND result = 'applied' AND at <= r.created_at)
                ORDER BY s.id DESC LIMIT 1), own.revision) AS revision) cause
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
    public List<RolloutId> rolloutsOf(String sha) {
        return jdbc.list(
                ROLLOUTS,
                parameters -> parameters.text(sha).text(sha),
                row -> new RolloutId(row.uuid("id")));
    }
}
