package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.assignment.Baseline;
import dev.myriarch.fleet.assignment.BaselineStore;
import dev.myriarch.fleet.assignment.FleetHistory;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The table {@code fleet_baselines}, read together with rollouts and agents. Thread-safe. */
public final class BaselineStorePg implements BaselineStore {
    /** As the index {@code agents_open_configs} has it, without agents that cannot be rendered. */
    private static final String WAITING =
            """
            a.assigned_config_hash IS NOT NULL AND a.fleet_name IS NOT NULL
              AND a.assigned_config_hash IS DISTINCT FROM a.desired_config_hash AND a.assignment_error = ''\
            """;

    /**
     * One statement, so that revision, baselines and rollouts are of the same moment. After an
     * upgrade it reads every rollout of a fleet, so it looks at agents and targets only from the
     * last completed one on. A restart says nothing about a revision, and a revert that was stopped
     * must not send new agents to the reverted one.
     */
    private static final String READ =
            """
            SELECT s.applied_revision, s.applied_at, f.fleet, b.good_revision, b.stopped_rollout,
              b.stopped_revision, COALESCE(b.failing, false) AS failing, b.counted_rollout,
              r.id, r.to_ref, r.status NOT IN ('completed', 'aborted', 'rolled_back', 'superseded') AS live,
              CASE
                WHEN r.purpose = 'revert' AND r.status <> 'completed' THEN 'UNDECIDED'
                WHEN r.status IN ('rolling_back', 'rolled_back', 'failed', 'aborted') THEN 'STOPPED'
                WHEN r.status = 'superseded' AND (r.id = b.counted_rollout OR r.overtaken) THEN 'UNDECIDED'
                WHEN r.id = b.counted_rollout AND r.status = 'completed' THEN 'COMPLETED'
                WHEN r.status IN ('running', 'waiting_approval', 'completed') AND (
                    SELECT bool_and(c.status = 'failed') FROM rollout_counts c
                    WHERE c.rollout_id = r.id AND c.status IN ('failed', 'succeeded') AND c.targets > 0) THEN 'FAILING'
                WHEN r.status = 'completed' AND b.stopped_rollout IS NULL AND NOT r.any_stopped THEN 'COMPLETED'
                WHEN r.status = 'completed' AND r.overtaken THEN 'PARTLY_COMPLETED'
                WHEN r.status = 'completed' THEN CASE WHEN (
                    SELECT true FROM agents a
                    WHERE a.fleet_name = f.fleet AND %s AND a.created_at < r.created_at
                      AND (SELECT true FROM rollout_targets t WHERE t.rollout_id = r.id AND t.agent_id = a.id) IS NULL
                    LIMIT 1) THEN 'PARTLY_COMPLETED' ELSE 'COMPLETED' END
                WHEN r.status IN ('paused', 'superseded') THEN CASE WHEN COALESCE(
                    (SELECT true FROM rollout_waves w WHERE w.rollout_id = r.id AND w.status = 'failed' LIMIT 1),
                    (SELECT true FROM rollout_waves w JOIN rollouts own ON own.id = w.rollout_id
                      WHERE w.rollout_id = r.id AND COALESCE((own.analysis -> 'pauses')::boolean,
                        w.data_flow ->> 'volumeDrop' <> '' AND own.annotations -> 'volumeDropAccepted' IS NULL) LIMIT 1),
                    (SELECT true FROM rollout_targets t WHERE t.rollout_id = r.id
                      AND (t.status IN ('failed', 'rolled_back') OR t.reason = 'rollback'
                        OR t.reason = 'unhealthy_before' AND r.status = 'paused') LIMIT 1))
                  THEN 'FAILING' ELSE 'UNDECIDED' END
                ELSE 'UNDECIDED' END AS verdict
            FROM gitops_status s
            LEFT JOIN (SELECT name FROM gitops_objects WHERE kind = 'Fleet'
              UNION SELECT fleet FROM fleet_baselines) AS f (fleet) ON true
            LEFT JOIN fleet_baselines b ON b.fleet = f.fleet
            LEFT JOIN LATERAL (SELECT id, to_ref, status, created_at, annotations ->> 'purpose' AS purpose,
                bool_or(status IN ('rolled_back', 'aborted')) OVER () AS any_stopped,
                created_at < max(created_at) FILTER (WHERE status = 'completed') OVER () AS overtaken
              FROM rollouts WHERE fleet = f.fleet AND kind = 'config' AND annotations ->> 'purpose' IS DISTINCT FROM 'restart'
                AND (created_at, id) >= (COALESCE(b.counted_at, '-infinity'), b.counted_rollout)) r ON true
            ORDER BY r.created_at, r.id
            """
                    .formatted(WAITING);

