package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a {@link CommitLog} from the latest 2,000 applied syncs. */
final class StoredLog {
    /** The 20 earlier syncs serve callers that look for the latest change up to a revision. */
    private static final String SYNCS =
            """
            WITH applied AS (
              SELECT revision, coalesce(to_jsonb(affected_objects), changed_objects) AS affected,
                affected_objects IS NULL AS lacks_impact, row_number() OVER (ORDER BY id DESC) AS age
              FROM gitops_syncs WHERE result = 'applied' ORDER BY id DESC LIMIT 2000)
            SELECT revision, lacks_impact, jsonb_build_object('keys', affected)::text AS affected,
              coalesce((SELECT convert_from(value, 'UTF8') FROM kv WHERE key = 'gitops/changes/' || revision),
                '{"commits": []}') AS changes
            FROM applied
            WHERE age <= (SELECT max(age) + 20 FROM applied WHERE left(revision, 12) IN (SELECT left(unnest(?::text[]), 12)))
            ORDER BY age DESC
            """;

    /** A hotfix is named by its ID, or by its label, which begins with its base. */
    private static final String HOTFIXES =
            """
            SELECT jsonb_build_object('revision', revision, 'sources', sources, 'parents', parents)::text AS hotfix
            FROM hotfix_revisions
            WHERE ARRAY[left(revision, 7), left(sources[1], 7)] && ARRAY(SELECT left(unnest(?::text[]), 7))
            """;

    private static final String UNAPPLIED =
            """
            SELECT latest_revision, convert_from(value, 'UTF8') AS changes
            FROM gitops_status JOIN kv ON key = 'gitops/changes/' || latest_revision
            WHERE latest_revision <> applied_revision
            """;

    private StoredLog() {}

    private record Stored(
            String revision, JsonObject changes, String affected, boolean lacksImpact) {
        Stored(Row row) {
            this(
                    row.text("revision"),
                    StoredChanges.parse(row.text("changes")),
                    row.text("affected"),
                    row.bool("lacks_impact"));
        }
    }

    static CommitLog read(Jdbc jdbc, Collection<String> revisions) {
        if (revisions.isEmpty()) {
            return CommitLog.EMPTY;
        }
        List<CommitLog.Hotfix> hotfixes =
                jdbc.list(HOTFIXES, parameters -> parameters.texts(revisions), StoredLog::hotfix);
        Set<String> names = new HashSet<>(revisions);
        hotfixes.forEach(each -> names.addAll(each.sources()));
        List<CommitLog.Sync> syncs = new ArrayList<>();
        Optional<String> previous = Optional.empty();
        for (Stored stored : jdbc.list(SYNCS, parameters -> parameters.texts(names), Stored::new)) {
            if (!previous.equals(Optional.of(stored.revision()))) {
                syncs.add(sync(stored, previous));
            }
            previous = Optional.of(stored.revision());
        }
        return new CommitLog(
                syncs, hotfixes, jdbc.one(UNAPPLIED, Jdbc.Binder.NONE, StoredLog::unapplied));
    }

    private static CommitLog.Sync unapplied(Row row) {
        return new CommitLog.Sync(
                row.text("latest_revision"),
                false,
                StoredChanges.commits(StoredChanges.parse(row.text("changes"))));
    }

    private static CommitLog.Hotfix hotfix(Row row) {
        JsonObject hotfix = JsonObject.readStored(row.text("hotfix"), "a hotfix");
        return new CommitLog.Hotfix(
                hotfix.text("revision"), hotfix.texts("sources"), hotfix.texts("parents"));
    }

    private static CommitLog.Sync sync(Stored stored, Optional<String> previous) {
        List<CommitChange> commits = new ArrayList<>(StoredChanges.commits(stored.changes()));
        Optional<String> base = stored.changes().optionalText("base");
        if (base.isPresent()) {
            return new CommitLog.Sync(
                    stored.revision(), previous.isPresent() && !base.equals(previous), commits);
        }
        // The previous release left out commits that it could not read.
        Set<String> unexplained =
                new HashSet<>(
                        JsonObject.readStored(stored.affected(), "the objects of a sync")
                                .texts("keys"));
        commits.forEach(commit -> unexplained.removeAll(commit.objects()));
        commits.addFirst(
                new CommitChange(
                        stored.revision(),
                        "",
                        "",
                        unexplained,
                        FleetEffects.ofKeys(unexplained, FleetEffects.CONTENT),
                        Optional.empty(),
                        Set.of()));
        return new CommitLog.Sync(stored.revision(), stored.lacksImpact(), commits);
    }
}
