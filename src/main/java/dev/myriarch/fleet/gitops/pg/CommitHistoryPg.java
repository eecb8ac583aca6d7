package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.fleet.gitops.sync.BlockedSync;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.fleet.gitops.sync.SyncResult;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Parameters;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads commits from {@code gitops_syncs} and {@code gitops_commits}. Thread-safe. */
public final class CommitHistoryPg implements CommitHistory {
    private static final String COLUMNS =
            """
            SELECT s.at, s.revision, s.result, s.errors, s.warnings,
              jsonb_build_object('changed', s.changed_objects,
                'affected', coalesce(to_jsonb(s.affected_objects), s.changed_objects))::text AS objects,
              c.author AS commit_author, c.message AS commit_message, c.committed_at AS commit_time,
              (SELECT nullif(convert_from(value, 'UTF8')::jsonb ->> 'lastChange', s.revision) FROM kv
                WHERE key = 'gitops/range/' || s.revision) AS last_change,
              (SELECT revision FROM gitops_syncs earlier
                WHERE earlier.id < s.id AND earlier.result = 'applied' AND earlier.revision <> s.revision
                ORDER BY earlier.id DESC LIMIT 1) AS previous,
              CASE WHEN s.result <> 'applied' THEN (
                WITH RECURSIVE next AS (SELECT revision FROM gitops_syncs
                    WHERE id > s.id AND result = 'applied' ORDER BY id LIMIT 1),
                  ancestors (revision) AS (SELECT revision FROM next
                    UNION SELECT (SELECT convert_from(value, 'UTF8')::jsonb ->> 'base' FROM kv
                        WHERE key = 'gitops/range/' || a.revision)
                      FROM ancestors a WHERE EXISTS (SELECT FROM gitops_syncs WHERE revision = a.revision AND id > s.id))
                SELECT revision FROM next WHERE s.revision IN (SELECT revision FROM ancestors)
                  OR EXISTS (SELECT FROM kv WHERE key = 'gitops/changes/' || next.revision
                    AND position(convert_to('"sha":"' || s.revision || '"', 'UTF8') IN value) > 0)) END AS shipped_with
            """;

    private static final String COMMITS =
            """
            FROM gitops_syncs s LEFT JOIN gitops_commits c USING (revision)
            WHERE s.result IN ('applied', 'invalid', 'held_back') AND NOT EXISTS (
              SELECT FROM gitops_syncs later WHERE later.revision = s.revision AND later.id > s.id
                AND later.result IN ('applied', 'invalid', 'held_back'))
            """;

    private static final String FILTER =
            """
            AND (starts_with(s.revision, lower(?))
              OR (? AND strpos(lower(c.message || E'\\n' || c.author), lower(?)) > 0)
              OR (? AND EXISTS (
                SELECT FROM jsonb_array_elements((SELECT convert_from(value, 'UTF8')::jsonb -> 'commits' FROM kv
                  WHERE key = 'gitops/changes/' || s.revision)) AS own
                WHERE starts_with(own ->> 'sha', lower(?))
                  OR (? AND strpos(lower(concat(own ->> 'subject', E'\\n', own ->> 'author')), lower(?)) > 0))))
            AND (cardinality(?::text[]) = 0 OR jsonb_exists_any(s.changed_objects, ?)
              OR coalesce(s.affected_objects && ?, jsonb_exists_any(s.changed_objects, ?)))
            """;

    private static final String LIST =
            COLUMNS + COMMITS + FILTER + "ORDER BY s.id DESC LIMIT ? OFFSET ?";
    private static final String COUNT = "SELECT count(*) AS total " + COMMITS + FILTER;
    private static final String FIND = COLUMNS + COMMITS + "AND starts_with(s.revision, ?) LIMIT 2";

    private static final String ISSUES =
            """
            SELECT DISTINCT ON (revision) revision, coalesce(issues, '[]')::text AS issues FROM gitops_syncs
            WHERE revision = ANY (?) AND result IN ('applied', 'invalid', 'held_back')
            ORDER BY revision, id DESC
            """;

