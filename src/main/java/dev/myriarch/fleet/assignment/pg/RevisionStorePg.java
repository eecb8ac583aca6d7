package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.agent.pg.RestoredOfferSql;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Revisions, pins and kept files, and what agents and targets show of them. Thread-safe. */
public final class RevisionStorePg implements RevisionStore {
    /**
     * As the index {@code agents_open_configs} has it, without agents that cannot be rendered or
     * that only have to catch up with a good revision.
     */
    public static final String WAITING =
            """
            a.assigned_config_hash IS NOT NULL AND a.fleet_name IS NOT NULL
              AND a.assigned_config_hash IS DISTINCT FROM a.desired_config_hash AND a.assignment_error = ''
              AND (SELECT true FROM fleet_revisions good WHERE good.fleet = a.fleet_name AND good.state = 'good'
                AND (SELECT missed.status = 'skipped' AND missed.to_ref = a.assigned_config_hash FROM rollout_targets missed
                  WHERE missed.rollout_id = good.rollout_id AND missed.agent_id = a.id) LIMIT 1) IS NULL\
            """;

    /** As the index {@code rollouts_unrecorded} has it. */
    public static final String UNRECORDED =
            "kind = 'config' AND purpose <> 'restart' AND recorded_at IS DISTINCT FROM updated_at";

    /** As the index {@code rollout_events_unrecorded} has it. */
    public static final String UNRECORDED_EVENTS =
            "NOT is_recorded AND type IN ('created', 'paused', 'aborted', 'rolling_back', 'superseded', 'resumed', 'retried')";

    /** A hold that the leader has yet to compare with the applied revision counts as matching. */
    private static final String STATUS =
            """
            SELECT applied_revision, applied_at, (SELECT min(created_at) FROM rollouts WHERE %s) IS NOT NULL
              OR (SELECT min(id) FROM rollout_events WHERE %s) IS NOT NULL
              OR EXISTS (SELECT FROM fleet_baselines WHERE good_revision <> recorded_revision) AS unrecorded,
              to_json(ARRAY(SELECT fleet FROM rollouts
                WHERE kind = 'config' AND status = 'paused' AND purpose = 'change'))::text AS paused,
              to_json(ARRAY(SELECT fleet FROM change_holds WHERE released_at IS NULL AND version IS NULL
                AND (is_matching OR checked_revision <> applied_revision)))::text AS held
            FROM gitops_status
            """
                    .formatted(UNRECORDED, UNRECORDED_EVENTS);

    private static final String SETTLED =
            """
            SELECT f.fleet FROM unnest((SELECT ?::text[]), ?::text[]) AS f (fleet, stopped) WHERE CASE
              WHEN (SELECT true FROM rollouts r WHERE r.fleet = f.fleet AND r.kind = 'config' AND r.purpose <> 'restart'
                AND r.status IN ('pending', 'running', 'waiting_approval', 'paused', 'failed', 'rolling_back')) THEN false
              WHEN (SELECT true FROM agents a WHERE a.fleet_name = f.fleet AND %s LIMIT 1) THEN false
              WHEN (SELECT true FROM agents a WHERE a.fleet_name = f.fleet AND a.config_sync = 'in_sync' LIMIT 1) IS NULL
                AND (SELECT true FROM agents a WHERE a.fleet_name = f.fleet AND a.config_sync = 'failed' LIMIT 1) THEN false
              WHEN (SELECT true FROM rollout_targets t WHERE t.rollout_id = f.stopped::uuid
                AND (SELECT a.fleet_name = f.fleet AND a.assigned_config_hash = t.to_ref AND a.assignment_error <> ''
                  FROM agents a WHERE a.id = t.agent_id) LIMIT 1) THEN false
              ELSE f.stopped IS NULL OR (SELECT true FROM rollout_targets t WHERE t.rollout_id = f.stopped::uuid
                AND (SELECT a.fleet_name = f.fleet AND a.assigned_config_hash <> t.to_ref
                  FROM agents a WHERE a.id = t.agent_id) LIMIT 1) END
            """
                    .formatted(WAITING);

