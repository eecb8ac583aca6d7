package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.names.ContentCheck;
import java.util.Set;

/**
 * A component of a collector.
 *
 * @param id as in the configuration, such as {@code otlp_http/gateway}
 */
public record ComponentRef(FlowComponentKind kind, String id) implements Comparable<ComponentRef> {
    /** The name, after the slash, of every component of a tap's branch. */
    public static final String TEMPORARY_NAME = "myriarch_tap";

    /** They deliver nothing, and {@code nop} receives nothing. */
    private static final Set<String> INERT = Set.of("debug", "logging", "nop");

    /** What such a component reports is no part of the agent's data flow. */
    public boolean isTemporary() {
        return id.endsWith("/" + TEMPORARY_NAME);
    }

    /**
     * Whether it belongs to the branch of {@code selfTelemetry.contents}, and is not the user's.
     */
    public boolean isContentCounter() {
        return ContentCheck.isBranchComponent(id);
    }

    public boolean isInert() {
        return INERT.contains(type());
    }

    /** OpenSearch's exporter retries one record of a refused request, and counts none as failed. */
    public boolean losesItemsOnRetry() {
        return kind == FlowComponentKind.EXPORTER && type().equals("opensearch");
    }

    private String type() {
        int slash = id.indexOf('/');
        return slash < 0 ? id : id.substring(0, slash);
    }

    /** A receiver that {@code receiver_creator} starts for a pod or port, and ends with it. */
    public boolean isCreatedAtRuntime() {
        return id.contains("/receiver_creator");
    }

    /** Whether it is a source or a destination. A creator counts the bytes of its receivers. */
    public boolean hasVolume() {
        return (kind == FlowComponentKind.RECEIVER || kind == FlowComponentKind.EXPORTER)
                && !isInert()
                && !isTemporary()
                && !isCreatedAtRuntime();
    }

    @Override
    public int compareTo(ComponentRef other) {
        return kind == other.kind ? id.compareTo(other.id) : kind.compareTo(other.kind);
    }
}
