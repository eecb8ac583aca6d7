package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.AuthorAliases;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.lib.db.Jdbc;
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
     * reverts, restarts and pins.
     */
    private static final String EMAILS =
            """
            WITH asked (fleet, kind) AS (VALUES (?::text, ?::text)),
            last AS (
              SELECT id, created_at, coalesce(finished_at, 'infinity') AS ended_at, status,
                annotations->>'authorEmail' AS emails
              FROM rollouts WHERE fleet = (SELECT fleet FROM asked) AND kind = (SELECT kind FROM asked)
                AND annotations ->> 'purpose' IS NULL
              ORDER BY created_at DESC, id DESC LIMIT 1),
            waits (created_at, ended_at) AS (
              SELECT created_at, ended_at FROM last
              UNION ALL
              SELECT created_at, coalesce(finished_at, 'infinity') FROM rollouts JOIN asked USING (fleet, kind)
              WHERE created_at > coalesce((SELECT created_at FROM last), '-infinity')
              UNION ALL
              SELECT pinned_since, updated_at FROM fleet_pins JOIN asked USING (fleet)
              WHERE kind = 'config' AND updated_at > coalesce((SELECT created_at FROM last), '-infinity'))
            SELECT coalesce(c.author_email, '') AS emails, false AS stopped
            FROM (
              SELECT ?::text AS revision
              UNION
              SELECT s.revision FROM gitops_syncs s JOIN waits l
                ON s.at > l.created_at AND s.at <= l.ended_at
              WHERE s.result = 'applied') brought
            LEFT JOIN gitops_commits c USING (revision)
            UNION
            SELECT coalesce(emails, ''), status IN ('aborted', 'failed', 'rolled_back') FROM last
            WHERE status <> 'completed'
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
    private record Authors(String emails, boolean stopped) {}

    @Override
    public Optional<String> emailsOf(String fleet, RolloutKind kind, String revision) {
        Set<String> emails = new TreeSet<>();
        for (Authors each :
                jdbc.list(
                        EMAILS,
                        parameters -> parameters.text(fleet).text(kind.text()).text(revision),
                        row -> new Authors(row.text("emails"), row.bool("stopped")))) {
            if (each.emails().isEmpty() && !each.stopped()) {
                return Optional.empty();
            }
            each.emails()
                    .lines()
                    .filter(email -> !each.stopped() || aliases.identity(email).isPresent())
                    .forEach(emails::add);
        }
        return Optional.of(String.join("\n", emails));
    }
}
