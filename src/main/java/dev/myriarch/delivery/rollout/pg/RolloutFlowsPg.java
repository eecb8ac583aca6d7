package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.analysis.FlowBaseline;
import dev.myriarch.delivery.rollout.flow.FlowJson;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Writes the baselines and results of the data flow check, inside of a decision's transaction. */
final class RolloutFlowsPg {
    /** Histories of one query; each takes some kilobytes. */
    private static final int PAGE = 200;

    /**
     * An agent that still has an unfinished change, which has not passed, keeps the baseline from
     * before that change. Otherwise a fix that does not help would pass as "broken before". An
     * agent that was rolled back has a baseline of its own again once its new process has reported.
     * Stale reports may be those of a failed attempt, so they replace no stored baseline.
     */
    private static final String NOTE_BASELINE =
            """
            INSERT INTO rollout_flows (rollout_id, agent_id, baseline, before)
            SELECT r.id, given.agent_id, CASE WHEN earlier.is_suspect THEN earlier.baseline ELSE given.baseline END,
              CASE WHEN earlier.is_suspect THEN earlier.before END
            FROM rollouts r CROSS JOIN (SELECT ?::uuid, ?::bytea, ?::timestamptz) AS given (agent_id, baseline, process_start)
            LEFT JOIN LATERAL (
              SELECT f.baseline, f.before, f.agent_id IS NOT NULL AND e.status IN ('superseded', 'aborted')
                AND e.finished_at > ?::timestamptz - interval '1 day'
                AND (f.outcome IS NULL OR f.outcome = 'failed'
                  OR f.outcome = 'lower_volume' AND e.annotations -> '%s' IS NULL)
                AND (o.status = 'failed' AND e.policy -> 'rollbackFailedAgents' = 'true' AND e.kind = 'config'
                  AND o.from_ref <> '' AND given.process_start > o.finished_at) IS NOT TRUE AS is_suspect
              FROM rollout_targets o JOIN rollouts e ON e.id = o.rollout_id
              LEFT JOIN rollout_flows f ON f.rollout_id = o.rollout_id AND f.agent_id = o.agent_id
              WHERE o.agent_id = given.agent_id AND o.rollout_id <> r.id AND e.kind = r.kind
                AND o.started_at IS NOT NULL
              ORDER BY o.created_at DESC LIMIT 1) earlier ON true
            WHERE r.id = ?
            ON CONFLICT (rollout_id, agent_id) DO UPDATE SET baseline = EXCLUDED.baseline, before = EXCLUDED.before
              WHERE ? OR rollout_flows.baseline IS NULL AND rollout_flows.before IS NULL
            """
                    .formatted(DataFlowNotes.ACCEPTED);

    private static final String ADD_RESULTS =
            """
            INSERT INTO rollout_flows (rollout_id, agent_id, attempt, outcome, result)
            SELECT ?, given.* FROM unnest(?::uuid[], ?::integer[], ?::text[], ?::jsonb[]) AS given
            ON CONFLICT (rollout_id, agent_id) DO UPDATE
              SET attempt = EXCLUDED.attempt, outcome = EXCLUDED.outcome, result = EXCLUDED.result
            """;

    private static final String SET_WAVE =
            "UPDATE rollout_waves SET data_flow = ? WHERE rollout_id = ? AND wave = ?";

    private RolloutFlowsPg() {}

    static boolean noteBaselines(Jdbc jdbc, RolloutId rollout, List<AgentId> agents, Instant now) {
        FlowStore store = new FlowStorePg(jdbc);
        for (List<AgentId> page : agents.stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            Map<AgentId, AgentFlow> flows = store.find(page);
            Map<AgentId, List<CollectorLogEntry>> logs =
                    store.repeatedLogs(page, now.minus(FlowBaseline.MAX_AGE));
            List<Jdbc.Binder> rows = new ArrayList<>();
            for (AgentId agent : page) {
                Optional<FlowBaseline> baseline =
                        Optional.ofNullable(flows.get(agent))
                                .flatMap(flow ->
                                        FlowBaseline.of(
                                                flow.samples(),
                                                logs.getOrDefault(agent, List.of()),
                                                now));
                rows.add(parameters ->
                        parameters
                                .uuid(agent.uuid())
                                .bytes(baseline.map(BaselineCodec::encode).orElse(null))
                                .instant(
                                        baseline.map(each ->
                                                        each.samples().getLast().processStart())
                                                .orElse(null))
                                .instant(now)
                                .uuid(rollout.uuid())
                                .bool(baseline.filter(FlowBaseline::wasReporting).isPresent()));
            }
            int[] _ = jdbc.batch(NOTE_BASELINE, rows);
        }
        return true;
    }

    static boolean write(Jdbc jdbc, RolloutId rollout, RolloutChange.SetDataFlow set) {
        for (List<TargetFlow> page : StatementBatches.of(set.results())) {
            jdbc.update(
                    ADD_RESULTS,
                    parameters ->
                            parameters
                                    .uuid(rollout.uuid())
                                    .uuids(page.stream().map(each -> each.agent().uuid()).toList())
                                    .integers(page.stream().map(TargetFlow::attempt).toList())
                                    .texts(
                                            page.stream()
                                                    .map(each -> each.verdict().outcome().text())
                                                    .toList())
                                    .texts(
                                            page.stream()
                                                    .map(each ->
                                                            StoredText.json(
                                                                    FlowJson.write(each.summary())))
                                                    .toList()));
        }
        return set.waves().entrySet().stream()
                .allMatch(wave ->
                        jdbc.update(
                                        SET_WAVE,
                                        parameters ->
                                                parameters
                                                        .json(
                                                                StoredText.json(
                                                                        FlowJson.write(
                                                                                wave.getValue())))
                                                        .uuid(rollout.uuid())
                                                        .integer(wave.getKey()))
                                == 1);
    }
}
