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
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the failed hosts of rollouts, their error, and whether they recovered. Thread-safe. */
public record HostFaults(RolloutStore rollouts, FlowStore flows) {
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
                haveRecovered(rollout, failed, findings)
                        ? Evidence.RESTORED_HOSTS_DELIVER
                        : known.evidence());
    }

    private boolean haveRecovered(Rollout rollout, TargetPage failed, List<CheckFinding> findings) {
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
            return false;
        }
        Map<AgentId, AgentFlow> reports =
                flows.find(failed.items().stream().map(RolloutTarget::agent).toList());
        return failed.items().stream()
                .allMatch(each -> delivers(each, reports.get(each.agent()), exporters));
    }

    /** Only a report of a process that started after the failure counts. */
    private static boolean delivers(
            RolloutTarget target, @Nullable AgentFlow flow, List<ComponentSignal> exporters) {
        if (flow == null || flow.samples().isEmpty() || flow.dropping().isPresent()) {
            return false;
        }
        FlowSample latest = flow.samples().getLast();
        return !latest.processStart().isBefore(target.state().finishedAt().orElse(Instant.MAX))
                && exporters.stream()
                        .map(latest.figures()::of)
                        .allMatch((ComponentFigures each) -> each.sent() > 0 && each.lost() == 0);
    }
}
