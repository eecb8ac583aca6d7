package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.sync.GitopsStore.SyncPage;
import dev.myriarch.fleet.gitops.sync.GitopsStore.SyncRecord;
import dev.myriarch.fleet.gitops.sync.SyncResult;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The history of syncs, and the commits that it and the status name. */
final class StoredSyncs {
    private static final Duration QUIET_LOG = Duration.ofHours(1);

    private static final String ADD =
            """
            INSERT INTO gitops_syncs
              (at, revision, result, changed_objects, errors, warnings, message, issues)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)
            """;
    private static final String SET_AFFECTED =
            """
            UPDATE gitops_syncs SET affected_objects = ? WHERE id = (
              SELECT max(id) FROM gitops_syncs WHERE revision = ? AND result IN ('applied', 'held_back', 'invalid'))
            """;

    private static final String LOGGED_SINCE =
            """
            SELECT count(*) AS logged FROM gitops_syncs
            WHERE result = ? AND message = ? AND at > ?
            """;
    private static final String COUNT =
            "SELECT count(*) AS total FROM gitops_syncs WHERE changed_objects @> ?::jsonb";
    private static final String LIST =
            """
            SELECT s.id, s.at, s.revision, s.result, s.changed_objects::text AS changed_objects, s.errors,
                   s.warnings, s.message, c.author AS commit_author, c.message AS commit_message,
                   c.committed_at AS commit_time
            FROM gitops_syncs s LEFT JOIN gitops_commits c USING (revision)
            WHERE s.changed_objects @> ?::jsonb AND s.id < ?
            ORDER BY s.id DESC LIMIT ? OFFSET ?
            """;

    /**
     * The changes of a revision that was not applied arrive with the next revision, which therefore
     * inherits its authors. Returning to an old revision counts as a new change by the person who
     * returned to it.
     */
    private static final String ADD_COMMIT =
            """
            INSERT INTO gitops_commits (revision, author, message, committed_at, author_email)
            SELECT ?, ?, ?, ?,
              CASE WHEN bool_or(emails = '') THEN '' ELSE string_agg(emails, E'\\n' ORDER BY emails) END
            FROM (
              SELECT ?::text AS emails
              UNION
              SELECT c.author_email FROM gitops_status s
              JOIN gitops_commits c ON c.revision = s.latest_revision
              WHERE s.latest_revision IS DISTINCT FROM s.applied_revision) authors
            ON CONFLICT (revision) DO UPDATE SET author_email = excluded.author_email
              WHERE NOT EXISTS (
                SELECT FROM gitops_status
                WHERE excluded.revision IN (applied_revision, latest_revision))
            """;

    private static final String FIND_COMMIT =
            "SELECT revision FROM gitops_commits WHERE revision = ?";

    /** The history ends after some weeks, and the commits with it. */
    private static final String FORGET_COMMITS =
            """
            WITH forgotten AS (DELETE FROM gitops_commits c
            WHERE NOT EXISTS (SELECT FROM gitops_syncs s WHERE s.revision = c.revision)
              AND NOT EXISTS (
                SELECT FROM gitops_status
                WHERE c.revision IN (applied_revision, latest_revision)) RETURNING revision)
            DELETE FROM kv WHERE key IN (
              SELECT unnest(ARRAY['gitops/range/' || revision, 'gitops/moves/' || revision,
                'gitops/changes/' || revision]) FROM forgotten)
            """;

    private StoredSyncs() {}

    /** Notes who made a revision that is new. */
    static void addCommit(Jdbc jdbc, Commit found) {
        jdbc.update(FORGET_COMMITS, Jdbc.Binder.NONE);
        Commit commit = StoredRanges.inherit(jdbc, found);
        commit.range().ifPresent(range -> StoredRanges.add(jdbc, commit.sha(), range));
        jdbc.update(
                ADD_COMMIT,
                parameters ->
                        parameters
                                .text(commit.sha())
                                .text(commit.author())
                                .text(commit.message())
                                .instant(commit.time())
                                .text(commit.authorEmails()));
    }

