package dev.myriarch.delivery.rollout.backlog;

import dev.myriarch.delivery.rollout.backlog.ExporterWait.State;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An online host that has got a change. Its reports show whether the exporters that the change adds
 * or edits deliver.
 *
 * @param exporters the IDs of those exporters
 * @param confirmedAt when it confirmed the change; empty while it is applying it
 * @param history its reports, oldest first; those of earlier configurations are left out
 */
public record ChangedHost(
        String name,
        Set<String> exporters,
        Instant offeredAt,
        Optional<Instant> confirmedAt,
        Instant connectedAt,
        List<FlowSample> history) {
    /** The share of its items from which an exporter is failing, as for an agent's status. */
    private static final double MIN_FAILING_SHARE = 0.01;

    /** A batch that is filling in one report is sent, or stalled, in a later one. */
    private static final int IDLE_REPORTS = 3;

    public ChangedHost {
        exporters = Set.copyOf(exporters);
        history =
                history.stream()
                        .filter(each ->
                                !each.processStart().isBefore(offeredAt)
                                        || confirmedAt.filter(each.from()::isAfter).isPresent())
                        .toList();
    }

    /**
     * The exporters that must not reach further hosts yet, by their IDs. One host on which an
     * exporter is failing or behind is enough to wait. Otherwise one host on which it has delivered
     * or stayed idle is enough to continue.
     *
     * @param interval of the hosts' reports
     */
    public static Map<String, ExporterWait> waits(List<ChangedHost> hosts, Duration interval) {
        Map<String, ExporterWait> waits = new HashMap<>();
        for (String id :
                hosts.stream().flatMap(each -> each.exporters.stream()).distinct().toList()) {
            List<ChangedHost> changed =
                    hosts.stream().filter(each -> each.exporters.contains(id)).toList();
            changed.stream()
                    .flatMap(each -> each.problems(id))
                    .min(Comparator.comparing(ExporterWait::state))
                    .or(() -> unknown(id, changed, interval))
                    .ifPresent(wait -> waits.put(id, wait));
        }
        return waits;
    }

    private static Optional<ExporterWait> unknown(
            String exporter, List<ChangedHost> hosts, Duration interval) {
        if (hosts.stream()
                .anyMatch(each ->
                        each.hasDelivered(exporter) || each.history.size() >= IDLE_REPORTS)) {
            return Optional.empty();
        }
        return hosts.stream()
                .map(each ->
                        new ExporterWait(
                                exporter,
                                each.name,
                                State.UNKNOWN,
                                each.offeredAt,
                                each.idleAt(interval)))
                .min(Comparator.comparing(each -> each.until().orElse(Instant.MAX)));
    }

    /**
     * A host without a report gets the time again when it reconnects: the server may have been
     * down.
     */
    private Optional<Instant> idleAt(Duration interval) {
        return confirmedAt
                .map(at -> history.isEmpty() && connectedAt.isAfter(at) ? connectedAt : at)
                .map(at -> at.plus(FlowHistory.validity(interval)));
    }

    private boolean hasDelivered(String exporter) {
        return signals(exporter).flatMap(this::reports).anyMatch(each -> each.sent() > 0);
    }

    private Stream<ExporterWait> problems(String exporter) {
        return signals(exporter)
                .flatMap(key ->
                        problem(key)
                                .map(state ->
                                        new ExporterWait(
                                                exporter,
                                                name,
                                                state,
                                                since(key),
                                                Optional.empty()))
                                .stream());
    }

    private Instant since(ComponentSignal key) {
        return Backlog.behindSince(key, FlowHistory.lastProcess(history)).orElse(offeredAt);
    }

    /** The last report with data decides: an idle interval or a restart repairs no exporter. */
    private Optional<State> problem(ComponentSignal key) {
        Optional<ComponentFigures> last =
                reports(key)
                        .filter(each -> each.hasItems() || DroppingRule.isStuck(each))
                        .reduce((_, later) -> later)
                        .filter(each -> DroppingRule.heldShare(each) >= MIN_FAILING_SHARE);
        if (last.filter(each -> each.failed() > 0).isPresent()) {
            return Optional.of(State.FAILING);
        }
        return last.isPresent()
                        || Backlog.behindSince(key, FlowHistory.lastProcess(history)).isPresent()
                ? Optional.of(State.BEHIND)
                : Optional.empty();
    }

    private Stream<ComponentFigures> reports(ComponentSignal key) {
        return history.stream().map(each -> each.figures().of(key));
    }

    private Stream<ComponentSignal> signals(String exporter) {
        return history.stream()
                .flatMap(each -> each.figures().components().keySet().stream())
                .filter(key -> key.component().kind() == FlowComponentKind.EXPORTER)
                .filter(key -> key.component().id().equals(exporter))
                .distinct();
    }
}
