package dev.myriarch.delivery.rollout.analysis.source;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.expectation.Undo;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the {@code Analyzer} reads about one rollout. Agents without data are absent from the maps.
 */
public interface AnalysisSource {
    /** Agents of each kind that a round compares with. */
    int MAX_PEERS = 100;

    /** All targets, in an order that stays the same. */
    List<AnalyzedTarget> targets();

    /** The targets that are running or requested from an executor, and those of these agents. */
    default List<AnalyzedTarget> underWayOr(List<AgentId> agents) {
        Set<AgentId> wanted = Set.copyOf(agents);
        return targets().stream()
                .filter(each ->
                        wanted.contains(each.agent())
                                || (each.status().isOpen() && !each.isWaiting()))
                .toList();
    }

    /** How many targets have each status. */
    default TargetCounts counts() {
        return AnalyzedTarget.counts(targets());
    }

    /** Whether the fleet had a good revision before the one that this rollout brings. */
    default boolean replacesRevision() {
        return true;
    }

    /** Whether the fleet has {@code selfTelemetry.contents}, which a collector may not support. */
    default boolean expectsContentCounters() {
        return false;
    }

    /** The agents of the fleet that are dropping data. */
    default Set<AgentId> dropping() {
        return Set.of();
    }

    /** Up to {@link #MAX_PEERS} connected collectors of the fleet without this change. */
    List<AgentId> unchanged();

    Map<AgentId, FlowBaseline> baselines(List<AgentId> agents);

    Map<AgentId, AgentFlow> flows(List<AgentId> agents);

    /** Warnings and errors of components that were logged more than once, lately. */
    Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> agents, Instant since);

    /** The stored results of these targets' current attempts. */
    Map<AgentId, FlowSummary> results(List<AgentId> agents);

    /** Those of these waiting targets that cannot start now because of a backlog. */
    default Set<AgentId> held(List<AgentId> agents, Instant now) {
        return Set.of();
    }

    /** Those of these agents that are still in the rollout's fleet. */
    default List<AgentId> members(List<AgentId> agents) {
        return agents;
    }

    /** Their baselines from before a regression that was open when this rollout was created. */
    default Map<AgentId, Original> originalBaselines(List<AgentId> agents) {
        return Map.of();
    }

    /**
     * @param config the hash of what the agent ran then; empty before a version rollout
     */
    record Original(FlowBaseline baseline, Optional<String> config) {}

    /** What these targets' changes are declared to do. A later commit can correct it. */
    default Map<Configs, Expectations> expectations(List<AnalyzedTarget> targets) {
        return Map.of();
    }

    /** What the target's change undoes. Costly. */
    default Undo undo(AnalyzedTarget target) {
        return Undo.NONE;
    }

    /** The part of a source that reads from Git what changes are meant to do. */
    interface Intents {
        /** See {@link AnalysisSource#expectations}. */
        Map<Configs, Expectations> of(List<AnalyzedTarget> targets);

        /** See {@link AnalysisSource#undo}. */
        default Undo undo(AnalyzedTarget target) {
            return Undo.NONE;
        }
    }

    /** What operators have accepted for this rollout's commits in an earlier stage. */
    default List<CheckFinding> acceptedInAdvance(Instant now) {
        return List.of();
    }

    /** The text of a rendered configuration. */
    Optional<byte[]> config(String hash);

    /** Its masking steps; none if it was stored without them. */
    default MaskSteps masks(String hash) {
        return MaskSteps.NONE;
    }

    /** Agents of other fleets that send to the changed ones and began to drop data. */
    List<SenderFailure> senders(List<AgentId> changed, Instant since);

    /**
     * For the agents of a sender's fleet, the changed agents that their exporter of the same name
     * addresses. Without routes, failing senders only pause a rollout.
     */
    default Map<AgentId, Set<AgentId>> routes(SenderFailure sender, List<AgentId> changed) {
        return Map.of();
    }

    /** The agents of the fleet whose exports fail because their destination is down. */
    default Map<AgentId, Outage> outages(Instant now) {
        return Map.of();
    }

    /**
     * The reports and logs that one round has read of some agents.
     *
     * @param agents includes those without any
     */
    record ReportPage(
            Set<AgentId> agents,
            Map<AgentId, AgentFlow> flows,
            Map<AgentId, List<CollectorLogEntry>> logs) {
        public static final ReportPage EMPTY = new ReportPage(Set.of(), Map.of(), Map.of());

        /** The page of the wanted agents. It reads only those that this page lacks. */
        public ReportPage read(List<AgentId> wanted, AnalysisSource source, Instant logsSince) {
            var next =
                    new ReportPage(Set.copyOf(wanted), new HashMap<>(flows), new HashMap<>(logs));
            next.flows.keySet().retainAll(next.agents);
            next.logs.keySet().retainAll(next.agents);
            List<AgentId> missing = wanted.stream().filter(each -> !agents.contains(each)).toList();
            if (!missing.isEmpty()) {
                next.flows.putAll(source.flows(missing));
                next.logs.putAll(source.logs(missing, logsSince));
            }
            return next;
        }
    }
}