    /** Where an agent waits, the other two facts decide nothing and are not read. */
    private static final String MEMBERS =
            """
            SELECT f.fleet, w.waiting IS NOT NULL AS waiting,
              CASE WHEN w.waiting OR (SELECT true FROM agents a WHERE a.fleet_name = f.fleet AND a.config_sync = 'in_sync' LIMIT 1)
                THEN false
                ELSE (SELECT true FROM agents a WHERE a.fleet_name = f.fleet AND a.config_sync = 'failed' LIMIT 1)
                  IS NOT NULL END AS rejected,
              CASE WHEN w.waiting THEN false ELSE (SELECT true FROM rollout_targets t WHERE t.rollout_id = f.stopped::uuid
                AND (SELECT a.fleet_name = f.fleet AND a.assigned_config_hash <> t.to_ref
                  FROM agents a WHERE a.id = t.agent_id) LIMIT 1) IS NOT NULL END AS reverted
            FROM unnest(?::text[], ?::text[]) AS f (fleet, stopped)
            LEFT JOIN LATERAL (SELECT true AS waiting FROM agents a WHERE a.fleet_name = f.fleet AND %s LIMIT 1) w ON true
            """
                    .formatted(WAITING);

    /** A set operation, because a join on stale statistics could read the fleet for each target. */
    private static final String ASSIGNED =
            """
            SELECT to_ref FROM rollout_targets WHERE rollout_id = ?
            INTERSECT SELECT assigned_config_hash FROM agents
              WHERE fleet_name = (SELECT fleet FROM rollouts WHERE id = ?)
            LIMIT 1
            """;

    /** What moved agents brought from another fleet is not for the new agents of this one. */
    private static final String REPLACED =
            """
            SELECT pair.to_ref, pair.from_ref
            FROM (SELECT rollout_id, to_ref, min(from_ref) AS from_ref FROM rollout_targets
              WHERE rollout_id = ? AND from_ref NOT IN ('', to_ref) GROUP BY rollout_id, to_ref
              HAVING min(from_ref) = max(from_ref) ORDER BY count(*) DESC, to_ref LIMIT 1000) pair
            JOIN rollouts r ON r.id = pair.rollout_id
            JOIN rendered_configs earlier ON earlier.hash = pair.from_ref
            JOIN rendered_configs later ON later.hash = pair.to_ref
            WHERE earlier.fleet IN (r.fleet, later.fleet)
            """;

    /** The lock under which a revision is applied; it also keeps two writers apart. */
    private static final String LOCK = "SELECT applied_revision FROM gitops_status FOR UPDATE";

    private static final String STORED =
            """
            SELECT fleet, good_revision, stopped_rollout, stopped_revision, failing, counted_rollout
            FROM fleet_baselines
            """;

    private static final String UPSERT =
            """
            INSERT INTO fleet_baselines AS b
              (fleet, good_revision, stopped_rollout, stopped_revision, failing, counted_rollout, counted_at)
            VALUES (?, ?, ?, ?, ?, ?, (SELECT created_at FROM rollouts WHERE id = ?))
            ON CONFLICT (fleet) DO UPDATE SET good_revision = excluded.good_revision,
              stopped_rollout = excluded.stopped_rollout, stopped_revision = excluded.stopped_revision,
              failing = excluded.failing, counted_rollout = excluded.counted_rollout,
              counted_at = COALESCE(excluded.counted_at, b.counted_at)
            """;

    private static final String DELETE = "DELETE FROM fleet_baselines WHERE fleet = ANY (?)";

    private final Database database;

    public BaselineStorePg(Database database) {
        this.database = database;
    }

    private record Line(
            String revision,
            Instant appliedAt,
            Optional<String> fleet,
            Baseline stored,
            Optional<Baseline.Outcome> outcome) {}

    @Override
    public State read() {
        List<Line> lines = database.list(READ, Jdbc.Binder.NONE, BaselineStorePg::line);
        Map<String, FleetHistory> fleets = new HashMap<>();
        lines.stream()
                .filter(line -> line.fleet().isPresent())
                .collect(Collectors.groupingBy(line -> line.fleet().orElseThrow()))
                .forEach((fleet, own) ->
                        fleets.put(
                                fleet,
                                new FleetHistory(
                                        own.getFirst().stored(),
                                        own.stream()
                                                .flatMap(line -> line.outcome().stream())
                                                .toList())));
        return new State(lines.getFirst().revision(), lines.getFirst().appliedAt(), fleets);
    }

