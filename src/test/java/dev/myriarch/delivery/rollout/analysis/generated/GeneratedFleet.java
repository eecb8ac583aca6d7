package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.CanaryChoice;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.platform.domain.AgentId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The hosts of a scenario and their targets, as the analysis reads them. Not thread-safe. */
final class GeneratedFleet implements AnalysisSource {
    private static final AnalyzedTarget.Presence ONLINE =
            new AnalyzedTarget.Presence(
                    true,
                    false,
                    false,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());

    private final Scenario scenario;
    private Expectations expectations = Expectations.NONE;
    private final Configs configs;
    private final Draws draws;
    private final Map<AgentId, GeneratedHost> hosts = new LinkedHashMap<>();
    private final Map<AgentId, AnalyzedTarget> targets = new LinkedHashMap<>();
    private final Map<AgentId, FlowBaseline> baselines = new HashMap<>();
    private final Map<AgentId, FlowSummary> results = new HashMap<>();
    private final Map<AgentId, Double> confirmations = new LinkedHashMap<>();
    private double now;

    GeneratedFleet(Scenario scenario) {
        this.scenario = scenario;
        configs = new Configs("before", scenario.change().isVersion() ? "before" : "after");
        draws = new Draws(~scenario.seed());
        IntStream.range(0, scenario.agents())
                .boxed()
                .sorted(Comparator.comparingDouble(each -> Draws.fixed(~scenario.seed(), each)))
                .forEach(each ->
                        hosts.put(
                                GeneratedHost.id(each), new GeneratedHost(scenario, each, draws)));
        assignWaves();
    }

    /** As the planner does: by the rank of {@link CanaryChoice}. */
    private void assignWaves() {
        SequencedMap<AgentId, Configs> sample = new LinkedHashMap<>();
        hosts.keySet().stream()
                .limit(CanaryChoice.MAX_AGENTS)
                .forEach(each -> sample.put(each, configs));
        CanaryChoice choice =
                CanaryChoice.of(
                        sample,
                        flows(List.copyOf(sample.keySet())),
                        this::config,
                        scenario.change().isVersion());
        List<AgentId> ranked =
                hosts.keySet().stream().sorted(Comparator.comparingInt(choice::rank)).toList();
        int wave = 0;
        for (int size : scenario.policy().waveSizes().apply(ranked.size())) {
            for (AgentId agent : ranked.subList(targets.size(), targets.size() + size)) {
                RolloutTarget.State state =
                        state(TargetStatus.PENDING, Optional.empty(), Optional.empty());
                String host = GeneratedHost.name(GeneratedHost.number(agent));
                targets.put(
                        agent,
                        new AnalyzedTarget(
                                agent, host, wave, configs, state, ONLINE, Optional.empty()));
            }
            wave++;
        }
    }

    private static RolloutTarget.State state(
            TargetStatus status, Optional<Instant> startedAt, Optional<Instant> verifiedAt) {
        return new RolloutTarget.State(
                status, "", "", 0, Optional.empty(), startedAt, verifiedAt, Optional.empty());
    }

    private void update(
            AgentId agent, RolloutTarget.State state, Optional<FlowFinding.Outcome> outcome) {
        targets.computeIfPresent(
                agent,
                (_, old) ->
                        new AnalyzedTarget(
                                agent, old.host(), old.wave(), configs, state, ONLINE, outcome));
    }

    /** Agents that have restarted with the change confirm it. */
    void setTime(double time) {
        now = time;
        confirmations.forEach((agent, at) -> {
            if (at <= now) {
                Optional<Instant> startedAt = target(agent).state().startedAt();
                update(
                        agent,
                        state(TargetStatus.VERIFYING, startedAt, Optional.of(Scenario.at(at))),
                        Optional.empty());
            }
        });
        confirmations.values().removeIf(at -> at <= now);
    }

    /** Offers the change, and returns the seconds until the agent confirms it. */
    double start(AgentId agent) {
        GeneratedHost host = host(agent);
        FlowBaseline.of(host.flow().samples(), host.logs(), Scenario.at(now))
                .ifPresent(each -> baselines.put(agent, each));
        if (scenario.disturbances().movedShare() > 0) {
            host.moveSenders(
                    scenario.disturbances().movedShare(), List.copyOf(hosts.values()), now);
        }
        double restart = draws.between(1.5, 6);
        host.change(now + 0.5, now + restart);
        confirmations.put(agent, now + restart + 1);
        update(
                agent,
                state(TargetStatus.IN_PROGRESS, Optional.of(Scenario.at(now)), Optional.empty()),
                Optional.empty());
        return restart + 1;
    }

    /** What the engine does with a result. */
    void apply(TargetFlow result) {
        RolloutTarget.State state = target(result.agent()).state();
        TargetStatus status =
                switch (result.verdict()) {
                    case FAIL -> TargetStatus.FAILED;
                    case SUSPECT -> state.status();
                    case PASS, UNPROVEN -> TargetStatus.SUCCEEDED;
                };
        update(
                result.agent(),
                state(status, state.startedAt(), state.verifiedAt()),
                Optional.of(result.verdict().outcome()));
        results.put(result.agent(), result.summary());
    }

    private AnalyzedTarget target(AgentId agent) {
        return Objects.requireNonNull(targets.get(agent));
    }

    /** A report is stored a second after it was sent. */
    private GeneratedHost host(AgentId agent) {
        GeneratedHost host = Objects.requireNonNull(hosts.get(agent));
        host.runUntil(now - 1);
        return host;
    }

    @Override
    public List<AnalyzedTarget> targets() {
        return List.copyOf(targets.values());
    }

    void declare(Expectations next) {
        expectations = next;
    }

    double weight(int host, Pipelines.Source source) {
        return host(GeneratedHost.id(host)).weight(source);
    }

    @Override
    public Map<Configs, Expectations> expectations(List<AnalyzedTarget> all) {
        return all.stream()
                .map(AnalyzedTarget::configs)
                .distinct()
                .collect(Collectors.toMap(each -> each, _ -> expectations));
    }

    @Override
    public List<AgentId> unchanged() {
        return hosts.keySet().stream()
                .filter(each -> target(each).state().startedAt().isEmpty())
                .limit(MAX_PEERS)
                .toList();
    }

    @Override
    public Map<AgentId, FlowBaseline> baselines(List<AgentId> agents) {
        return select(agents, baselines::get);
    }

    @Override
    public Map<AgentId, AgentFlow> flows(List<AgentId> agents) {
        return select(agents, each -> host(each).flow());
    }

    @Override
    public Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> agents, Instant since) {
        return select(
                agents,
                each ->
                        host(each).logs().stream()
                                .filter(entry -> !entry.lastAt().isBefore(since))
                                .toList());
    }

    @Override
    public Map<AgentId, FlowSummary> results(List<AgentId> agents) {
        return select(agents, results::get);
    }

    private static <T> Map<AgentId, T> select(
            List<AgentId> agents, Function<AgentId, @Nullable T> read) {
        Map<AgentId, T> found = new HashMap<>();
        agents.forEach(each -> found.computeIfAbsent(each, read));
        return found;
    }

    @Override
    public Optional<byte[]> config(String hash) {
        Pipelines pipelines = hash.equals("before") ? scenario.before() : scenario.change().after();
        return Optional.of(pipelines.yaml().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public List<SenderFailure> senders(List<AgentId> changed, Instant since) {
        return List.of();
    }
}
