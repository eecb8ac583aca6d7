package dev.myriarch.bench.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ExporterFeeds;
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
import java.util.function.Supplier;

/** What the data flow tables hold about one agent. Confined to one thread. */
final class ReplayedAgent {
    private final Map<String, CollectorLogEntry> logs = new HashMap<>();
    private FlowHistory history = FlowHistory.EMPTY;
    private Map<ComponentRef, ComponentError> errors = Map.of();
    private Optional<Dropping> dropping = Optional.empty();

    /** No recorded collector loses items silently, whatever else is wrong with it. */
    void add(AgentReport received, Supplier<ExporterFeeds> feeds) {
        switch (received.report()) {
            case MetricsReport metrics -> {
                history = history.add(metrics, received.receivedAt(), feeds);
                assertThat(FlowHistory.current(history.samples()).components().values())
                        .noneMatch(ComponentFigures::hasSilentLoss);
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