    private static Line line(Row row) {
        return new Line(
                row.optionalText("applied_revision").orElse(""),
                row.optionalInstant("applied_at").orElse(Instant.EPOCH),
                row.optionalText("fleet"),
                baseline(row),
                row.optionalUuid("id")
                        .map(id ->
                                new Baseline.Outcome(
                                        id,
                                        row.text("to_ref"),
                                        Baseline.Verdict.valueOf(row.text("verdict")),
                                        row.bool("live"))));
    }

    private static Baseline baseline(Row row) {
        return new Baseline(
                row.optionalText("good_revision"),
                row.optionalUuid("stopped_rollout")
                        .map(id -> new Baseline.Stop(id, row.text("stopped_revision"))),
                row.bool("failing"),
                row.optionalUuid("counted_rollout"));
    }

    @Override
    public Map<String, Baseline.Members> members(Map<String, Optional<UUID>> stoppedRollouts) {
        List<Map.Entry<String, Optional<UUID>>> asked = List.copyOf(stoppedRollouts.entrySet());
        return toMap(
                database.list(
                        MEMBERS,
                        parameters ->
                                parameters
                                        .texts(asked.stream().map(Map.Entry::getKey).toList())
                                        .optionalTexts(
                                                asked.stream()
                                                        .map(each ->
                                                                each.getValue().map(UUID::toString))
                                                        .toList()),
                        row ->
                                Map.entry(
                                        row.text("fleet"),
                                        new Baseline.Members(
                                                row.bool("waiting"),
                                                row.bool("rejected"),
                                                row.bool("reverted")))));
    }

    @Override
    public boolean isAssigned(UUID rollout) {
        return database.one(
                        ASSIGNED,
                        parameters -> parameters.uuid(rollout).uuid(rollout),
                        row -> row.text("to_ref"))
                .isPresent();
    }

    @Override
    public Set<String> keptRevisions() {
        return KeptRevisionsPg.names(database);
    }

    @Override
    public Optional<List<RepositoryFile>> files(String revision) {
        return KeptRevisionsPg.files(database, revision);
    }

    @Override
    public Map<ConfigHash, ConfigHash> replaced(UUID rollout) {
        return toMap(
                database.list(
                        REPLACED,
                        parameters -> parameters.uuid(rollout),
                        row ->
                                Map.entry(
                                        new ConfigHash(row.text("to_ref")),
                                        new ConfigHash(row.text("from_ref")))));
    }

    @Override
    public boolean write(State read, Map<String, Baseline> changed, Set<String> deleted) {
        return database.inTransaction(jdbc -> {
            if (!isAsRead(jdbc, read)) {
                return false;
            }
            jdbc.batch(UPSERT, changed.entrySet().stream().map(BaselineStorePg::binder).toList());
            jdbc.update(DELETE, parameters -> parameters.texts(deleted));
            KeptRevisionsPg.keepApplied(jdbc, read.revision());
            return true;
        });
    }

    /** Takes the lock and returns the applied revision. */
    static Optional<String> lockApplied(Jdbc transaction) {
        return transaction
                .one(LOCK, Jdbc.Binder.NONE, row -> row.optionalText("applied_revision"))
                .flatMap(revision -> revision);
    }

    private static boolean isAsRead(Jdbc jdbc, State read) {
        Optional<String> applied = lockApplied(jdbc);
        Map<String, Baseline> stored =
                toMap(
                        jdbc.list(
                                STORED,
                                Jdbc.Binder.NONE,
                                row -> Map.entry(row.text("fleet"), baseline(row))));
        return applied.equals(Optional.of(read.revision()))
                && read.fleets().entrySet().stream()
                        .allMatch(fleet ->
                                stored.getOrDefault(fleet.getKey(), Baseline.NONE)
                                        .equals(fleet.getValue().stored()));
    }

    private static Jdbc.Binder binder(Map.Entry<String, Baseline> fleet) {
        Baseline baseline = fleet.getValue();
        return parameters ->
                parameters
                        .text(fleet.getKey())
                        .text(baseline.good().orElse(null))
                        .uuid(baseline.stop().map(Baseline.Stop::rollout).orElse(null))
                        .text(baseline.stop().map(Baseline.Stop::revision).orElse(null))
                        .bool(baseline.failing())
                        .uuid(baseline.counted().orElse(null))
                        .uuid(baseline.counted().orElse(null));
    }

    private static <K, V> Map<K, V> toMap(List<Map.Entry<K, V>> entries) {
        return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
