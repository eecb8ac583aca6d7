package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHold.Revision;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Parameters;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The table {@code change_holds}. On the database of a transaction, it writes in that one. */
public record ChangeHoldsPg(Jdbc jdbc) implements ChangeHoldStore {
    /** The revisions whose files an open hold needs, with the parts of a hotfix. */
    static final String REVISIONS =
            """
            SELECT unnest(ARRAY[held.revision] || sources || parents)
            FROM change_holds, unnest(ARRAY[good_revision, stopped_revision]) AS held (revision)
              LEFT JOIN hotfix_revisions USING (revision)
            WHERE released_at IS NULL AND held.revision IS NOT NULL
            """;

    private static final String SELECT =
            """
            SELECT id, fleet, kind, stopped_by, reason, stopped_at, rollout_id, undone_commit, good_revision, good_declared_as,
              stopped_revision, stopped_declared_as, server_release, version, is_matching, last_matched_at, checked_revision,
              to_json(settings)::text AS settings, released_by, released_at
            FROM change_holds WHERE released_at IS NULL OR ? ORDER BY stopped_at, id
            """;

    private static final String ADD =
            """
            INSERT INTO change_holds (id, fleet, kind, stopped_by, reason, stopped_at, rollout_id, undone_commit,
              good_revision, good_declared_as, stopped_revision, stopped_declared_as, server_release, version,
              is_matching, last_matched_at, checked_revision, settings)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING
            """;

    /** A person's hold matches more than a check's, so the leader compares it again. */
    private static final String RESTOP =
            """
            UPDATE change_holds SET kind = ?, stopped_by = ?, reason = ?, stopped_at = ?, is_matching = true, checked_revision = ''
            WHERE id = ? AND released_at IS NULL
            """;

    private static final String RELEASE =
            "UPDATE change_holds SET released_by = ?, released_at = ? WHERE id = ? AND released_at IS NULL";

    private static final String UPDATE =
            """
            UPDATE change_holds SET is_matching = ?, last_matched_at = ?, checked_revision = ?, settings = ?
            WHERE id = ? AND kind = ? AND released_at IS NULL
            """;

    private static final String DELETE =
            "DELETE FROM change_holds WHERE COALESCE(released_at, CASE WHEN NOT is_matching THEN last_matched_at END) < ?";

    private static final String TARGETS =
            "SELECT agent_id, from_ref, to_ref FROM rollout_targets WHERE rollout_id = ? ORDER BY wave, agent_id";

    @Override
    public List<ChangeHold> open() {
        return jdbc.list(SELECT, parameters -> parameters.bool(false), ChangeHoldsPg::hold);
    }

    @Override
    public List<ChangeHold> all() {
        return jdbc.list(SELECT, parameters -> parameters.bool(true), ChangeHoldsPg::hold);
    }

    private static ChangeHold hold(Row row) {
        return new ChangeHold(
                row.uuid("id"),
                row.text("fleet"),
                subject(row),
                new ChangeHold.Stop(
                        ChangeHold.Kind.valueOf(row.text("kind").toUpperCase(Locale.ROOT)),
                        row.text("stopped_by"),
                        row.text("reason"),
                        row.instant("stopped_at"),
                        row.optionalUuid("rollout_id"),
                        row.optionalText("undone_commit")),
                new ChangeHold.Match(
                        row.bool("is_matching"),
                        row.instant("last_matched_at"),
                        row.text("checked_revision"),
                        Json.read(row.text("settings")).textsOrEmpty()),
                row.optionalText("released_by")
                        .map(by -> new ChangeHold.Release(by, row.instant("released_at"))));
    }

    private static ChangeHold.Subject subject(Row row) {
        if (row.optionalText("stopped_revision").isEmpty()) {
            return row.optionalText("version")
                    .<ChangeHold.Subject>map(ChangeHold.Version::new)
                    .orElseGet(ChangeHold.AnyChange::new);
        }
        var stopped = new Revision(row.text("stopped_revision"), row.text("stopped_declared_as"));
        return row.optionalText("good_revision").isPresent()
                ? new ChangeHold.Revisions(
                        new Revision(row.text("good_revision"), row.text("good_declared_as")),
                        stopped)
                : new ChangeHold.Rendering(stopped, row.text("server_release"));
    }

    @Override
    public void add(ChangeHold hold) {
        jdbc.update(
                ADD,
                parameters -> {
                    bind(parameters.uuid(hold.id()).text(hold.fleet()), hold.stop())
                            .uuid(hold.stop().rollout().orElse(null))
                            .text(hold.stop().undoneCommit().orElse(null));
                    bind(parameters, hold.subject());
                    bind(parameters, hold.match());
                });
    }

    private static Parameters bind(Parameters parameters, ChangeHold.Stop stop) {
        return parameters
                .text(stop.kind().text())
                .text(stop.by())
                .text(stop.reason())
                .instant(stop.at());
    }

    private static Parameters bind(Parameters parameters, ChangeHold.Match match) {
        return parameters
                .bool(match.isMatching())
                .instant(match.lastAt())
                .text(match.checked())
                .texts(match.settings());
    }

    private static void bind(Parameters parameters, ChangeHold.Subject subject) {
        Optional<Revision> good =
                subject instanceof ChangeHold.Revisions each
                        ? Optional.of(each.lastGood())
                        : Optional.empty();
        for (Optional<Revision> revision : List.of(good, subject.stoppedRevision())) {
            parameters
                    .text(revision.map(Revision::id).orElse(null))
                    .text(revision.map(Revision::declaredAs).orElse(null));
        }
        parameters
                .text(subject instanceof ChangeHold.Rendering each ? each.release() : null)
                .text(subject instanceof ChangeHold.Version each ? each.version() : null);
    }

    @Override
    public boolean restop(UUID hold, ChangeHold.Stop stop) {
        return jdbc.update(RESTOP, parameters -> bind(parameters, stop).uuid(hold)) == 1;
    }

    @Override
    public boolean release(UUID hold, ChangeHold.Release release) {
        Jdbc.Binder binder =
                parameters -> parameters.text(release.by()).instant(release.at()).uuid(hold);
        return jdbc.update(RELEASE, binder) == 1;
    }

    @Override
    public boolean update(ChangeHold read, ChangeHold.Match match) {
        Jdbc.Binder binder =
                parameters ->
                        bind(parameters, match).uuid(read.id()).text(read.stop().kind().text());
        return jdbc.update(UPDATE, binder) == 1;
    }

    @Override
    public void deleteExpired(Instant before) {
        jdbc.update(DELETE, parameters -> parameters.instant(before));
    }

    @Override
    public Map<AgentId, Target> targets(UUID rollout) {
        Map<AgentId, Target> targets = new LinkedHashMap<>();
        jdbc.list(
                        TARGETS,
                        parameters -> parameters.uuid(rollout),
                        row ->
                                Map.entry(
                                        new AgentId(row.uuid("agent_id")),
                                        new Target(row.text("from_ref"), row.text("to_ref"))))
                .forEach(each -> targets.put(each.getKey(), each.getValue()));
        return targets;
    }
}
