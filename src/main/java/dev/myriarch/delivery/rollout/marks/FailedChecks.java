package dev.myriarch.delivery.rollout.marks;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.CheckSample;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.analysis.Recheck;
import dev.myriarch.delivery.rollout.analysis.RoundInput;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Repeats the check behind a mark on what its fleet runs now. Thread-safe. */
public record FailedChecks(
        MarkStore store, RolloutStore rollouts, Function<Rollout, AnalysisSource> sources) {
    private static final String UNMEASURABLE =
            "an operator, because the check can no longer be repeated";

    /** The evidence that is missing; empty if the check passes. */
    Optional<Mark.Missing> missing(Fleet fleet, FleetRevisions revisions, Mark mark, Instant now) {
        Optional<Rollout> origin = rollouts.find(new RolloutId(mark.rollout()));
        if (origin.isEmpty() || mark.failure().agents().isEmpty()) {
            return waitsFor(UNMEASURABLE);
        }
        Rollout failed = origin.get();
        if (rollouts.findLive(fleet.name(), failed.change().kind()).isPresent()) {
            return waitsFor("the end of the rollout in progress");
        }
        UUID latest =
                revisions.entries().reversed().stream()
                        .flatMap(each -> each.rollout().stream())
                        .findFirst()
                        .orElse(mark.rollout());
        List<MarkStore.Host> hosts = deciding(fleet, mark, store.hosts(fleet.name(), mark, latest));
        List<MarkStore.Host> online = hosts.stream().filter(MarkStore.Host::isOnline).toList();
        if (online.isEmpty()) {
            return waitsFor(
                    hosts.isEmpty()
                            ? "an operator, because the hosts that showed it have left the fleet"
                            : names(hosts) + " to be online again");
        }
        Instant healthyBy = now.minus(PolicyJson.read(failed.policy()).timing().healthWait());
        List<MarkStore.Host> unwell =
                online.stream()
                        .filter(each ->
                                each.workingSince()
                                        .filter(since ->
                                                each.hasSucceeded() || !since.isAfter(healthyBy))
                                        .isEmpty())
                        .toList();
        if (!unwell.isEmpty()) {
            return waitsFor(names(unwell) + " to be healthy with the fleet's configuration");
        }
        return switch (mark.kind()) {
            case HEALTH -> Optional.empty();
            case WAVE_CHECK ->
                    rollouts.find(new RolloutId(latest))
                                    .filter(each ->
                                            passes(mark.failure().check(), failed, each, online))
                                    .isPresent()
                            ? Optional.empty()
                            : waitsFor(
                                    "a rollout to %s in which check %s passes with data"
                                            .formatted(names(online), mark.failure().check()));
            case DATA_FLOW, REGRESSION ->
                    dataFlow(mark, failed, online, latestChange(revisions, mark), now);
        };
    }

    /**
     * Whether the mark is about exports that began to fail in an outage which was recognized later.
     * Its rollout must have dropped the finding, or it would record the mark again.
     */
    boolean isExplainedByOutage(FleetRevisions revisions, Mark mark, Instant now) {
        Optional<CheckFinding> found =
                RolloutMarks.findingOf(mark)
                        .filter(each ->
                                each.isRetryableExport()
                                        && each.severity() != CheckFinding.Severity.FAIL);
        Optional<Rollout> origin = found.flatMap(_ -> rollouts.find(new RolloutId(mark.rollout())));
        if (origin.isEmpty()
                || mark.failure().agents().isEmpty()
                || new RolloutMarks(origin.get(), List.of(), now).stillShows(revisions, mark)) {
            return false;
        }
        CheckFinding finding = found.orElseThrow();
        Map<AgentId, Outage> outages = sources.apply(origin.get()).outages(now);
        return mark.failure().agents().stream()
                .allMatch(agent ->
                        Optional.ofNullable(outages.get(agent))
                                .filter(outage ->
                                        finding.extent()
                                                .since()
                                                .isAfter(outage.since().minus(Outage.ONSET)))
                                .flatMap(outage ->
                                        finding.subject().component().filter(outage::includes))
                                .isPresent());
    }

    /** A catch-up brings no new change, so the analysis of the rollout before it still counts. */
    private UUID latestChange(FleetRevisions revisions, Mark mark) {
        return revisions.entries().reversed().stream()
                .flatMap(each -> each.rollout().stream())
                .filter(id ->
                        id.equals(mark.rollout())
                                || rollouts.find(new RolloutId(id))
                                        .filter(RolloutFlag.CATCH_UP::isOn)
                                        .isEmpty())
                .findFirst()
                .orElse(mark.rollout());
    }

    /** The hosts that showed the failure. New ones stand in only for those that will not return. */
    private static List<MarkStore.Host> deciding(Fleet fleet, Mark mark, List<MarkStore.Host> all) {
        List<MarkStore.Host> affected =
                all.stream()
                        .filter(each -> mark.failure().agents().contains(each.agent()))
                        .toList();
        boolean areReplaced =
                affected.isEmpty()
                        || (FleetNotes.isEphemeral(fleet)
                                && affected.stream().noneMatch(MarkStore.Host::isOnline));
        return areReplaced ? all : affected;
    }

    /** The later rollout may have compared with the broken level, so its value is judged again. */
    private static boolean passes(
            String name, Rollout failed, Rollout later, List<MarkStore.Host> hosts) {
        Optional<RolloutPolicy.Question> question =
                PolicyJson.read(later.policy()).waves().reversed().stream()
                        .flatMap(each -> each.checks().stream())
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .map(RolloutPolicy.WaveCheck::question);
        Optional<CheckState> passed =
                lastState(later, name).filter(each -> each.result() == CheckResult.PASSED);
        if (question.isEmpty()
                || passed.isEmpty()
                || hosts.stream().noneMatch(MarkStore.Host::hasSucceeded)) {
            return false;
        }
        if (question.get() instanceof RolloutPolicy.Question.Pipeline) {
            return hosts.stream().noneMatch(MarkStore.Host::hasNewErrors);
        }
        Optional<Double> before =
                lastState(failed, name).flatMap(CheckState::before).or(passed.get()::before);
        return passed.get()
                .last()
                .flatMap(CheckSample::value)
                .map(value ->
                        CheckSample.of(
                                question.get(),
                                new CheckReply.Measured(value, ""),
                                before,
                                passed.get().since()))
                .filter(each -> each.outcome() == CheckSample.Outcome.PASS)
                .isPresent();
    }

    private static Optional<CheckState> lastState(Rollout rollout, String name) {
        return rollout.waves().reversed().stream()
                .flatMap(each -> each.checks().stream())
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    private Optional<Mark.Missing> dataFlow(
            Mark mark, Rollout failed, List<MarkStore.Host> hosts, UUID latest, Instant now) {
        CheckFinding finding = AnalysisJson.readFinding(mark.failure().finding());
        PolicySnapshot policy = PolicyJson.read(failed.policy());
        var settings =
                new RoundInput.Settings(
                        policy.gates().dataFlow(),
                        DataFlowNotes.interval(failed).orElseThrow(),
                        Duration.ZERO,
                        RoundInput.Mode.WATCH);
        // A revert excuses what its revision does, which may be the failure.
        Rollout declaring =
                rollouts.find(new RolloutId(latest))
                        .filter(each ->
                                mark.isOfConfiguration() && each.purpose() != RolloutPurpose.REVERT)
                        .orElse(failed);
        var recheck =
                new Recheck(
                        new RoundInput(
                                settings,
                                Analysis.begin(now, List.of(finding)),
                                0,
                                Instant.EPOCH,
                                now,
                                // Missing reports only leave the mark open.
                                ServerAvailability.uninterrupted(Duration.ZERO)),
                        sources.apply(failed),
                        sources.apply(declaring),
                        finding);
        Map<MarkStore.Host, Recheck.Result> results = new LinkedHashMap<>();
        for (MarkStore.Host host : hosts) {
            AgentId original =
                    mark.failure().agents().contains(host.agent())
                            ? host.agent()
                            : mark.failure().agents().getFirst();
            results.put(
                    host,
                    recheck.of(
                            host.agent(),
                            original,
                            host.config(),
                            host.workingSince().orElseThrow()));
        }
        Recheck.Result decisive = Collections.min(results.values());
        String names = names(hosts.stream().filter(each -> results.get(each) == decisive).toList());
        // The rollout's own analysis judges all of its agents, and these are only some.
        boolean isStillFound =
                (latest.equals(mark.rollout()) || !mark.isOfConfiguration())
                        && failed.analysis().stream()
                                .flatMap(each -> each.regressions().stream())
                                .anyMatch(each -> each.subject().equals(finding.subject()));
        return switch (decisive) {
            case DEVIATES -> waitsFor("the data flow of " + names + " to be as before the change");
            case RECOVERED ->
                    isStillFound
                            ? waitsFor("the regression to end on all agents")
                            : Optional.empty();
            case TOO_EARLY ->
                    Optional.of(
                            new Mark.Missing(
                                    "the collector on "
                                            + names
                                            + " to run for longer than the fault took to show",
                                    true));
            case NO_DATA -> waitsFor("self-telemetry with traffic from " + names);
            case NO_BASELINE -> waitsFor(UNMEASURABLE);
        };
    }

    private static String names(List<MarkStore.Host> hosts) {
        return hosts.stream().map(MarkStore.Host::name).collect(Collectors.joining(", "));
    }

    private static Optional<Mark.Missing> waitsFor(String evidence) {
        return Optional.of(Mark.Missing.of(evidence));
    }
}