    static boolean hasCommit(Jdbc jdbc, String revision) {
        return jdbc.one(FIND_COMMIT, parameters -> parameters.text(revision), row -> true)
                .isPresent();
    }

    /** Without a row for the commit, nothing is known but its revision. */
    static Commit commit(Row row, String revision, String prefix, Instant otherwise) {
        return new Commit(
                revision,
                row.optionalText(prefix + "_author").orElse(""),
                row.optionalText(prefix + "_message").orElse(""),
                row.optionalInstant(prefix + "_time").orElse(otherwise));
    }

    /** A sync that found a new revision. */
    static void add(
            Jdbc jdbc,
            Instant at,
            String revision,
            SyncResult result,
            List<String> changed,
            List<Issue> issues) {
        add(jdbc, new Entry(at, revision, result, changed, issues, ""));
    }

    static int setAffected(Jdbc jdbc, String revision, Set<String> affected) {
        return jdbc.update(SET_AFFECTED, parameters -> parameters.texts(affected).text(revision));
    }

    private static int count(List<Issue> issues, Issue.Severity severity) {
        return (int) issues.stream().filter(issue -> issue.severity() == severity).count();
    }

    /** Polling must not fill the history: the same news counts once an hour. */
    static void addQuietly(
            Jdbc jdbc, Instant at, String revision, SyncResult result, String message) {
        long logged =
                jdbc.one(
                                LOGGED_SINCE,
                                parameters ->
                                        parameters
                                                .text(result.text())
                                                .text(message)
                                                .instant(at.minus(QUIET_LOG)),
                                row -> row.bigint("logged"))
                        .orElse(0L);
        if (logged == 0) {
            add(jdbc, new Entry(at, revision, result, List.of(), List.of(), message));
        }
    }

    private record Entry(
            Instant at,
            String revision,
            SyncResult result,
            List<String> changed,
            List<Issue> issues,
            String message) {}

    private static void add(Jdbc jdbc, Entry entry) {
        int hits =
                jdbc.update(
                        ADD,
                        parameters ->
                                parameters
                                        .instant(entry.at())
                                        .text(entry.revision())
                                        .text(entry.result().text())
                                        .json(StorableJson.write(Value.ofTexts(entry.changed())))
                                        .integer(count(entry.issues(), Issue.Severity.ERROR))
                                        .integer(count(entry.issues(), Issue.Severity.WARNING))
                                        .text(entry.message())
                                        .json(
                                                IssueJson.write(
                                                        entry.issues().stream()
                                                                .filter(issue ->
                                                                        issue.severity()
                                                                                != Issue.Severity
                                                                                        .INFO)
                                                                .toList())));
        if (hits != 1) {
            throw new IllegalStateException("hit " + hits + " rows instead of one");
        }
    }

    static SyncPage page(
            Jdbc jdbc, List<String> changed, Optional<Long> after, int limit, int offset) {
        String keys = StorableJson.write(Value.ofTexts(changed));
        long total =
                jdbc.one(COUNT, parameters -> parameters.json(keys), row -> row.bigint("total"))
                        .orElseThrow();
        List<SyncRecord> items =
                jdbc.list(
                        LIST,
                        parameters ->
                                parameters
                                        .json(keys)
                                        .bigint(after.orElse(Long.MAX_VALUE))
                                        .integer(limit)
                                        .integer(offset),
                        StoredSyncs::read);
        return new SyncPage(items, total);
    }

    private static SyncRecord read(Row row) {
        Instant at = row.instant("at");
        return new SyncRecord(
                row.bigint("id"),
                at,
                Optional.of(row.text("revision"))
                        .filter(revision -> !revision.isEmpty())
                        .map(revision -> commit(row, revision, "commit", at)),
                SyncResult.of(row.text("result")),
                JsonObject.readStored(
                                "{\"keys\":" + row.text("changed_objects") + "}", "changed objects")
                        .texts("keys"),
                row.integer("errors"),
                row.integer("warnings"),
                row.text("message"));
    }
}
