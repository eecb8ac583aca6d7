package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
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

    /** Fewer reports of a new process do not show its levels. */
    private static final int SETTLED_SAMPLES = 4;

    /**
     * An agent that has a change with which it has not succeeded keeps the baseline from before
     * that change, for a day or until a rollout completes, whichever is later. Otherwise a fix that
     * does not help would pass as "broken before". An agent that was rolled back has a baseline of
     * its own again once its new process has {@link #SETTLED_SAMPLES}. Stale reports may be those
     * of a failed attempt, so they replace no stored baseline. A renamed fleet that verifies the
     * same change again keeps the baseline too.
     *
     * <p>An agent that joined with a superseded change gets no baseline: it never ran the
     * configuration that the analysis compares with, so its reports already show that change.
     */
    private static final String NOTE_BASELINE =
            """
            INSERT INTO rollout_flows (rollout_id, agent_id, baseline, before)
            SELECT r.id, given.agent_id, CASE WHEN earlier.is_suspect THEN earlier.baseline
                WHEN given.is_unproven AND earlier.from_ref IS DISTINCT FROM (SELECT from_ref FROM rollout_targets
                  WHERE rollout_id = r.id AND agent_id = given.agent_id) THEN NULL
                ELSE given.baseline END,
              CASE WHEN earlier.is_suspect THEN earlier.before END
            FROM rollouts r CROSS JOIN (SELECT ?::uuid, ?::boolean, ?::bytea, ?::timestamptz)
              AS given (agent_id, is_unproven, baseline, settled_start)
            LEFT JOIN LATERAL (
              SELECT f.baseline, f.before, o.from_ref, f.agent_id IS NOT NULL
                AND (back.at IS NOT NULL OR o.status = 'failed' OR e.status IN ('superseded', 'aborted')
                  AND (f.outcome IS NULL OR f.outcome = 'failed'
                    OR e.fleet <> r.fleet AND (o.from_ref, o.to_ref) = (SELECT from_ref, to_ref FROM rollout_targets
                      WHERE rollout_id = r.id AND agent_id = o.agent_id)
                    OR f.outcome = 'lower_volume' AND e.annotations -> '%s' IS NULL))
                AND (given.settled_start > back.at) IS NOT TRUE
                AND (e.finished_at > ?::timestamptz - interval '1 day' OR back.at IS NULL AND NOT EXISTS (
                  SELECT FROM rollouts d WHERE d.fleet = r.fleet AND d.kind = r.kind AND d.status = 'completed'
                    AND d.created_at >= e.created_at)) AS is_suspect
              FROM rollout_targets o JOIN rollouts e ON e.id = o.rollout_id
              LEFT JOIN rollout_flows f ON f.rollout_id = o.rollout_id AND f.agent_id = o.agent_id
              CROSS JOIN LATERAL (SELECT COALESCE(
                CASE WHEN o.status = 'failed' AND o.observations -> 'wasRolledBack' = 'true' THEN o.finished_at END,
                (o.observations ->> 'returningSince')::timestamptz)) AS back (at)
              WHERE o.agent_id = given.agent_id AND o.rollout_id <> r.id AND e.kind = r.kind
                  AND split_part(e.fleet, '/', 2) = split_part(r.fleet, '/', 2)
                AND (o.started_at IS NOT NULL OR o.attempt > 0 AND f.agent_id IS NOT NULL)
              ORDER BY o.created_at DESC LIMIT 1) earlier ON true
            WHERE r.id = ?
            ON CONFLICT (rollout_id, agent_id) DO UPDATE SET baseline = EXCLUDED.baseline, before = EXCLUDED.before
              WHERE ? OR rollout_flows.baseline IS NULL AND rollout_flows.before IS NULL
            """
                    .formatted(RolloutNotesJson.Key.VOLUME_DROP_ACCEPTED.stored);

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

    static boolean noteBaselines(
            Jdbc jdbc, RolloutId rollout, RolloutChange.NoteFlowBefore note, Instant now) {
        FlowStore store = new FlowStorePg(jdbc);
        for (List<AgentId> page :
                note.agents().stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            Map<AgentId, AgentFlow> flows = new PlannedRestartsPg(jdbc).hiddenIn(store.find(page));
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
                                .bool(note.unproven().contains(agent))
                                .bytes(baseline.map(BaselineCodec::encode).orElse(null))
                                .instant(
                                        baseline.map(FlowBaseline::samples)
                                                .filter(each -> each.size() >= SETTLED_SAMPLES)
                                                .map(each -> each.getLast().processStart())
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
