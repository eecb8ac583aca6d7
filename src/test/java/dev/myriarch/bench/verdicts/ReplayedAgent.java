package dev.myriarch.bench.verdicts;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.MetricsReport;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the data flow tables hold about one agent. Confined to one thread. */
final class ReplayedAgent {
    private final Map<String, CollectorLogEntry> logs = new HashMap<>();
    private FlowHistory history = FlowHistory.EMPTY;
    private Map<ComponentRef, ComponentError> errors = Map.of();
    private Optional<Dropping> dropping = Optional.empty();

    void add(AgentReport received) {
        switch (received.report()) {
            case MetricsReport metrics -> {
                history = history.add(metrics, received.receivedAt());
                dropping = DroppingRule.next(dropping, history.samples());
            }
            case LogsReport report -> {
                errors = report.updateErrors(received.agent(), errors);
                history = history.addRejected(report.rejected());
                report.entries()
                        .forEach(each ->
                                logs.merge(each.foldingKey(), each, CollectorLogEntry::fold));
            }
        }
    }

    AgentFlow flow() {
        return new AgentFlow(history.samples(), errors, dropping);
    }

    List<CollectorLogEntry> repeatedLogs(Instant since) {
        return logs.values().stream()
                .filter(each -> each.count() > 1 && each.component().isPresent())
                .filter(each -> !each.lastAt().isBefore(since))
                .sorted(Comparator.comparing(CollectorLogEntry::lastAt).reversed())
                .limit(FlowStore.MAX_REPEATED_LOGS)
                .toList();
    }
}
