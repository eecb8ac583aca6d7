package dev.myriarch.delivery.rollout.outage;

import dev.myriarch.delivery.rollout.senders.ConfiguredEndpoints;
import dev.myriarch.delivery.rollout.senders.Destination;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.Queued;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An agent whose exporters fail in a way that an outage could explain.
 *
 * @param isFailing in its latest report; otherwise it is idle or recovering
 * @param cause may be empty
 */
public record ExportFailure(
        AgentId agent,
        String fleet,
        String destination,
        Set<ComponentSignal> exporters,
        Instant since,
        boolean isFailing,
        Optional<Queued> queued,
        String cause) {
    public ExportFailure {
        exporters = Set.copyOf(exporters);
    }

    /**
     * Empty unless all of the agent's failing exporters have the same endpoints, and none has a
     * problem of its own.
     */
    public static Optional<ExportFailure> of(CurrentFlow flow, ConfiguredEndpoints endpoints) {
        if (flow.dropping()
                .filter(each -> !each.isSilent() && isExporter(each.source()))
                .isEmpty()) {
            return Optional.empty();
        }
        Dropping dropping = flow.dropping().orElseThrow();
        Set<ComponentSignal> exporters =
                flow.figures().components().keySet().stream()
                        .filter(key ->
                                isExporter(key)
                                        && DroppingRule.heldShare(flow.figures().of(key)) > 0)
                        .collect(Collectors.toCollection(HashSet::new));
        boolean isFailing = !exporters.isEmpty();
        exporters.add(dropping.source());
        List<Destination> destinations = endpoints.destinations(dropping.source());
        if (destinations.isEmpty()
                || exporters.stream()
                        .anyMatch(key ->
                                !endpoints.destinations(key).equals(destinations)
                                        || hasOwnProblem(
                                                flow.figures().of(key),
                                                error(flow, key, dropping)))) {
            return Optional.empty();
        }
        return Optional.of(
                new ExportFailure(
                        flow.agent(),
                        flow.fleet(),
                        Destination.nameOf(destinations),
                        exporters,
                        dropping.since(),
                        isFailing,
                        flow.queued(),
                        ErrorCause.of(error(flow, dropping.source(), dropping))));
    }

    /** Without the log, only a stall shows that the destination has not rejected the items. */
    private static boolean hasOwnProblem(ComponentFigures figures, String error) {
        return figures.hasSilentLoss()
                || ErrorCause.isRejection(error)
                || (error.isEmpty() && figures.failed() > 0);
    }

    private static String error(CurrentFlow flow, ComponentSignal exporter, Dropping dropping) {
        return Optional.ofNullable(flow.errors().get(exporter.component()))
                .filter(each -> each.at().isAfter(dropping.since().minus(Outage.ONSET)))
                .map(ComponentError::message)
                .orElse("");
    }

    private static boolean isExporter(ComponentSignal key) {
        return key.component().kind() == FlowComponentKind.EXPORTER;
    }
}
