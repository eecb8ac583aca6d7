package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Hosts with written reports, and the {@link Analyzer} on them. A started host gets its change at
 * report 0, unless it says otherwise. Not thread-safe.
 */
final class WrittenFleet implements AnalysisSource {
    private static final Instant CHANGE = Instant.parse("2026-05-01T12:00:00Z");
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    static final int BASELINE = 12;

    DataFlowRules rules = DataFlowRules.DEFAULT;
    Expectations expectations = Expectations.NONE;
    RoundInput.Mode mode = RoundInput.Mode.ONE_FIRST;

    private final Map<AgentId, Host> hosts = new LinkedHashMap<>();
    private final Analyzer analyzer = new Analyzer(this, false);
    private Analysis analysis = Analysis.begin(CHANGE.minus(Duration.ofHours(1)), List.of());
    private ServerAvailability availability = ServerAvailability.uninterrupted(Duration.ZERO);
    private int reports;
    private int historiesRead;
    private Map<Integer, WaveFlow> waves = Map.of();

    static final class Host {
        final int wave;
        final IntFunction<FlowFigures> figures;
        final Configs configs;
        TargetStatus status;
        int startsAt;
        boolean isDropping;
        boolean hasBaseline = true;

        /** Reports between the offer and the start, as for a download. */
        int takes;

        int silentFrom = Integer.MAX_VALUE;
        int rolledBackAt = Integer.MAX_VALUE;

        /** What its history makes of the reports. */
        UnaryOperator<List<FlowSample>> stored = UnaryOperator.identity();

        /** What the exporter {@code otlp_http} keeps logging. */
        Optional<String> error = Optional.empty();

        /** What that exporter logs once at the start of each process. */
        Optional<String> startupWarning = Optional.empty();

        Optional<FlowFinding.Outcome> outcome = Optional.empty();
        FlowSummary result = FlowSummary.EMPTY;
        private Optional<Instant> failedAt = Optional.empty();

        private Host(
                int wave, TargetStatus status, Configs configs, IntFunction<FlowFigures> figures) {
            this.wave = wave;
            this.status = status;
            this.configs = configs;
            this.figures = figures;
        }
    }

    /**
     * @param configs the texts of both configurations
     */
    Host add(int wave, TargetStatus status, Configs configs, IntFunction<FlowFigures> figures) {
        Host host = new Host(wave, status, configs, figures);
        hosts.put(id(hosts.size() + 1), host);
        return host;
    }

    /** Of the host that was added as this one, from 1. */
    static AgentId id(int number) {
        return new AgentId(new UUID(0, number));
    }

    int historiesRead() {
        return historiesRead;
    }

    /** Runs a round after so many reports, and applies its results as the engine does. */
    Analysis round(int reports, int wave) {
        this.reports = reports;
        Instant now = start(reports).plusSeconds(2);
        RoundInput.Settings settings = new RoundInput.Settings(rules, INTERVAL, INTERVAL, mode);
        Analysis previous =
                new Analysis(
                        new Analysis.Schedule(now, analysis.schedule().observedSince()),
                        analysis.progress(),
                        analysis.release(),
                        analysis.findings(),
                        analysis.proven(),
                        analysis.doubts(),
                        analysis.notChecked());
        RoundResult result =
                analyzer.run(
                        new RoundInput(settings, previous, wave, Instant.EPOCH, now, availability));
        for (var each : result.targets()) {
            Host host = Objects.requireNonNull(hosts.get(each.agent()));
            host.outcome = Optional.of(each.verdict().outcome());
            host.failedAt = Optional.of(now).filter(_ -> each.verdict() == TargetFlow.Verdict.FAIL);
            host.status =
                    switch (each.verdict()) {
                        case FAIL -> TargetStatus.FAILED;
                        case SUSPECT -> host.status;
                        case PASS, UNPROVEN -> TargetStatus.SUCCEEDED;
                    };
        }
        waves = result.waves();
        analysis = result.analysis();
        return analysis;
    }

    /** At the report of the latest round. */
    void restartServer(Duration reconnectGrace) {
        availability =
                new ServerAvailability(
                        reconnectGrace, start(reports), Instant.EPOCH, Instant.EPOCH);
    }

    void acceptFindings() {
        var acceptance = new CheckFinding.Acceptance("operator", start(reports));
        analysis =
                analysis.accepting(
                        analysis.pausing().stream()
                                .map(each -> each.accepted(acceptance))
                                .toList());
    }

    /** As the latest round has summed it up. */
    FlowSummary summary(int wave) {
        return wave(wave).summary();
    }

    WaveFlow wave(int wave) {
        return Objects.requireNonNull(waves.get(wave));
    }

    /** Log records a second of each receiver, and those that {@code otlp_http} sends and drops. */
    static FlowFigures flow(Map<String, Integer> receivers, int sent, int failed) {
        return flow(receivers, new ComponentFigures(0, 0, sent, failed, 0, 0));
    }

