package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.AuthorAliases;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.engine.SeparateApproverRule;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds who wrote what a new rollout brings, in tables {@code gitops_commits} and rollouts. */
public final class CommitAuthorsPg implements RolloutRunner.CommitAuthors {
    /**
     * Those of the newest revision, and of revisions that had to wait for the rollout before. When
     * that one was overtaken, its changes are still to come. A stopped rollout passes on only the
     * authors who are known, or nobody could ever approve again. A revision without a commit, as
     * that of a folder, has an unknown author beside the known ones. Revisions also wait for
     * reverts, restarts, pins and upstream fleets. Until a new fleet has a good revision, the
     * unfinished rollouts of deleted fleets count for it too, because it may be one of them under
     * another name.
     */
    private static final String EMAILS =
            """
            WITH asked (fleet, kind) AS (VALUES (?::text, ?::text)),
            names AS (
              SELECT fleet, kind, true AS own FROM asked
              UNION
              SELECT deleted.fleet, kind, false FROM asked, fleet_revisions deleted
              WHERE kind = 'config' AND NOT EXISTS (SELECT FROM fleet_revisions
                WHERE fleet = asked.fleet AND declared_as = fleet AND state = 'good')
                AND NOT EXISTS (SELECT FROM gitops_objects WHERE kind = 'Fleet' AND name = deleted.fleet)),
            last AS (
              SELECT newest.*, own FROM names CROSS JOIN LATERAL (
                SELECT id, created_at, coalesce(finished_at, 'infinity') AS ended_at, status,
                  ARRAY[annotations->>'authorEmail', coalesce(annotations->>'knownAuthorEmail', annotations->>'authorEmail')] AS authors
                FROM rollouts WHERE fleet = names.fleet AND kind = names.kind AND purpose = 'change'
                ORDER BY created_at DESC, id DESC LIMIT 1) newest
              WHERE own OR EXISTS (SELECT FROM fleet_revisions
                WHERE fleet = names.fleet AND rollout_id = newest.id AND state IN ('candidate', 'failing', 'stopped'))),
            waits (created_at, ended_at) AS (
              SELECT created_at, ended_at FROM last
              UNION ALL
              SELECT created_at, coalesce(finished_at, 'infinity') FROM rollouts JOIN asked USING (fleet, kind)
              WHERE created_at > coalesce((SELECT created_at FROM last WHERE own), '-infinity')
              UNION ALL
              SELECT greatest(pinned_since, (SELECT created_at FROM last WHERE own)), updated_at FROM fleet_pins JOIN asked USING (fleet)
              WHERE kind = 'config' AND updated_at > coalesce((SELECT created_at FROM last WHERE own), '-infinity'))
            SELECT coalesce(c.author_email, '') AS emails, false AS stopped
            FROM (
              SELECT ?::text AS revision
              UNION
              SELECT unnest(brought) FROM fleet_promotions p JOIN asked ON p.fleet = split_part(asked.fleet, '/', 1)
              UNION
              SELECT s.revision FROM gitops_syncs s JOIN waits l
                ON s.at > l.created_at AND s.at <= l.ended_at
              WHERE s.result = 'applied' AND s.changed_objects <> '[]') brought
            LEFT JOIN gitops_commits c USING (revision)
            WHERE NOT EXISTS (SELECT FROM hotfix_revisions WHERE revision = brought.revision)
            UNION
            SELECT coalesce(emails, ''), status IN ('aborted', 'failed', 'rolled_back') FROM last, unnest(authors) AS emails
            WHERE status <> 'completed' OR (SELECT policy ->> 'joining' = 'waves' FROM rollouts WHERE id = last.id)
              AND NOT EXISTS (SELECT FROM rollout_counts WHERE rollout_id = last.id AND status = 'succeeded' AND targets > 0)
            """;

