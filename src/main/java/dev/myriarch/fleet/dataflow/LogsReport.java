package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.platform.domain.AgentId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A collector's warnings and errors.
 *
 * @param entries oldest first, with repeats folded
 */
public record LogsReport(List<CollectorLogEntry> entries, List<RejectedItems> rejected)
        implements FlowReport {
    private static final int MAX_ERRORS = 10;
    private static final int MAX_ERROR_LENGTH = 400;

    public LogsReport {
        entries = List.copyOf(entries);
        rejected = List.copyOf(rejected);
    }

    /** The last error of each component after this report, for the components that logged last. */
    public Map<ComponentRef, ComponentError> updateErrors(
            AgentId agent, Map<ComponentRef, ComponentError> before) {
        Map<ComponentRef, ComponentError> errors = new HashMap<>(before);
        for (CollectorLogEntry entry : entries) {
            entry.component()
                    .ifPresent(component ->
                            errors.merge(
                                    component,
                                    new ComponentError(
                                            agent,
                                            entry.lastAt(),
                                            Ellipsis.inMiddle(entry.message(), MAX_ERROR_LENGTH)),
                                    ComponentError::later));
        }
        return errors.entrySet().stream()
                .sorted(
                        Comparator.comparing((Map.Entry<ComponentRef, ComponentError> entry) ->
                                        entry.getValue().at())
                                .reversed())
                .limit(MAX_ERRORS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
