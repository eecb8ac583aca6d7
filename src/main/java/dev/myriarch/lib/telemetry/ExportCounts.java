package dev.myriarch.lib.telemetry;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.metrics.MetricType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/** What became of the records that were to be sent. Thread-safe. */
public final class ExportCounts {
    private final Counter records;
    private final Map<Signal, IntSupplier> waiting = new ConcurrentHashMap<>();

    /** Registers everything; once per registry. */
    public ExportCounts(MetricRegistry metrics) {
        records =
                metrics.counter(
                        "myriarch_otlp_records_total",
                        "Metrics, spans and log lines for OTLP export, by result: sent, refused by the receiver, failed, or dropped because the queue was full.",
                        "signal",
                        "result");
        metrics.computed(
                "myriarch_otlp_records_waiting",
                MetricType.GAUGE,
                "Spans and log lines queued for OTLP export.",
                List.of("signal"),
                this::waiting);
    }

    private Map<List<String>, Double> waiting() {
        Map<List<String>, Double> values = new HashMap<>();
        waiting.forEach(
                (signal, size) -> values.put(List.of(signal.text()), (double) size.getAsInt()));
        return values;
    }

    /** What can become of a record. */
    enum Result implements LowerCaseEnum {
        SENT,
        REFUSED,
        FAILED,
        DROPPED
    }

    void add(Signal signal, Result result, long count) {
        if (count > 0) {
            records.add((double) count, signal.text(), result.text());
        }
    }

    /** The signal is sent from now on. */
    void begin(Signal signal) {
        for (Result result : Result.values()) {
            records.begin(signal.text(), result.text());
        }
    }

    void watch(Signal signal, IntSupplier size) {
        waiting.put(signal, size);
    }
}
