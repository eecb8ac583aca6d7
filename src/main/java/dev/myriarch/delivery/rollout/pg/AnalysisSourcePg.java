package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.expectation.Undo;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowJson;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.delivery.rollout.senders.SenderFailures;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.dataflow.pg.OutageStorePg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads what the analysis of one rollout needs. Thread-safe except for {@link #intents}.
 *
 * @param rendered the text of a configuration that the server rendered
 */
public record AnalysisSourcePg(
        Database jdbc,
        Rollout rollout,
        Function<ConfigHash, Optional<byte[]>> rendered,
        SenderFailures senderFailures,
        AnalysisSource.Intents intents)
        implements AnalysisSource {

    /** Each row is looked up by its key, see {@link TargetSql#UPDATE}. */
    private static final String SELECT_TARGETS =
            """
            WITH later AS MATERIALIZED (
              SELECT n.id, n.created_at FROM rollouts r JOIN rollouts n ON split_part(n.fleet, '/', 2) <> ? AND n.id <> r.id
              WHERE r.id = ? AND (n.finished_at IS NULL OR n.finished_at > r.created_at)),
            completions AS MATERIALIZED (
              SELECT jsonb_array_elements_text(annotations -> 'earlierCompletions')::timestamptz AS at FROM rollouts WHERE id = ?)
            SELECT t.agent_id, t.host_name, t.wave, t.from_ref, t.to_ref, t.status, t.attempt, t.started_at,
              t.verified_at, t.finished_at, t.observations ->> 'asked' IS NOT NULL AS is_requested,
              t.observations ->> 'before' IS NOT DISTINCT FROM 'harmed' AS needs_fix,
              COALESCE(a.desired_config_hash, '') AS desired, a.fault_at, a.long_gap_ended_at,
              COALESCE(a.online, false) AS online, a.replica AS a_replica,
              (SELECT heartbeat_at FROM replicas WHERE t.status = 'verifying' AND a.online AND replicas.id = a.replica) AS a_replica_heartbeat,
              CASE WHEN NOT a.online AND a.disconnect_cause IN ('replica_stopped', 'replica_lost') THEN a.disconnected_at END AS lost_at,
              a.fleet_name IS DISTINCT FROM ? OR t.status = 'succeeded' AND EXISTS (SELECT FROM later) AND (
                SELECT bool_or(o.started_at > t.started_at AND o.rollout_id IN (SELECT id FROM later))
                FROM rollout_targets o WHERE o.agent_id = t.agent_id
                  AND o.created_at >= (SELECT min(created_at) FROM later)) IS TRUE AS is_replaced,
              (SELECT outcome FROM rollout_flows
                WHERE rollout_id = t.rollout_id AND agent_id = t.agent_id AND attempt = t.attempt) AS outcome,
              CASE WHEN t.status = 'succeeded' AND EXISTS (SELECT FROM completions) THEN (
                SELECT min(at) FROM completions WHERE at >= t.finished_at) END AS completed_at
            FROM (%s) t LEFT JOIN LATERAL (SELECT * FROM agents WHERE id = t.agent_id LIMIT 1) a ON true
            ORDER BY uuid_hash(t.agent_id), t.agent_id
            """;

    private static final String TARGETS =
            SELECT_TARGETS.formatted("SELECT * FROM rollout_targets WHERE rollout_id = ?");

    private static final String UNDER_WAY_OR_GIVEN =
            SELECT_TARGETS.formatted(
                    """
                    SELECT found.* FROM (%s UNION SELECT unnest(?::uuid[])) AS wanted (id)
                    CROSS JOIN LATERAL (SELECT * FROM rollout_targets
                      WHERE rollout_id = (SELECT ?::uuid) AND agent_id = wanted.id LIMIT 1) found
                    """
                            .formatted(ViewSql.HOLDING_SLOTS));

    private static final String DROPPING =
            "SELECT agent_id FROM agent_dropping d WHERE (SELECT fleet_name FROM agents WHERE id = d.agent_id) = ?";

    /**
     * An agent that is no target and came after the rollout began may have started with the change.
     * So may one that runs the version already, or keeps the change of an unfinished rollout.
     */
    private static final String UNCHANGED =
            """
            SELECT a.id AS agent_id FROM rollouts r JOIN agents a ON a.fleet_name = split_part(r.fleet, '/', 1)
            WHERE r.id = ? AND a.online AND a.kind = 'collector' AND COALESCE(
              (SELECT t.started_at IS NULL AND t.attempt = 0
                  AND t.observations ->> 'before' IS DISTINCT FROM 'harmed'
                FROM rollout_targets t WHERE t.rollout_id = r.id AND t.agent_id = a.id),
              a.created_at <= r.created_at AND CASE WHEN r.fleet <> a.fleet_name THEN false
                WHEN r.kind = 'version'
                THEN a.version IS DISTINCT FROM a.target_version
                ELSE (SELECT e.status IN ('superseded', 'aborted') AND o.from_ref <> o.to_ref
                    AND o.to_ref = a.desired_config_hash
                  FROM rollout_targets o JOIN rollouts e ON e.id = o.rollout_id
                  WHERE o.agent_id = a.id AND e.kind = r.kind AND o.started_at IS NOT NULL
                  ORDER BY o.created_at DESC LIMIT 1) IS NOT TRUE END)
            LIMIT
            """
                    + MAX_PEERS;

    private static final String STORED =
            """
            FROM unnest((SELECT ?::uuid[])) AS wanted (id) CROSS JOIN LATERAL (SELECT * FROM rollout_flows
              WHERE rollout_id = (SELECT ?::uuid) AND agent_id = wanted.id LIMIT 1) f
            """;

    private static final String BASELINES =
            """
            SELECT f.agent_id, f.baseline, f.before::text AS before, CASE WHEN f.before IS NOT NULL THEN (
              SELECT started_at FROM rollout_targets WHERE rollout_id = f.rollout_id AND agent_id = f.agent_id) END AS started_at
            """
                    + STORED;

    /** An agent that joined after the failed change takes that of one which showed the failure. */
    private static final String ORIGINAL_BASELINES =
            """
            SELECT wanted.id AS agent_id, f.baseline, f.config FROM unnest(?::uuid[]) AS wanted (id) CROSS JOIN LATERAL (
              SELECT o.baseline, (SELECT from_ref FROM rollout_targets
                WHERE rollout_id = m.rollout_id AND agent_id = o.agent_id AND m.mark -> 'ofConfiguration' = 'true') AS config
              FROM rollouts r JOIN fleet_marks m ON m.fleet = split_part(r.fleet, '/', 1)
              CROSS JOIN LATERAL (SELECT agent_id, baseline FROM rollout_flows WHERE rollout_id = m.rollout_id AND baseline IS NOT NULL
                AND agent_id IN (wanted.id, (m.mark #>> '{agents,0}')::uuid) ORDER BY agent_id <> wanted.id LIMIT 1) o
              WHERE r.id = ? AND m.rollout_id <> r.id AND (m.mark ->> 'rolledOutAt')::timestamptz < r.created_at
                AND m.mark ->> 'kind' IN ('REGRESSION', 'DATA_FLOW') AND (m.ended_at > r.created_at) IS NOT FALSE
              ORDER BY m.position LIMIT 1) f
            """;

    private static final String RESULTS =
            "SELECT f.agent_id, f.result::text AS result " + STORED + " WHERE f.result IS NOT NULL";

    @Override
    public List<AnalyzedTarget> targets() {
        return targets(TARGETS, Jdbc.Binder.NONE);
    }

    @Override
    public List<AnalyzedTarget> underWayOr(List<AgentId> agents) {
        return targets(
                UNDER_WAY_OR_GIVEN,
                parameters ->
                        parameters
                                .uuids(agents.stream().map(AgentId::uuid).toList())
                                .uuid(rollout.id().uuid()));
    }

    @Override
    public TargetCounts counts() {
        return new RolloutStorePg(jdbc)
                .find(rollout.id())
                .map(Rollout::counts)
                .orElse(TargetCounts.NONE);
    }

    @Override
    public Set<AgentId> dropping() {
        return Set.copyOf(
                jdbc.list(
                        DROPPING,
                        parameters -> parameters.text(rollout.change().fleet()),
                        AnalysisSourcePg::agent));
    }

    /**
     * @param further binds the parameters that follow those of {@link #TARGETS}
     */
    private List<AnalyzedTarget> targets(String sql, Jdbc.Binder further) {
        UUID id = rollout.id().uuid();
        // A new updater leaves the collector running, so it does not end another rollout's watch.
        // Any other rollout does, under whatever name the fleet had then.
        return jdbc.list(
                sql,
                parameters ->
                        further.bind(
                                parameters
                                        .text(RolloutKind.UPDATER.text())
                                        .uuid(id)
                                        .uuid(id)
                                        .text(rollout.change().fleet())
                                        .uuid(id)),
                this::target);
    }

    private AnalyzedTarget target(Row row) {
        boolean isReplaced = row.bool("is_replaced");
        return new AnalyzedTarget(
                agent(row),
                row.text("host_name"),
                row.integer("wave"),
                rollout.keepsConfiguration()
                        ? new Configs(row.text("desired"), row.text("desired"))
                        : new Configs(row.text("from_ref"), row.text("to_ref")),
                new RolloutTarget.State(
                        TargetStatus.of(row.text("status")),
                        "",
                        "",
                        row.integer("attempt"),
                        Optional.empty(),
                        row.optionalInstant("started_at"),
                        row.optionalInstant("verified_at"),
                        row.optionalInstant("finished_at")),
                new AnalyzedTarget.Presence(
                        row.bool("online") && !isReplaced,
                        isReplaced,
                        row.bool("is_requested"),
                        row.bool("needs_fix"),
                        row.optionalInstant("fault_at"),
                        row.optionalInstant("long_gap_ended_at"),
                        row.optionalInstant("completed_at"),
                        row.optionalInstant("lost_at").filter(_ -> !isReplaced),
                        AgentViewRow.heartbeat(row)
                                .filter(_ -> rollout.purpose() != RolloutPurpose.REVERT)),
                row.optionalText("outcome")
                        .map(text -> FlowFinding.Outcome.valueOf(text.toUpperCase(Locale.ROOT))));
    }

    @Override
    public List<AgentId> unchanged() {
        return jdbc.list(
                UNCHANGED,
                parameters -> parameters.uuid(rollout.id().uuid()),
                AnalysisSourcePg::agent);
    }

    @Override
    public Map<AgentId, FlowBaseline> baselines(List<AgentId> agents) {
        return stored(
                BASELINES,
                agents,
                row ->
                        row.optionalBytes("baseline")
                                .flatMap(BaselineCodec::decode)
                                .or(() ->
                                        row.optionalInstant("started_at")
                                                .map(at ->
                                                        BaselineCodec.ofMean(
                                                                row.text("before"), at))));
    }

    @Override
    public Map<AgentId, Original> originalBaselines(List<AgentId> agents) {
        return stored(
                ORIGINAL_BASELINES,
                agents,
                row ->
                        BaselineCodec.decode(row.bytes("baseline"))
                                .map(each -> new Original(each, row.optionalText("config"))));
    }

    @Override
    public Map<AgentId, FlowSummary> results(List<AgentId> agents) {
        return stored(
                RESULTS, agents, row -> Optional.of(FlowJson.readSummary(row.text("result"))));
    }

    private <T> Map<AgentId, T> stored(
            String sql, List<AgentId> agents, Function<Row, Optional<T>> read) {
        return jdbc
                .list(
                        sql,
                        parameters ->
                                parameters
                                        .uuids(agents.stream().map(AgentId::uuid).toList())
                                        .uuid(rollout.id().uuid()),
                        row -> read.apply(row).map(value -> Map.entry(agent(row), value)))
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public Map<AgentId, AgentFlow> flows(List<AgentId> agents) {
        return new PlannedRestartsPg(jdbc).hiddenIn(new FlowStorePg(jdbc).find(agents));
    }

    @Override
    public Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> agents, Instant since) {
        return new FlowStorePg(jdbc).repeatedLogs(agents, since);
    }

    /** Reads the rollout again: an operator may have overridden the backlogs. */
    @Override
    public Set<AgentId> held(List<AgentId> agents, Instant now) {
        return new RolloutViewsPg(jdbc)
                .view(rollout.id(), agents, RolloutView.Surroundings.calm(Duration.ZERO)).stream()
                        .flatMap(view ->
                                view.targets().stream()
                                        .filter(each ->
                                                BacklogRules.holding(view.rollout(), each, now)
                                                        .isPresent()))
                        .map(each -> each.target().agent())
                        .collect(Collectors.toSet());
    }

    @Override
    public boolean replacesRevision() {
        return RolloutPurpose.previousRevision(rollout).isPresent();
    }

    @Override
    public boolean expectsContentCounters() {
        return rollout.notes().fleet().hasContentCounters();
    }

    @Override
    public List<AgentId> members(List<AgentId> agents) {
        return jdbc.list(
                "SELECT id AS agent_id FROM agents WHERE id = ANY (?) AND fleet_name = ?",
                parameters ->
                        parameters
                                .uuids(agents.stream().map(AgentId::uuid).toList())
                                .text(rollout.change().fleet()),
                AnalysisSourcePg::agent);
    }

    @Override
    public Map<Configs, Expectations> expectations(List<AnalyzedTarget> targets) {
        return intents.of(targets);
    }

    @Override
    public Undo undo(AnalyzedTarget target) {
        return intents.undo(target);
    }

    @Override
    public List<CheckFinding> acceptedInAdvance(Instant now) {
        return AdvanceAcceptancePg.find(jdbc, rollout, now);
    }

    @Override
    public Optional<byte[]> config(String hash) {
        return rendered.apply(new ConfigHash(hash));
    }

    @Override
    public MaskSteps masks(String hash) {
        return new RenderedConfigStorePg(jdbc).masks(new ConfigHash(hash));
    }

    @Override
    public List<SenderFailure> senders(List<AgentId> changed, Instant since) {
        // A revert follows an outage, in which senders begin to drop as their queues fill up.
        boolean isReverting =
                rollout.purpose() == RolloutPurpose.REVERT && rollout.state().status().isLive();
        return isReverting
                ? List.of()
                : senderFailures.find(rollout.change().fleet(), changed, since);
    }

    @Override
    public Map<AgentId, Set<AgentId>> routes(SenderFailure sender, List<AgentId> changed) {
        return senderFailures.routes(sender, changed);
    }

    @Override
    public Map<AgentId, Outage> outages(Instant now) {
        return new OutageStorePg(jdbc).byAgent(rollout.change().fleet(), now);
    }

    private static AgentId agent(Row row) {
        return new AgentId(row.uuid("agent_id"));
    }
}