    static FlowFigures flow(Map<String, Integer> receivers, ComponentFigures exported) {
        Map<ComponentSignal, ComponentFigures> components = new HashMap<>();
        receivers.forEach((id, rate) ->
                components.put(
                        new ComponentSignal(
                                new ComponentRef(FlowComponentKind.RECEIVER, id), FlowSignal.LOGS),
                        new ComponentFigures(rate, 0, 0, 0, 0, 0)));
        components.put(new ComponentSignal(exporter(), FlowSignal.LOGS), exported);
        return new FlowFigures(components, 100 << 20, 0);
    }

    private static ComponentRef exporter() {
        return new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http");
    }

    private static Instant start(int report) {
        // Called for every sample of every round, and Duration multiplies with BigDecimal.
        return CHANGE.plusMillis(INTERVAL.toMillis() * report);
    }

    private static List<FlowSample> samples(Host host, int end) {
        return IntStream.range(-BASELINE, Math.min(end, host.silentFrom))
                .mapToObj(report ->
                        new FlowSample(
                                processStart(host, report),
                                start(report),
                                start(report + 1),
                                host.figures.apply(report)))
                .toList();
    }

    private static Instant processStart(Host host, int report) {
        if (report >= host.rolledBackAt) {
            return start(host.rolledBackAt);
        }
        return report >= host.startsAt && hasStarted(host)
                ? start(host.startsAt)
                : start(-BASELINE);
    }

    private static boolean hasStarted(Host host) {
        return TargetStatus.STARTED.contains(host.status) || host.failedAt.isPresent();
    }

    private <T> Map<AgentId, T> select(List<AgentId> agents, Function<Host, T> read) {
        Map<AgentId, T> found = new HashMap<>();
        agents.forEach(
                each -> found.put(each, read.apply(Objects.requireNonNull(hosts.get(each)))));
        return found;
    }

    @Override
    public List<AnalyzedTarget> targets() {
        List<AnalyzedTarget> targets = new ArrayList<>();
        hosts.forEach((agent, host) -> {
            Optional<Instant> at = Optional.of(start(host.startsAt)).filter(_ -> hasStarted(host));
            targets.add(
                    new AnalyzedTarget(
                            agent,
                            "host-" + (targets.size() + 1),
                            host.wave,
                            host.configs,
                            new RolloutTarget.State(
                                    host.status,
                                    "",
                                    "",
                                    0,
                                    Optional.empty(),
                                    at.map(each -> each.minus(INTERVAL.multipliedBy(host.takes))),
                                    at,
                                    host.failedAt),
                            new AnalyzedTarget.Presence(
                                    host.status != TargetStatus.SKIPPED,
                                    false,
                                    false,
                                    false,
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty()),
                            host.outcome));
        });
        return targets;
    }

    @Override
    public Set<AgentId> dropping() {
        return hosts.entrySet().stream()
                .filter(each -> each.getValue().isDropping)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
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
        return List.of();
    }

    @Override
    public Map<AgentId, FlowBaseline> baselines(List<AgentId> agents) {
        return select(
                agents.stream()
                        .filter(each -> Objects.requireNonNull(hosts.get(each)).hasBaseline)
                        .toList(),
                host -> new FlowBaseline(samples(host, host.startsAt), true, false, Set.of()));
    }

    @Override
    public Map<AgentId, AgentFlow> flows(List<AgentId> agents) {
        historiesRead += agents.size();
        return select(
                agents,
                host ->
                        new AgentFlow(
                                host.stored.apply(samples(host, reports)),
                                host.error
                                        .map(text ->
                                                Map.of(
                                                        exporter(),
                                                        new ComponentError(
                                                                agents.getFirst(),
                                                                start(reports),
                                                                text)))
                                        .orElse(Map.of()),
                                Optional.empty()));
    }

    @Override
    public Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> agents, Instant since) {
        return select(
                agents,
                host ->
                        host
                                .error
                                .map(text ->
                                        new CollectorLogEntry(
                                                CHANGE,
                                                start(reports),
                                                9,
                                                true,
                                                Optional.of(exporter()),
                                                text))
                                .or(() -> startupWarning(host))
                                .stream()
                                .toList());
    }

    private static Optional<CollectorLogEntry> startupWarning(Host host) {
        return host.startupWarning.map(text ->
                new CollectorLogEntry(
                        start(-BASELINE),
                        start(host.startsAt).plusSeconds(1),
                        2,
                        false,
                        Optional.of(exporter()),
                        text));
    }

    @Override
    public Map<AgentId, FlowSummary> results(List<AgentId> agents) {
        return select(agents, host -> host.result);
    }

    @Override
    public Optional<byte[]> config(String text) {
        return Optional.of(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public List<SenderFailure> senders(List<AgentId> changed, Instant since) {
        return List.of();
    }
}
