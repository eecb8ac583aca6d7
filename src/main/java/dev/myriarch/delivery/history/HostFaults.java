package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HostFault.Evidence;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutStore.TargetPage;
import dev.myriarch.delivery.rollout.RolloutStore.TargetQuery;
import dev.myriarch.delivery.rollout.RolloutStore.TargetSort;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the failed hosts of rollouts, their error, and whether they recovered. Thread-safe. */
public record HostFaults(RolloutStore rollouts, FlowStore flows) {
    /** A restored host fails too if it loses this share of its items. */
    private static final double FAILING_SHARE = 0.5;

    private static final TargetQuery FAILED =
            new TargetQuery(
                    Optional.empty(),
                    Optional.empty(),
                    List.of(TargetStatus.FAILED),
                    TargetSort.WAVE,
                    HistoryReason.MAX_ITEMS,
                    0);

    /**
     * Of the latest rollout of each kind, if it has failed hosts.
     *
     * @param recent the newest first
     */
    Map<RolloutId, HostFault> of(List<Rollout> recent) {
        return HistoryRules.KINDS.stream()
                .flatMap(kind ->
                        recent.stream().filter(each -> each.change().kind() == kind).limit(1))
                .filter(each -> each.counts().of(TargetStatus.FAILED) > 0)
                .collect(Collectors.toMap(Rollout::id, this::of));
    }

    private HostFault of(Rollout rollout) {
        HostFault known = HostFault.of(rollout);
        List<CheckFinding> findings = HostFault.openFindings(rollout);
        TargetPage failed = rollouts.targets(rollout.id(), FAILED);
        boolean hasFinding =
                findings.stream().anyMatch(each -> each.severity() == CheckFinding.Severity.FAIL);
        return new HostFault(
                hasFinding
                        ? known.error()
                        : rollouts.failures(rollout).mostCommonError().orElse(known.error()),
                failed.items().stream().map(RolloutTarget::hostName).toList(),
                (int) failed.total(),
                ofRestoredHosts(rollout, failed, findings).orElse(known.evidence()));
    }

    /** Empty while they show nothing. A failure without the change is no evidence against it. */
    private Optional<Evidence> ofRestoredHosts(
            Rollout rollout, TargetPage failed, List<CheckFinding> findings) {
        List<ComponentSignal> exporters =
                findings.stream()
                        .filter(CheckFinding::isRetryableExport)
                        .map(CheckFinding::subject)
                        .flatMap(subject ->
                                subject
                                        .component()
                                        .flatMap(component ->
                                                subject.signal()
                                                        .map(signal ->
                                                                new ComponentSignal(
                                                                        component, signal)))
                                        .stream())
                        .toList();
        if (exporters.isEmpty()
                || failed.items().isEmpty()
                || rollouts.rolledBackAfterFailure(rollout).agents() < failed.total()) {
            return Optional.empty();
        }
        Map<AgentId, AgentFlow> reports =
                flows.find(failed.items().stream().map(RolloutTarget::agent).toList());
        List<Restored> hosts =
                failed.items().stream()
                        .map(each -> Restored.of(each, reports.get(each.agent()), exporters))
                        .toList();
        boolean hasFailedAgain = hosts.stream().anyMatch(Restored::hasFailed);
        if (hosts.stream().allMatch(Restored::delivers)) {
            return Optional.of(
                    hasFailedAgain ? Evidence.OUTAGE_ENDED : Evidence.RESTORED_HOSTS_DELIVER);
        }
        return hasFailedAgain ? Optional.of(Evidence.RESTORED_HOST_FAILS) : Optional.empty();
    }

    /**
     * What a host has reported with its previous configuration.
     *
     * @param hasFailed at any time that its samples still show
     */
    private record Restored(boolean hasFailed, boolean delivers) {
        /** Only the reports of a process that started after the failure count. */
        static Restored of(
                RolloutTarget target, @Nullable AgentFlow flow, List<ComponentSignal> exporters) {
            Instant failedAt = target.state().finishedAt().orElse(Instant.MAX);
            List<FlowSample> process =
                    flow == null ? List.of() : FlowHistory.lastProcess(flow.samples());
            if (flow == null
                    || process.isEmpty()
                    || process.getLast().processStart().isBefore(failedAt)) {
                return new Restored(false, false);
            }
            return new Restored(
                    exporters.stream().anyMatch(each -> hasFailed(each, process)),
                    flow.dropping().isEmpty()
                            && exporters.stream()
                                    .map(process.getLast().figures()::of)
                                    .allMatch(each -> each.sent() > 0 && each.lost() == 0));
        }

        private static boolean hasFailed(ComponentSignal exporter, List<FlowSample> process) {
            return IntStream.rangeClosed(1, process.size())
                    .mapToObj(end ->
                            DroppingRule.problem(exporter, process.subList(0, end), FAILING_SHARE))
                    .flatMap(Optional::stream)
                    .anyMatch(DroppingRule.Problem::isConfirmed);
        }
    }
}
