package dev.myriarch.fleet.dataflow;

/**
 * Items that a backend rejected with an OTLP partial success. Only the collector's log has this
 * count, and the collector samples its log, so the count is a minimum.
 *
 * @param timeNanos of the last log record, on the collector's clock
 * @param count zero if the entry only names an exporter for {@link ElasticsearchRejections}
 */
public record RejectedItems(ComponentSignal exporter, long timeNanos, double count) {
    /** In one report, and waiting for one agent's next metrics. */
    public static final int MAX_ENTRIES = 64;

    public RejectedItems plus(RejectedItems other) {
        return new RejectedItems(
                exporter, Math.max(timeNanos, other.timeNanos), count + other.count);
    }
}
