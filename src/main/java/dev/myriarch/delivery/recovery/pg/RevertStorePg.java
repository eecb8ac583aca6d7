package dev.myriarch.delivery.recovery.pg;

import dev.myriarch.delivery.recovery.EarlierRevision;
import dev.myriarch.delivery.recovery.RevertStore;
import dev.myriarch.fleet.agent.pg.RestoredOfferSql;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads rollouts together with the kept revisions and their commits. Thread-safe. */
public final class RevertStorePg implements RevertStore {
    private static final String EARLIER =
            """
            SELECT p.author AS previous_author, p.message AS previous_message, p.committed_at AS previous_time,
              n.author AS next_author, n.message AS next_message, n.committed_at AS next_time
            FROM kept_revisions k LEFT JOIN gitops_commits p USING (revision) LEFT JOIN gitops_commits n ON n.revision = ?
            WHERE k.revision = ?
            """;

    private static final String IS_GIT =
            """
            SELECT c.author <> '' AS found FROM gitops_status s JOIN gitops_commits c ON c.revision = s.applied_revision
            """;

    private static final String STOPPED_REVERT =
            """
            SELECT origin = 'ui' AND status IN ('aborted', 'rolled_back') AS found FROM rollouts
            WHERE fleet = ? AND kind = 'config' AND purpose <> 'restart'
            ORDER BY created_at DESC, id DESC LIMIT 1
            """;

    /** A template can give each host its own. */
    private static final String VARIABLES =
            """
            SELECT reference FROM rendered_configs CROSS JOIN LATERAL unnest(host_references) AS reference
            WHERE hash IN (SELECT desired_config_hash FROM agents WHERE fleet_name = ?)
              AND starts_with(reference, '${env:')
            GROUP BY reference ORDER BY count(*) DESC, reference LIMIT 1000
            """;

    /** The column host_references lacks the variables that have a default. */
    private static final String COMMON_CONFIGS =
            """
            SELECT body FROM rendered_configs WHERE hash IN (
              SELECT desired_config_hash FROM agents WHERE fleet_name = ?
              GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT 200)
            """;

    private static final String KEPT =
            "SELECT id FROM agents a WHERE fleet_name = ? AND " + RestoredOfferSql.KEPT;

    /**
     * An agent still keeps its configuration, or drop-old-offers has made that the desired one, or
     * a rollout has replaced it and so has no rollback target for the agent.
     */
    private static final String OUTDATED =
            """
            SELECT true AS found FROM restore_state
            WHERE (SELECT min(at) FROM gitops_syncs WHERE revision = ?) < reviewed_at AND (EXISTS (%s) OR EXISTS (
              SELECT FROM agents a JOIN rendered_configs config ON config.hash = a.desired_config_hash
              WHERE a.fleet_name = ? AND config.created_at >= a.offer_restored_at) OR EXISTS (
              SELECT FROM rollouts r JOIN rollout_targets t ON t.rollout_id = r.id
              WHERE r.fleet = ? AND r.kind = 'config' AND t.started_at >= reviewed_at AND t.from_ref = ''
                AND (SELECT created_at FROM agents WHERE id = t.agent_id) < reviewed_at))
            """
                    .formatted(KEPT);

    private final Jdbc jdbc;

    public RevertStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<EarlierRevision> earlier(List<FleetRevisions.Replacement> replacements) {
        return replacements.stream().flatMap(each -> earlier(each).stream()).toList();
    }

    private Optional<EarlierRevision> earlier(FleetRevisions.Replacement replacement) {
        FleetRevisions.Entry ran = replacement.earlier();
        FleetRevisions.Entry by = replacement.by();
        return jdbc.one(
                EARLIER,
                parameters -> parameters.text(by.revision()).text(ran.revision()),
                row ->
                        new EarlierRevision(
                                commit(row, ran, "previous"),
                                commit(row, by, "next"),
                                by.at(),
                                by.byRevert(),
                                replacement.isKnownGood()));
    }

    /** The history of syncs ends before that of rollouts; then only the revision is known. */
    private static Commit commit(Row row, FleetRevisions.Entry entry, String prefix) {
        return new Commit(
                entry.revision(),
                row.optionalText(prefix + "_author").orElse(""),
                row.optionalText(prefix + "_message").orElse(""),
                row.optionalInstant(prefix + "_time").orElse(entry.at()));
    }

    @Override
    public List<String> variables(String fleet) {
        Jdbc.Binder ofFleet = parameters -> parameters.text(fleet);
        List<String> needed = jdbc.list(VARIABLES, ofFleet, row -> row.text("reference"));
        Stream<String> optional =
                jdbc
                        .list(
                                COMMON_CONFIGS,
                                ofFleet,
                                row -> HostReferences.withDefaults(row.bytes("body")))
                        .stream()
                        .flatMap(Set::stream)
                        .sorted();
        return Stream.concat(needed.stream(), optional).distinct().toList();
    }

    @Override
    public boolean isGit() {
        return jdbc.one(IS_GIT, Jdbc.Binder.NONE, row -> row.bool("found")).orElse(false);
    }

    @Override
    public boolean endsWithStoppedRevert(String fleet) {
        return jdbc.one(
                        STOPPED_REVERT,
                        parameters -> parameters.text(fleet),
                        row -> row.bool("found"))
                .orElse(false);
    }

    @Override
    public Set<AgentId> keptAfterRestore(String fleet) {
        return Set.copyOf(
                jdbc.list(
                        KEPT,
                        parameters -> parameters.text(fleet),
                        row -> new AgentId(row.uuid("id"))));
    }

    @Override
    public boolean isOutdatedByRestore(String fleet, String revision) {
        return jdbc.one(
                        OUTDATED,
                        parameters -> parameters.text(revision).text(fleet).text(fleet).text(fleet),
                        row -> row.bool("found"))
                .orElse(false);
    }
}