    private static final String UNVERIFIED =
            """
            SELECT t.agent_id AS id FROM rollout_targets t JOIN rollout_waves w USING (rollout_id, wave)
            WHERE t.rollout_id = ? AND t.status NOT IN ('failed', 'rolled_back', 'skipped')
              AND (t.status <> 'succeeded' OR w.status <> 'completed')
              AND (SELECT a.fleet_name = ? AND a.assigned_config_hash = t.to_ref AND a.desired_config_hash = t.to_ref
                AND a.assignment_error = '' FROM agents a WHERE a.id = t.agent_id)
            """;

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

    private static final String ROLLED_BACK =
            "SELECT id FROM rollouts WHERE id = ? AND status = 'rolled_back'";

    private static final String MEMBERS = "SELECT id FROM agents WHERE fleet_name = ? ORDER BY id";

    /** A rollout, and those from the same good revision up to it, also before a rename. */
    private static final String EARLIER =
            """
            WITH r AS (SELECT * FROM rollouts WHERE id = ?),
            earlier AS MATERIALIZED (
              SELECT e.id, e.created_at, e.status FROM r JOIN rollouts e ON e.kind = r.kind
                AND e.fleet = ANY (r.fleet || ARRAY(SELECT declared_as FROM fleet_revisions WHERE fleet = r.fleet))
              WHERE e.purpose = 'change' AND e.created_at <= r.created_at
                AND e.annotations -> 'previousRevision' = r.annotations -> 'previousRevision')
            """;

    private static final String CHANGED_OUTSIDE =
            EARLIER
                    + """
                    SELECT a.id, bool_or(t.status = 'succeeded') AS succeeded
                    FROM r JOIN earlier e ON e.status = 'superseded' JOIN rollout_targets t ON t.rollout_id = e.id
                      JOIN agents a ON a.id = t.agent_id AND a.fleet_name = r.fleet AND a.desired_config_hash = t.to_ref
                    WHERE t.started_at IS NOT NULL
                      AND (SELECT true FROM rollout_targets own WHERE own.rollout_id = r.id AND own.agent_id = a.id) IS NULL
                    GROUP BY a.id
                    """;

    /** An offer sets {@code failures_count_from} to its time. */
    private static final String OFFERED_OUTSIDE =
            EARLIER
                    + """
                    SELECT a.id FROM r JOIN agents a ON a.fleet_name = r.fleet
                    WHERE a.desired_fleet = r.fleet
                      AND (a.failures_count_from >= r.created_at
                        OR a.failures_count_from >= (SELECT min(created_at) FROM earlier)
                          AND (SELECT true FROM earlier e WHERE (SELECT t.started_at IS NOT NULL OR t.status = 'succeeded'
                            FROM rollout_targets t WHERE t.rollout_id = e.id AND t.agent_id = a.id) LIMIT 1) IS NULL)
                      AND (SELECT true FROM rollout_targets t WHERE t.rollout_id = r.id AND t.agent_id = a.id) IS NULL
                      AND (SELECT true FROM rollout_targets t WHERE t.agent_id = a.id AND t.status IN ('rolled_back', 'failed')
                        AND t.from_ref = a.desired_config_hash LIMIT 1) IS NULL
                    """;

    private static final String ANY_MEMBER = "SELECT id FROM agents WHERE fleet_name = ? LIMIT 1";

    private static final String CONFIGURED_ELSEWHERE =
            """
            SELECT * FROM (
              SELECT id, desired_config_hash, is_own, CASE WHEN is_own
                THEN (SELECT fleet FROM rendered_configs WHERE hash = desired_config_hash) ELSE desired_fleet END AS origin
              FROM agents, LATERAL (SELECT (desired_fleet = fleet_name OR desired_fleet = ANY (?::text[])) IS NOT FALSE AS is_own) offer
              WHERE fleet_name = ? AND assigned_config_hash IS NOT NULL AND desired_config_hash IS NOT NULL
                AND assigned_config_hash IS DISTINCT FROM desired_config_hash) member
            WHERE origin <> ALL (?::text[])
            """;