    private static final String REJECTED =
            """
            SELECT latest_revision AS revision, coalesce(checked_at, applied_at) AS at, issues::text AS issues
            FROM gitops_status
            WHERE latest_revision <> applied_revision AND applied_revision = ?
            """;
    private static final String FIRST_BLOCKED =
            """
            SELECT revision, at, coalesce(issues, '[]')::text AS issues FROM gitops_syncs
            WHERE result IN ('invalid', 'held_back')
              AND id > coalesce((SELECT max(id) FROM gitops_syncs WHERE result = 'applied'), 0)
            ORDER BY id LIMIT 1
            """;

    private final Jdbc jdbc;

    public CommitHistoryPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Page list(Filter filter, int limit, int offset) {
        return new Page(
                jdbc.list(
                        LIST,
                        parameters -> bind(parameters, filter).integer(limit).integer(offset),
                        CommitHistoryPg::entry),
                jdbc.one(COUNT, parameters -> bind(parameters, filter), row -> row.bigint("total"))
                        .orElseThrow());
    }

    private static Parameters bind(Parameters parameters, Filter filter) {
        return parameters
                .text(filter.text())
                .bool(filter.searchesMessages())
                .text(filter.text())
                .bool(!filter.text().isEmpty())
                .text(filter.text())
                .bool(filter.searchesMessages())
                .text(filter.text())
                .texts(filter.objects())
                .texts(filter.objects())
                .texts(filter.objects())
                .texts(filter.dependencies());
    }

    @Override
    public List<Entry> find(String prefix) {
        List<Entry> synced = synced(prefix);
        return synced.isEmpty()
                ? StoredRanges.revisionsWith(jdbc, prefix).stream()
                        .flatMap(revision -> synced(revision).stream())
                        .toList()
                : synced;
    }

    @Override
    public boolean contains(String revision, String prefix) {
        return StoredRanges.contains(jdbc, revision, prefix);
    }

    private List<Entry> synced(String prefix) {
        return jdbc.list(FIND, parameters -> parameters.text(prefix), CommitHistoryPg::entry);
    }

    @Override
    public Map<String, List<Issue>> issues(Collection<String> revisions) {
        return jdbc
                .list(
                        ISSUES,
                        parameters -> parameters.texts(revisions),
                        row -> Map.entry(row.text("revision"), IssueJson.read(row.text("issues"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public AgentMoves moves(String revision) {
        return StoredMoves.find(jdbc, revision);
    }

    @Override
    public Map<String, List<CommitChange>> changes(Collection<String> revisions) {
        return StoredChanges.find(jdbc, revisions);
    }

    @Override
    public CommitLog log(Collection<String> revisions) {
        return StoredLog.read(jdbc, revisions);
    }

    @Override
    public Optional<RejectedRevision> rejected(Snapshot active) {
        return blocked(REJECTED, parameters -> parameters.text(active.revision()))
                .map(latest -> latest.explain(blocked(FIRST_BLOCKED, Jdbc.Binder.NONE), active));
    }

    private Optional<BlockedSync> blocked(String query, Jdbc.Binder binder) {
        record Found(String revision, Instant at, List<Issue> issues) {}
        return jdbc.one(
                        query,
                        binder,
                        row ->
                                new Found(
                                        row.text("revision"),
                                        row.instant("at"),
                                        IssueJson.read(row.text("issues"))))
                .map(found ->
                        new BlockedSync(
                                found.revision(),
                                found.at(),
                                changes(List.of(found.revision()))
                                        .getOrDefault(found.revision(), List.of()),
                                found.issues(),
                                moves(found.revision())));
    }

    private static Entry entry(Row row) {
        Instant at = row.instant("at");
        JsonObject objects = JsonObject.readStored(row.text("objects"), "the objects of a sync");
        return new Entry(
                StoredSyncs.commit(row, row.text("revision"), "commit", at),
                row.optionalText("last_change"),
                row.optionalText("previous"),
                row.optionalText("shipped_with"),
                SyncResult.of(row.text("result")),
                at,
                objects.texts("changed"),
                objects.texts("affected"),
                row.integer("errors"),
                row.integer("warnings"));
    }
}