    /**
     * An unpin releases every commit since the pinned revision. It counts until another revision is
     * good. That of a deleted fleet counts for new fleets, as after a rename. An earlier release
     * did not store who unpinned.
     */
    private static final String UNPINNED =
            """
            SELECT DISTINCT coalesce(p.released_by, '') AS released_by, coalesce(c.author_email, '') AS emails,
              EXISTS (SELECT FROM fleet_revisions WHERE fleet = asked.fleet AND state = 'stopped'
                AND CASE WHEN fleet = p.fleet THEN position > good.position ELSE declared_as = fleet END) AS stopped
            FROM (VALUES (?::text)) AS asked (fleet)
            JOIN fleet_pins p ON p.fleet = asked.fleet
              OR NOT EXISTS (SELECT FROM gitops_objects WHERE kind = 'Fleet' AND name = p.fleet)
                AND NOT EXISTS (SELECT FROM fleet_revisions WHERE fleet = asked.fleet AND declared_as = fleet AND state = 'good')
            JOIN LATERAL (SELECT position, by_revert FROM fleet_revisions WHERE fleet = p.fleet AND state = 'good'
              ORDER BY position DESC LIMIT 1) good ON good.by_revert
            CROSS JOIN LATERAL (SELECT p.reverted_revision AS revision
              UNION SELECT revision FROM gitops_syncs WHERE result = 'applied' AND at <= p.updated_at
                AND id > (SELECT coalesce(max(id), 0) FROM gitops_syncs
                  WHERE result = 'applied' AND revision = p.revision AND at <= p.requested_at)) released
            LEFT JOIN gitops_commits c ON c.revision = released.revision
            WHERE ? = 'config' AND p.state IN ('releasing', 'released') AND p.released_by IS DISTINCT FROM 'gitops'
            """;

    /**
     * The authors of each source of a revision with hotfixes. The promoted one may have left the
     * history.
     */
    private static final String HOTFIX_EMAILS =
            """
            SELECT coalesce(c.author_email, '') AS emails, false AS stopped
            FROM hotfix_revisions h CROSS JOIN LATERAL (
              SELECT unnest(sources) AS revision
              UNION
              SELECT s.revision FROM unnest(parents, sources[2:]) AS fix (parent, revision) JOIN gitops_syncs s
                ON s.id > (SELECT max(id) FROM gitops_syncs WHERE revision = fix.parent AND result = 'applied')
                AND s.id < (SELECT max(id) FROM gitops_syncs WHERE revision = fix.revision AND result = 'applied')
              WHERE s.result = 'applied') source
            LEFT JOIN gitops_commits c ON c.revision = source.revision
            WHERE h.revision = ? AND (c.revision IS NOT NULL OR source.revision <> sources[1])
            """;

    private static final String HOTFIX_OPERATORS =
            """
            SELECT DISTINCT fix ->> 'by' AS operator FROM fleet_promotions, jsonb_array_elements(hotfixes -> 'wanted') AS fix
            WHERE fleet = ? ORDER BY 1
            """;

    private final Jdbc jdbc;
    private final AuthorAliases aliases;

    public CommitAuthorsPg(Jdbc jdbc, AuthorAliases aliases) {
        this.jdbc = jdbc;
        this.aliases = aliases;
    }

    /**
     * @param emails each in a line; empty if an author is unknown
     * @param stopped they are those of a rollout that was stopped
     */
    private record Authors(String emails, boolean stopped) {
        Authors(Row row) {
            this(row.text("emails"), row.bool("stopped"));
        }
    }

    @Override
    public RolloutAuthors of(String fleet, RolloutKind kind, String revision) {
        if (HotfixId.parse(revision).isEmpty()) {
            return of(fleet, kind, revision, List.of(), List.of());
        }
        return of(
                fleet,
                kind,
                revision,
                jdbc.list(HOTFIX_EMAILS, parameters -> parameters.text(revision), Authors::new),
                jdbc.list(
                        HOTFIX_OPERATORS,
                        parameters -> parameters.text(fleet),
                        row -> row.text("operator")));
    }

    private RolloutAuthors of(
            String fleet,
            RolloutKind kind,
            String revision,
            List<Authors> ofHotfixes,
            List<String> hotfixBy) {
        List<Authors> authors =
                new ArrayList<>(
                        jdbc.list(
                                EMAILS,
                                parameters ->
                                        StoredKey.of(fleet, kind).bind(parameters).text(revision),
                                Authors::new));
        List<Map.Entry<String, Authors>> released =
                jdbc.list(
                        UNPINNED,
                        parameters -> parameters.text(fleet).text(kind.text()),
                        row -> Map.entry(row.text("released_by"), new Authors(row)));
        authors.addAll(ofHotfixes);
        released.forEach(each -> authors.add(each.getValue()));
        Optional<String> unpinnedBy =
                released.stream()
                        .filter(each ->
                                !each.getValue().stopped()
                                        || SeparateApproverRule.isPerson(each.getKey()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .filter(by -> !by.isEmpty());
        return new RolloutAuthors(
                knownEmails(authors),
                authors.stream().noneMatch(each -> each.emails().isEmpty() && !each.stopped()),
                unpinnedBy,
                hotfixBy);
    }

    private List<String> knownEmails(List<Authors> authors) {
        Set<String> emails = new TreeSet<>();
        for (Authors each : authors) {
            each.emails()
                    .lines()
                    .filter(email -> !each.stopped() || aliases.identity(email).isPresent())
                    .forEach(emails::add);
        }
        return List.copyOf(emails);
    }
}
