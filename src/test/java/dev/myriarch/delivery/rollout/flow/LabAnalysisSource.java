package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The reports, baselines and results for the rollout of an {@link AnalysisLab}. Every agent is a
 * target in its first attempt, logs nothing and has no senders. Confined to a test.
 */
final class LabAnalysisSource implements AnalysisSource {
    private final Supplier<RolloutLab> engine;
    private final Map<String, byte[]> configs = new HashMap<>();
    private final Map<AgentId, FlowHistory> histories = new HashMap<>();
    private final Map<AgentId, Optional<Dropping>> dropping = new HashMap<>();
    private final Map<AgentId, FlowBaseline> baselines = new HashMap<>();
    private final Map<AgentId, TargetFlow> results = new HashMap<>();
    private final Map<Integer, WaveFlow> waves = new HashMap<>();

    LabAnalysisSource(Supplier<RolloutLab> engine) {
        this.engine = engine;
    }

    void addConfig(ConfigHash hash, byte[] body) {
        configs.put(hash.hex(), body);
    }

    void addReport(AgentId agent, MetricsReport report, Instant now) {
        FlowHistory history = histories.getOrDefault(agent, FlowHistory.EMPTY).add(report, now);
        histories.put(agent, history);
        dropping.put(agent, DroppingRule.next(droppingOf(agent), history.samples()));
    }

    private Optional<Dropping> droppingOf(AgentId agent) {
        return dropping.getOrDefault(agent, Optional.empty());
    }

    void write(RolloutChange change) {
        if (change instanceof RolloutChange.NoteFlowBefore(List<AgentId> agents, _)) {
            flows(agents)
                    .forEach((agent, flow) ->
                            FlowBaseline.of(flow.samples(), List.of(), engine.get().now)
                                    .ifPresent(baseline -> baselines.put(agent, baseline)));
        } else if (change instanceof RolloutChange.SetDataFlow set) {
            set.results().forEach(result -> results.put(result.agent(), result));
            waves.putAll(set.waves());
        } else if (change instanceof RolloutChange.RetryTargets) {
            throw new AssertionError("SQL chooses the baseline of a retry: use ReportingFleet");
        }
    }

    WaveFlow wave(int index) {
        return Objects.requireNonNull(waves.get(index));
    }

    @Override
    public List<AnalyzedTarget> targets() {
        return engine.get().kept().targets().values().stream().map(this::target).toList();
    }

    private AnalyzedTarget target(RolloutTarget target) {
        AgentView agent = engine.get().agentOf(target).view();
        return new AnalyzedTarget(
                target.agent(),
                target.hostName(),
                target.wave(),
                new Configs(target.refs().from(), target.refs().to()),
                target.state(),
                new AnalyzedTarget.Presence(
                        agent.link().online(),
                        false,
                        false,
                        false,
                        Optional.empty(),
                        agent.history().longGapEndedAt(),
                        Optional.empty(),
                        Optional.of(agent.link().since())
                                .filter(_ -> agent.link().isLostByServer()),
                        agent.link().heartbeat()),
                Optional.ofNullable(results.get(target.agent()))
                        .map(result -> result.verdict().outcome()));
    }

    @Override
    public Set<AgentId> dropping() {
        return dropping.keySet().stream()
                .filter(agent -> droppingOf(agent).isPresent())
                .collect(Collectors.toSet());
    }

    @Override
    public List<AgentId> unchanged() {
        return targets().stream()
                .filter(each -> each.presence().isOnline() && each.state().startedAt().isEmpty())
                .map(AnalyzedTarget::agent)
                .toList();
    }

    @Override
    public Map<AgentId, FlowBaseline> baselines(List<AgentId> agents) {
        return select(baselines, agents, (_, baseline) -> baseline);
    }

    @Override
    public Map<AgentId, AgentFlow> flows(List<AgentId> agents) {
        return select(
                histories,
                agents,
                (agent, history) -> new AgentFlow(history.samples(), Map.of(), droppingOf(agent)));
    }

    @Override
    public Map<AgentId, FlowSummary> results(List<AgentId> agents) {
        return select(results, agents, (_, result) -> result.summary());
    }

    private static <S, T> Map<AgentId, T> select(
            Map<AgentId, S> stored, List<AgentId> agents, BiFunction<AgentId, S, T> read) {
        return stored.entrySet().stream()
                .filter(each -> agents.contains(each.getKey()))
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                each -> read.apply(each.getKey(), each.getValue())));
    }

    @Override
    public Optional<byte[]> config(String hash) {
        return Optional.ofNullable(configs.get(hash));
    }

    @Override
    public Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> agents, Instant since) {
        return Map.of();
    }

    @Override
    public List<SenderFailure> senders(List<AgentId> changed, Instant since) {
        return List.of();
    }
}
