package dev.myriarch.fleet.dataflow;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts the documents that Elasticsearch rejects inside a successful bulk response, which the
 * exporter reports as sent. The exporter's metric has their number, but names no exporter or
 * signal. Its log names both, but the collector samples it. This class combines the two. Pure.
 */
public final class ElasticsearchRejections {
    /**
     * A pseudo-component under which a {@link MetricsReport} holds the exporter's metric, as {@code
     * failed}. It is in no sample. The space keeps it distinct from real IDs. The key is stored.
     */
    public static final ComponentSignal COUNTER =
            new ComponentSignal(
                    new ComponentRef(FlowComponentKind.EXPORTER, "elasticsearch documents"),
                    FlowSignal.LOGS);

    /** Elasticsearch has the document already, as when a queue is sent again after a restart. */
    private static final String DUPLICATE = "version_conflict_engine_exception";

    private static final Set<String> FAILED_OUTCOMES =
            Set.of("failed_client", "failed_server", "too_many");

    private ElasticsearchRejections() {}

    public static boolean isExporter(ComponentSignal key) {
        String id = key.component().id();
        return key.component().kind() == FlowComponentKind.EXPORTER
                && (id.equals("elasticsearch") || id.startsWith("elasticsearch/"));
    }

    /** A request that fails as a whole has no error type, and the exporter counts it as failed. */
    public static boolean isRejection(String errorType) {
        return !errorType.isEmpty() && !errorType.equals(DUPLICATE);
    }

    /** The same for a point of the metric. */
    public static boolean isRejection(String errorType, String outcome) {
        return isRejection(errorType) && FAILED_OUTCOMES.contains(outcome);
    }

    /**
     * The growth of cumulative counts. A replica of release 0.5.0 stores a report without the
     * counter, whose growth is then unknown.
     */
    static FlowFigures growth(FlowFigures earlier, FlowFigures later) {
        boolean isUnknown =
                !earlier.components().containsKey(COUNTER)
                        && earlier.components().keySet().stream()
                                .anyMatch(ElasticsearchRejections::isExporter);
        return (isUnknown ? withoutCounter(later) : later).since(earlier);
    }

    /**
     * Moves the rejected documents from sent to failed. The exporters and signals that logged a
     * rejection, or else all of them, share the number in proportion to what they sent.
     *
     * @param counts of one report interval
     */
    static FlowFigures apply(FlowFigures counts, List<RejectedItems> logged) {
        if (!counts.components().containsKey(COUNTER)) {
            return counts;
        }
        List<ComponentSignal> senders =
                counts.components().keySet().stream()
                        .filter(key -> isExporter(key) && counts.of(key).sent() > 0)
                        .toList();
        List<ComponentSignal> named =
                logged.stream()
                        .map(RejectedItems::exporter)
                        .distinct()
                        .filter(senders::contains)
                        .toList();
        List<ComponentSignal> affected = named.isEmpty() ? senders : named;
        double sent = affected.stream().mapToDouble(key -> counts.of(key).sent()).sum();
        double rejected = Math.min(sent, counts.of(COUNTER).failed());
        return withoutCounter(counts)
                .withRejected(
                        affected.stream()
                                .map(key ->
                                        new RejectedItems(
                                                key, 0, rejected / sent * counts.of(key).sent()))
                                .toList());
    }

    private static FlowFigures withoutCounter(FlowFigures counts) {
        Map<ComponentSignal, ComponentFigures> components = new TreeMap<>(counts.components());
        components.remove(COUNTER);
        return new FlowFigures(components, counts.memoryBytes(), counts.cpu(), counts.bytes());
    }
}
