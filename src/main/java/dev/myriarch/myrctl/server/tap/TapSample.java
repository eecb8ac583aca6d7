package dev.myriarch.myrctl.server.tap;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.SampledRecordView;
import dev.myriarch.platform.gen.view.TemporaryChangeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The records of a tap as the pipeline had them: nothing is redacted or cut.
 *
 * @param change the tap's last known state
 * @param items each with its {@code resource}, {@code scope} and {@code record} in OTLP JSON
 * @param sampled how long the host was sampling
 */
public record TapSample(TemporaryChangeView change, List<Value> items, Duration sampled) {
    public TapSample {
        items = List.copyOf(items);
    }

    /** That passed the tap on its host, sampled or not. Polls measure no time below a second. */
    public double recordsPerSecond() {
        return records()
                * (double) Math.max(1, change.oneIn())
                / Math.max(1, sampled.toMillis() / 1000.0);
    }

    /** Whether something other than a limit or the user ended it. */
    public boolean isFailed() {
        return !Set.of("", "time", "limit", "stopped").contains(change.outcome());
    }

    /** What the sample lacks, or may lack. Empty only if the collector's count confirms that. */
    public List<String> missing() {
        List<String> notes = new ArrayList<>();
        long lost = change.missingRecords();
        boolean isFinal = change.missingCount().equals("final");
        if (lost > 0) {
            notes.add(
                    "the sample lacks %s%s that the collector could not deliver, so its shares and rates can be wrong; a record was over 1.25 MiB, or the server or a proxy did not accept a request"
                            .formatted(isFinal ? "" : "at least ", Plural.of(lost, "record")));
        } else if (!isFinal && !isFailed()) {
            notes.add(
                    change.missingCount().equals("pending")
                            ? "records may be missing: the tap ended before the collector's final count"
                            : "records may be missing: the collector's count is unavailable; it needs spec.selfTelemetry in the fleet, and a collector that keeps running and reaches the server");
        }
        long stored = change.records();
        if (stored > records()) {
            notes.add(
                    "the sample lacks %s that the server no longer had when myrctl read it"
                            .formatted(Plural.of(stored - records(), "record")));
        }
        if (isFailed() || (change.outcome().equals("limit") && stored < change.maxRecords())) {
            notes.add(
                    "the sample lacks all records after the tap's early end: " + change.message());
        }
        return notes;
    }

    private long records() {
        return items.stream().mapToLong(each -> new SampledRecordView(each).items()).sum();
    }

    /** Without the records, which must not reach a log. */
    @Override
    public String toString() {
        return "a sample of " + Plural.of(records(), "record");
    }
}
