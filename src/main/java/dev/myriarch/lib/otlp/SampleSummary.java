package dev.myriarch.lib.otlp;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where the bytes of a sample are. Sizes are those of {@link OtlpSize}. Records share the bytes of
 * their resource, scope and metric equally, so the rows of a breakdown add up to the total. Only
 * those of {@link Dimension#FIELD} do not: they leave out timestamps, IDs and values.
 *
 * @param records log records, spans and data points
 * @param breakdowns only those for which some record has a value
 */
public record SampleSummary(int records, long bytes, List<Breakdown> breakdowns) {
    public SampleSummary {
        breakdowns = List.copyOf(breakdowns);
    }

    /** What records are grouped by. */
    public enum Dimension implements LowerCaseEnum {
        SEVERITY,
        FILE,
        SERVICE,
        METRIC,
        SPAN,
        /** Such as {@code body}, {@code attributes.url.full} and {@code resource.host.name}. */
        FIELD
    }

    /**
     * @param rows the largest first
     * @param omittedRows the number of smaller ones, which have {@code omittedBytes} together
     */
    public record Breakdown(Dimension by, List<Row> rows, int omittedRows, long omittedBytes) {
        public Breakdown {
            rows = List.copyOf(rows);
        }
    }

    /**
     * @param name untrusted text; empty for the records that have no value
     */
    public record Row(String name, int records, long bytes) {}

    /**
     * @param requests in OTLP JSON, of any signals
     */
    public static SampleSummary of(List<Value> requests) {
        return of(requests.stream());
    }

    /** Keeps no request after it is counted. */
    public static SampleSummary of(Stream<Value> requests) {
        SampleTally tally = new SampleTally();
        requests.forEach(tally::add);
        return tally.summary();
    }

    /** With the fields of the API's {@code SampleSummary}. */
    public Value toValue() {
        return object(
                Map.of(
                        "records", Value.of(records),
                        "bytes", Value.of(bytes),
                        "breakdowns",
                                new Value.Sequence(
                                        breakdowns.stream().map(SampleSummary::toValue).toList())));
    }

    private static Value toValue(Breakdown breakdown) {
        return object(
                Map.of(
                        "by", Value.of(breakdown.by().text()),
                        "rows",
                                new Value.Sequence(
                                        breakdown.rows().stream()
                                                .map(SampleSummary::toValue)
                                                .toList()),
                        "omittedRows", Value.of(breakdown.omittedRows()),
                        "omittedBytes", Value.of(breakdown.omittedBytes())));
    }

    private static Value toValue(Row row) {
        return object(
                Map.of(
                        "name",
                        Value.of(row.name()),
                        "records",
                        Value.of(row.records()),
                        "bytes",
                        Value.of(row.bytes())));
    }

    private static Value object(Map<String, Value> fields) {
        return new Value.Mapping(new TreeMap<>(fields));
    }
}
