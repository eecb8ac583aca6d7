package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The agents of one other fleet with one exporter, of which some are dropping data. Those that send
 * to no changed gateway are the control group. Confined to one round.
 */
final class SenderGroup {
    /** An exporter may wait this long before it retries a gateway that was restarting. */
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(45);

    private final RoundInput round;
    private final AnalysisSource source;
    private final List<SenderFailure> failures;
    private final Map<AgentId, Set<AgentId>> routes;
    private final ComponentSignal exporter;

    /** No failing sender names a changed gateway, so each may reach any of them. */
    private final boolean isBalanced;

    private final Map<List<AgentId>, List<AgentSeries>> loaded = new HashMap<>();

    /**
     * @param failures the earliest first; not empty
     * @param routes see {@link AnalysisSource#routes}
     */
    SenderGroup(
            RoundInput round,
            AnalysisSource source,
            List<SenderFailure> failures,
            Map<AgentId, Set<AgentId>> routes) {
        this.round = round;
        this.source = source;
        this.failures = failures;
        this.routes = routes;
        exporter = failures.getFirst().exporter();
        isBalanced = failures.stream().allMatch(each -> gateways(each.agent()).isEmpty());
    }

    Subject subject() {
        return Findings.senderSubject(failures.getFirst().fleet(), exporter);
    }

    boolean beganSince(Instant start) {
        return failures.stream().anyMatch(each -> !each.since().isBefore(start));
    }

    /**
     * Whether the loss began with the gateway's change, has outlasted its restart on a quarter of
     * its senders, and spares the control group.
     */
    boolean isHarmedBy(AnalyzedTarget gateway, Instant changedAt) {
        Predicate<AgentId> sendsToIt =
                each -> isBalanced || gateways(each).contains(gateway.agent());
        Instant running = gateway.verifiedAt();
        Duration interval =
                earliest()
                        .map(each -> FlowHistory.interval(each.samples()))
                        .orElse(round.intervals(1));
        Instant latest = running.plus(interval.multipliedBy(Analyzer.DELAY_INTERVALS));
        return failures.stream()
                        .filter(each -> sendsToIt.test(each.agent()))
                        .anyMatch(each ->
                                !each.since().isBefore(changedAt) && each.since().isBefore(latest))
                && isCommon(sample(sendsToIt), each -> keepsLosing(each, running))
                && !isCommon(control(), each -> problem(each, running).isPresent());
    }

    private static boolean isCommon(List<AgentSeries> agents, Predicate<AgentSeries> test) {
        return !agents.isEmpty() && agents.stream().filter(test).count() * 4 >= agents.size();
    }

    private boolean keepsLosing(AgentSeries sender, Instant since) {
        return problem(sender, since)
                .filter(each ->
                        each.isConfirmed() && each.until().equals(sender.samples().getLast().to()))
                .filter(each ->
                        each.reason() == Dropping.Reason.EXPORT_FAILED
                                || each.until().isAfter(since.plus(MAX_BACKOFF)))
                .filter(each ->
                        each.reason() != Dropping.Reason.QUEUE_STALLED
                                || round.rules().failOnStalledQueue())
                .isPresent();
    }

    private Optional<DroppingRule.Problem> problem(AgentSeries sender, Instant since) {
        return DroppingRule.problem(
                exporter,
                sender.samples().stream().filter(each -> !each.from().isBefore(since)).toList(),
                Math.nextUp(round.rules().maxFailedPercent() / 100.0));
    }

    CheckFinding finding(CheckFinding.Severity severity, int wave, Instant changedAt) {
        return Findings.ofSenders(
                failures, severity, wave, earliest().map(each -> measure(each, changedAt)));
    }

    private Measurement measure(AgentSeries sender, Instant changedAt) {
        SeriesKey loss = SeriesKey.of(SeriesKey.Field.LOSS, Set.of(exporter));
        Series own = sender.series(loss);
        List<Series> others = control().stream().map(each -> each.series(loss)).toList();
        long change = changedAt.toEpochMilli();
        List<Series.Point> shown =
                own.points().stream()
                        .filter(each -> each.to() > change - round.millis(Comparison.WINDOW))
                        .toList();
        return new Measurement(
                Measurement.Unit.PERCENT,
                new Series(shown.stream().filter(each -> each.to() <= change).toList()).mean(),
                new Series(
                                shown.stream()
                                        .filter(each ->
                                                each.to()
                                                        >= failures.getFirst()
                                                                .since()
                                                                .toEpochMilli())
                                        .toList())
                        .mean(),
                1,
                changedAt,
                Findings.chart(shown, round.millis(1), point -> mean(others, point)));
    }

    private static Optional<Double> mean(List<Series> agents, Series.Point during) {
        return agents.stream()
                .map(each -> each.over(new Series.Period(during.from(), during.to())))
                .filter(each -> !each.isEmpty())
                .mapToDouble(Series::mean)
                .average()
                .stream()
                .boxed()
                .findFirst();
    }

    private Set<AgentId> gateways(AgentId sender) {
        return routes.getOrDefault(sender, Set.of());
    }

    private Optional<AgentSeries> earliest() {
        return reports(List.of(failures.getFirst().agent())).stream().findFirst();
    }

    private List<AgentSeries> control() {
        return isBalanced ? List.of() : sample(each -> gateways(each).isEmpty());
    }

    private List<AgentSeries> sample(Predicate<AgentId> wanted) {
        return reports(
                routes.keySet().stream().filter(wanted).limit(AnalysisSource.MAX_PEERS).toList());
    }

    /** Of the agents that use the exporter. */
    private List<AgentSeries> reports(List<AgentId> agents) {
        return loaded.computeIfAbsent(
                agents,
                _ ->
                        source.flows(agents).values().stream()
                                .map(AgentSeries::ofLastProcess)
                                .filter(each -> each.hasTraffic(Set.of(exporter)))
                                .toList());
    }
}