    private static final String FORMER_MEMBERS =
            "SELECT id FROM agents WHERE desired_fleet = ? AND fleet_name IS DISTINCT FROM desired_fleet";

    private final Database database;
    private final Function<Database, AuditLog> audit;
    private final Consumer<Database> recorder;
    private final RevisionEntriesPg entries = new RevisionEntriesPg();

    /**
     * @param audit creates the audit log on the database of a transaction
     * @param recorder records, in a transaction, what replicas of earlier releases have decided
     */
    public RevisionStorePg(
            Database database, Function<Database, AuditLog> audit, Consumer<Database> recorder) {
        this.database = database;
        this.audit = audit;
        this.recorder = recorder;
    }

    private record Status(
            String revision,
            Instant appliedAt,
            boolean unrecorded,
            Set<String> paused,
            Set<String> held) {}

    private static Status status(Jdbc jdbc, String locking) {
        Jdbc.RowMapper<Status> mapper =
                row ->
                        new Status(
                                row.optionalText("applied_revision").orElse(""),
                                row.optionalInstant("applied_at").orElse(Instant.EPOCH),
                                row.bool("unrecorded"),
                                Set.copyOf(Json.read(row.text("paused")).textsOrEmpty()),
                                Set.copyOf(Json.read(row.text("held")).textsOrEmpty()));
        return jdbc.one(STATUS + locking, Jdbc.Binder.NONE, mapper).orElseThrow();
    }

    @Override
    public State read() {
        Status status = recordedStatus();
        return new State(
                status.revision(),
                status.appliedAt(),
                FleetRevisionsPg.read(database, entries),
                status.paused(),
                status.held());
    }

    @Override
    public FleetRevisions read(String fleet) {
        Status _ = recordedStatus();
        return FleetRevisionsPg.read(database, List.of(fleet), Map.of())
                .getOrDefault(fleet, FleetRevisions.none(fleet));
    }

    private Status recordedStatus() {
        Status status = status(database, "");
        if (!status.unrecorded()) {
            return status;
        }
        return database.inTransaction(transaction -> {
            recorder.accept(transaction);
            return status(transaction, "");
        });
    }

    @Override
    public Map<String, Pin> pins() {
        return FleetRevisionsPg.pins(database, "");
    }

    @Override
    public List<Pin> pinsEndedByGit() {
        return FleetRevisionsPg.pinsEndedByGit(database);
    }

    @Override
    public ChangeHoldStore holds() {
        return new ChangeHoldsPg(database);
    }

    @Override
    public boolean isRolledBack(UUID rollout) {
        return database.one(ROLLED_BACK, parameters -> parameters.uuid(rollout), _ -> true)
                .isPresent();
    }

    @Override
    public boolean write(
            State read,
            List<FleetRevisions> changed,
            Consumer<ChangeHoldStore> holds,
            List<AuditEvent> records,
            Instant now) {
        List<String> names = changed.stream().map(FleetRevisions::fleet).toList();
        String actor = records.isEmpty() ? "" : records.getFirst().actor();
        return database.inTransaction(transaction -> {
            // The lock under which a revision is applied; it also keeps two writers apart.
            Status status = status(transaction, "FOR UPDATE");
            // The previous release changes pins without that lock.
            Map<String, Pin> pins = FleetRevisionsPg.pins(transaction, "FOR UPDATE");
            Map<String, FleetRevisions> stored = FleetRevisionsPg.lock(transaction, names, pins);
            if (!status.revision().equals(read.revision())
                    || !names.stream().allMatch(name -> read.of(name).equals(stored.get(name)))) {
                return false;
            }
            FleetRevisionsPg.write(transaction, changed);
            List<Pin> changedPins =
                    changed.stream()
                            .flatMap(each -> each.pin().stream())
                            .filter(pin -> !pin.equals(pins.get(pin.fleet())))
                            .toList();
            changedPins.forEach(pin -> FleetRevisionsPg.write(transaction, pin, actor, now));
            holds.accept(new ChangeHoldsPg(transaction));
            KeptRevisionsPg.keepApplied(transaction, read.revision());
            // A pin can change while the leader still plans the revision before the applied one.
            if (changedPins.isEmpty()) {
                KeptRevisionsPg.deleteUnused(transaction, read.revision());
            }
            records.forEach(audit.apply(transaction)::record);
            return true;
        });
    }

