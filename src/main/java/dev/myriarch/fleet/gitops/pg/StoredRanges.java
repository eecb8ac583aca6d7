package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitRange;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import java.util.List;
import java.util.Optional;

/**
 * The {@link CommitRange} of each revision in {@code gitops_commits}, as JSON in table {@code kv}
 * under {@code gitops/range/REVISION}. Their bases link the revisions to a history.
 */
final class StoredRanges {
    private static final String ADD =
            """
            INSERT INTO kv (key, value, updated_at)
            VALUES ('gitops/range/' || ?, convert_to(jsonb_build_object(
              'base', ?::text, 'commits', ?::text[], 'lastChange', nullif(?, ''))::text, 'UTF8'), now())
            ON CONFLICT (key) DO NOTHING
            """;

    private static final String BASE =
            """
            SELECT c.author, c.author_email, c.message, c.committed_at,
              c.revision IS NOT DISTINCT FROM (SELECT applied_revision FROM gitops_status) AS applied,
              convert_from(kv.value, 'UTF8')::jsonb ->> 'lastChange' AS last_change
            FROM gitops_commits c LEFT JOIN kv ON kv.key = 'gitops/range/' || c.revision WHERE c.revision = ?
            """;

    /** Other keys do not hold JSON, so the rows are chosen before they are parsed. */
    private static final String REVISIONS_WITH =
            """
            WITH ranges AS MATERIALIZED (SELECT key, value, updated_at FROM kv
              WHERE starts_with(key, 'gitops/range/') AND position(convert_to('"' || ?, 'UTF8') IN value) > 0)
            SELECT DISTINCT ON (sha) split_part(key, '/', 3) AS revision
            FROM ranges, jsonb_array_elements_text(convert_from(value, 'UTF8')::jsonb -> 'commits') AS sha
            WHERE starts_with(sha, ?) ORDER BY sha, updated_at DESC LIMIT 2
            """;

    private static final String CONTAINS =
            """
            WITH RECURSIVE history (range, depth) AS (
              SELECT jsonb_build_object('base', ?::text, 'commits', '[]'::jsonb), 0
              UNION ALL
              SELECT (SELECT convert_from(value, 'UTF8')::jsonb FROM kv
                WHERE key = 'gitops/range/' || (range ->> 'base')), depth + 1
              FROM history WHERE range IS NOT NULL AND depth < 1000)
            SELECT sha FROM history, jsonb_array_elements_text((range -> 'commits') || (range -> 'base')) AS sha
            WHERE starts_with(sha, ?) LIMIT 1
            """;

    private StoredRanges() {}

    static void add(Jdbc jdbc, String revision, CommitRange range) {
        jdbc.update(
                ADD,
                parameters ->
                        parameters
                                .text(revision)
                                .text(range.base())
                                .texts(range.commits())
                                .text(range.lastChange().orElse("")));
    }

    /**
     * A revision that leaves {@code gitops.path} unchanged has the files of its base, and so its
     * authors. If the base was not applied, it also brings that change and gets its title.
     */
    static Commit inherit(Jdbc jdbc, Commit commit) {
        return commit.range()
                .filter(range -> range.lastChange().isEmpty())
                .flatMap(range ->
                        jdbc.one(
                                BASE,
                                parameters -> parameters.text(range.base()),
                                row -> inherit(row, commit, range)))
                .orElse(commit);
    }

    private static Commit inherit(Row base, Commit commit, CommitRange range) {
        if (base.bool("applied")) {
            return commit.by(base.text("author_email"));
        }
        return new Commit(
                commit.sha(),
                base.text("author"),
                base.text("author_email"),
                base.text("message"),
                base.instant("committed_at"),
                Optional.of(
                        new CommitRange(
                                range.base(), range.commits(), base.optionalText("last_change"))));
    }

    /** For at most two commits with this prefix, the revision with which each last arrived. */
    static List<String> revisionsWith(Jdbc jdbc, String prefix) {
        return jdbc.list(
                REVISIONS_WITH,
                parameters -> parameters.text(prefix).text(prefix),
                row -> row.text("revision"));
    }

    static boolean contains(Jdbc jdbc, String revision, String prefix) {
        return jdbc.one(
                        CONTAINS,
                        parameters -> parameters.text(revision).text(prefix),
                        row -> row.text("sha"))
                .isPresent();
    }
}
