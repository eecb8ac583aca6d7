package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A model of the tables that the analysis of one rollout reads. One run. */
final class SimulatedAnalysis implements AnalysisSource {
    private final World world;
    private final RolloutId id;

    private final Map<AgentId, FlowBaseline> baselines = new HashMap<>();
    private final Map<AgentId, TargetFlow> results = new HashMap<>();

    SimulatedAnalysis(World world, RolloutId id) {
        this.world = world;
        this.id = id;
    }

    private KeptRollout kept() {
        return world.store().find(id).orElseThrow();
    }

    boolean lostDataBefore(AgentId agent) {
        return Stream.ofNullable(baselines.get(agent))
                .flatMap(baseline ->
                        baseline.samples().getLast().figures().components().values().stream())
                .anyMatch(figures -> figures.failed() > 0);
    }

    void write(RolloutChange change) {
        if (change instanceof RolloutChange.NoteFlowBefore(List<AgentId> agents, _)) {
            flows(agents)
                    .forEach((agent, flow) ->
                            FlowBaseline.of(flow.samples(), List.of(), world.now())
                                    .ifPresent(baseline -> baselines.put(agent, baseline)));
        } else if (change instanceof RolloutChange.SetDataFlow set) {
            set.results().forEach(result -> results.put(result.agent(), result));
        }
    }

    @Override
    public List<AnalyzedTarget> targets() {
        return kept().targets().values().stream().map(this::target).toList();
    }

    private AnalyzedTarget target(RolloutTarget target) {
        Optional<AgentView> agent =
                world.store().agent(target.agent()).map(AgentRow::view).filter(this::isMember);
        return new AnalyzedTarget(
                target.agent(),
                target.hostName(),
                target.wave(),
                new Configs(target.refs().from(), target.refs().to()),
                target.state(),
                new AnalyzedTarget.Presence(
                        agent.filter(each -> each.link().online()).isPresent(),
                        agent.isEmpty(),
                        false,
                        target.observations().before() == Observations.Before.HARMED,
                        agent.flatMap(each -> each.history().fault()).map(fault -> fault.at()),
                        agent.flatMap(each -> each.history().longGapEndedAt()),
                        DataFlowNotes.earlierCompletions(kept().rollout()).stream()
                                .filter(_ -> target.state().status() == TargetStatus.SUCCEEDED)
                                .filter(at ->
                                        !at.isBefore(target.state().finishedAt().orElseThrow()))
                                .findFirst(),
                        Optional.empty()),
                Optional.ofNullable(results.get(target.agent()))
                        .filter(result -> result.attempt() == target.state().attempt())
                        .map(result -> result.verdict().outcome()));
    }

    private boolean isMember(AgentView agent) {
        return agent.fleet().equals(Optional.of(kept().rollout().change().fleet()));
    }

    @Override
    public List<AgentId> unchanged() {
        return targets().stream()
                .filter(each -> each.presence().isOnline() && !each.presence().needsFix())
                .filter(each -> each.state().startedAt().isEmpty() && each.state().attempt() == 0)
                .map(AnalyzedTarget::agent)
                .toList();
    }

    @Override
    public Map<AgentId, FlowBaseline> baselines(List<AgentId> agents) {
        return select(agents, agent -> Optional.ofNullable(baselines.get(agent)));
    }

    @Override
    public Map<AgentId, AgentFlow> flows(List<AgentId> agents) {
        return new StoreAdapter(world).find(agents);
    }

    @Override
    public Map<AgentId, FlowSummary> results(List<AgentId> agents) {
        return select(
                agents, agent -> Optional.ofNullable(results.get(agent)).map(TargetFlow::summary));
    }

    private static <T> Map<AgentId, T> select(
            List<AgentId> agents, Function<AgentId, Optional<T>> read) {
        Map<AgentId, T> found = new HashMap<>();
        agents.forEach(agent -> read.apply(agent).ifPresent(value -> found.put(agent, value)));
        return found;
    }

    @Override
    public Optional<byte[]> config(String hash) {
        return new StoreAdapter(world).config(new ConfigHash(hash));
    }

    /** The simulated collectors log nothing. */
    @Override
    public Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> agents, Instant since) {
        return Map.of();
    }

    /** No simulated fleet sends to another. */
    @Override
    public List<SenderFailure> senders(List<AgentId> changed, Instant since) {
        return List.of();
    }
}