    @Override
    public List<AgentId> unverified(FleetRevisions fleet) {
        return fleet.interruptedByRename()
                .map(rollout ->
                        database.list(
                                UNVERIFIED,
                                parameters -> parameters.uuid(rollout).text(fleet.fleet()),
                                row -> new AgentId(row.uuid("id"))))
                .orElse(List.of());
    }

    @Override
    public List<String> settled(List<FleetRevisions> asked) {
        List<FleetRevisions> fleets =
                asked.stream().filter(each -> unverified(each).isEmpty()).toList();
        List<String> names = fleets.stream().map(FleetRevisions::fleet).toList();
        List<Optional<String>> stopped =
                fleets.stream()
                        .map(each -> each.stopped().filter(stop -> !stop.revision().isEmpty()))
                        .map(stop ->
                                stop.flatMap(FleetRevisions.Entry::rollout).map(UUID::toString))
                        .toList();
        return fleets.isEmpty()
                ? List.of()
                : database.list(
                        SETTLED,
                        parameters -> parameters.texts(names).optionalTexts(stopped),
                        row -> row.text("fleet"));
    }

    @Override
    public List<AgentId> members(String fleet) {
        return agents(MEMBERS, fleet);
    }

    @Override
    public Map<AgentId, Boolean> changedOutside(UUID rollout) {
        return database
                .list(
                        CHANGED_OUTSIDE,
                        parameters -> parameters.uuid(rollout),
                        row -> Map.entry(new AgentId(row.uuid("id")), row.bool("succeeded")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<AgentId> offeredOutside(UUID rollout) {
        return database.list(
                OFFERED_OUTSIDE,
                parameters -> parameters.uuid(rollout),
                row -> new AgentId(row.uuid("id")));
    }

    @Override
    public Map<AgentId, ConfigOrigin> configuredElsewhere(String fleet, Set<String> names) {
        return database
                .list(
                        CONFIGURED_ELSEWHERE,
                        parameters -> parameters.texts(names).text(fleet).texts(names),
                        row ->
                                Map.entry(
                                        new AgentId(row.uuid("id")),
                                        new ConfigOrigin(
                                                new ConfigHash(row.text("desired_config_hash")),
                                                row.text("origin"),
                                                row.bool("is_own"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public boolean hasMembers(String fleet) {
        return !agents(ANY_MEMBER, fleet).isEmpty();
    }

    @Override
    public List<AgentId> formerMembers(String fleet) {
        return agents(FORMER_MEMBERS, fleet);
    }

    private List<AgentId> agents(String sql, String fleet) {
        return database.list(
                sql, parameters -> parameters.text(fleet), row -> new AgentId(row.uuid("id")));
    }

    @Override
    public boolean isAssigned(UUID rollout) {
        Jdbc.Binder binder = parameters -> parameters.uuid(rollout).uuid(rollout);
        return database.one(ASSIGNED, binder, _ -> true).isPresent();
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
        Jdbc.RowMapper<Map.Entry<ConfigHash, ConfigHash>> pair =
                row ->
                        Map.entry(
                                new ConfigHash(row.text("to_ref")),
                                new ConfigHash(row.text("from_ref")));
        return database.list(REPLACED, parameters -> parameters.uuid(rollout), pair).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public boolean isBehindHosts(String fleet, String revision) {
        return database.one(
                        RestoredOfferSql.AHEAD_OF_REVISION,
                        parameters ->
                                parameters
                                        .text(fleet)
                                        .text(
                                                HotfixId.parse(revision)
                                                        .map(HotfixId::base)
                                                        .orElse(revision)),
                        row -> row.bool("found"))
                .orElse(false);
    }
}
