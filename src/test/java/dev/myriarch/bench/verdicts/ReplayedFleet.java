package dev.myriarch.bench.verdicts;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ExporterFeeds;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.platform.domain.AgentId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The state of a recorded rollout at one moment. Targets start and confirm the change when they did
 * in the recording; only the replayed analysis ends them. Confined to one thread.
 */
final class ReplayedFleet implements AnalysisSource {
    private final Value rollout;
    private final InstantSource clock;
    private final Map<String, ExporterFeeds> feeds = new HashMap<>();
    private final Map<AgentId, ReplayedAgent> agents = new HashMap<>();
    private final Map<AgentId, Optional<FlowBaseline>> baselines = new HashMap<>();
    private final Map<AgentId, TargetFlow> results = new HashMap<>();
    private final Map<AgentId, Instant> passedAt = new HashMap<>();
    private final Map<Value, Optional<Instant>> parsedTimes = new HashMap<>();

    /**
     * @param rollout see {@link CaseRecording#rollout}
     */
    ReplayedFleet(Value rollout, InstantSource clock) {
        this.rollout = rollout;
        this.clock = clock;
    }

    ReplayedAgent agent(AgentId id) {
        return agents.computeIfAbsent(id, _ -> new ReplayedAgent());
    }

    /** Unknown for a sender, and while a target applies the change. */
    ExporterFeeds feeds(AgentId agent) {
        return targets().stream()
                .filter(each ->
                        each.agent().equals(agent)
                                && each.state().status() != TargetStatus.IN_PROGRESS)
                .findFirst()
                .map(each ->
                        (each.state().startedAt().isEmpty() ? "before " : "after ") + agent.uuid())
                .map(hash ->
                        feeds.computeIfAbsent(
                                hash,
                                _ ->
                                        ConfigText.parse(
                                                        new String(
                                                                config(hash).orElseThrow(),
                                                                StandardCharsets.UTF_8))
                                                .map(each -> ExporterFeeds.of(each, each))
                                                .orElseThrow()))
                .orElse(ExporterFeeds.NONE);
    }

    /** Of the targets that have just started. */
    void noteBaselines() {
        Instant now = clock.instant();
        for (AnalyzedTarget target : targets()) {
            ReplayedAgent agent = agent(target.agent());
            if (target.state().startedAt().isPresent()) {
                baselines.computeIfAbsent(
                        target.agent(),
                        _ ->
                                FlowBaseline.of(
                                        agent.flow().samples(),
                                        agent.repeatedLogs(Instant.EPOCH),
                                        now));
            }
        }
    }

    void apply(TargetFlow result) {
        results.put(result.agent(), result);
        if (result.verdict() == TargetFlow.Verdict.PASS
                || result.verdict() == TargetFlow.Verdict.UNPROVEN) {
            passedAt.putIfAbsent(result.agent(), clock.instant());
        }
    }

    @Override
    public List<AnalyzedTarget> targets() {
        return rollout.at("targets").elementsOrEmpty().stream().map(this::target).toList();
    }

    private AnalyzedTarget target(Value recorded) {
        String id = Case.text(recorded.at("agentId"));
        AgentId agent = AgentId.parse(id).orElseThrow();
        Optional<Instant> started = past(recorded, "startedAt");
        Optional<Instant> verified = past(recorded, "verifiedAt");
        Optional<Instant> passed = Optional.ofNullable(passedAt.get(agent));
        Optional<FlowFinding.Outcome> outcome =
                Optional.ofNullable(results.get(agent)).map(each -> each.verdict().outcome());
        TargetStatus status =
                passed.map(_ -> TargetStatus.SUCCEEDED)
                        .or(() -> verified.map(_ -> TargetStatus.VERIFYING))
                        .or(() -> started.map(_ -> TargetStatus.IN_PROGRESS))
                        .orElse(TargetStatus.PENDING);
        return new AnalyzedTarget(
                agent,
                Case.text(recorded.at("hostname")),
                (int) Case.number(recorded.at("wave"), 0),
                new Configs("before " + id, "after " + id),
                new RolloutTarget.State(
                        status, "", "", 0, Optional.empty(), started, verified, passed),
                new AnalyzedTarget.Presence(
                        true,
                        false,
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                outcome);
    }

    private Optional<Instant> past(Value recorded, String field) {
        return parsedTimes
                .computeIfAbsent(recorded.at(field), _ -> CaseRun.time(recorded, field))
                .filter(each -> !each.isAfter(clock.instant()));
    }

    @Override
    public List<AgentId> unchanged() {
        return targets().stream()
                .filter(each -> each.state().startedAt().isEmpty())
                .map(AnalyzedTarget::agent)
                .toList();
    }

    @Override
    public Map<AgentId, FlowBaseline> baselines(List<AgentId> wanted) {
        return present(wanted, id -> baselines.getOrDefault(id, Optional.empty()));
    }

    @Override
    public Map<AgentId, AgentFlow> flows(List<AgentId> wanted) {
        return present(wanted, id -> Optional.of(agent(id).flow()));
    }

    @Override
    public Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> wanted, Instant since) {
        return present(wanted, id -> Optional.of(agent(id).repeatedLogs(since)));
    }

    @Override
    public Map<AgentId, FlowSummary> results(List<AgentId> wanted) {
        return present(wanted, id -> Optional.ofNullable(results.get(id)).map(TargetFlow::summary));
    }

    private static <T> Map<AgentId, T> present(
            List<AgentId> wanted, Function<AgentId, Optional<T>> find) {
        return wanted.stream()
                .flatMap(id -> find.apply(id).map(each -> Map.entry(id, each)).stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public Optional<byte[]> config(String hash) {
        String[] path = hash.split(" ", 2);
        return Optional.of(
                Case.text(rollout.at(path[0]).at(path[1])).getBytes(StandardCharsets.UTF_8));
    }

    /** All recorded senders count as linked: finding them needs the database. */
    @Override
    public List<SenderFailure> senders(List<AgentId> changed, Instant since) {
        return rollout.at("senders").textsOrEmpty().stream()
                .map(id -> AgentId.parse(id).orElseThrow())
                .flatMap(id ->
                        agent(id).flow().dropping().stream()
                                .filter(each -> !each.since().isBefore(since))
                                .map(each ->
                                        new SenderFailure(
                                                "senders",
                                                id,
                                                "",
                                                each.source(),
                                                each.since(),
                                                "")))
                .toList();
    }
}
