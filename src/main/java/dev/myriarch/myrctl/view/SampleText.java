package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.lib.otlp.OtlpRequests;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.lib.otlp.SampleSummary;
import dev.myriarch.lib.otlp.SampleSummary.Breakdown;
import dev.myriarch.lib.otlp.SampleSummary.Row;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.SampledRecordView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sampled records and their summary for a terminal. Every text in them is untrusted. */
public final class SampleText {
    private static final int MAX_PART_LENGTH = 200;
    private static final int MAX_NAME_LENGTH = 60;

    private SampleText() {}

    /** One line for a log record or a span, and one for a metric with all its data points. */
    public static String record(OtlpSignal signal, SampledRecordView item) {
        Value request = OtlpRequests.of(signal, List.of(item.raw())).getFirst();
        List<Value> records = OtlpRecords.of(request, _ -> false);
        Value first = records.isEmpty() ? Value.emptyMapping() : records.getFirst();
        List<Value> parts =
                switch (signal) {
                    case LOGS -> List.of(first.at("time"), severity(first), first.at("body"));
                    case TRACES ->
                            List.of(first.at("startTime"), first.at("kind"), first.at("name"));
                    case METRICS ->
                            List.of(
                                    first.at("time"),
                                    item.record().at("name"),
                                    records.size() == 1
                                                    && !(first.at("value") instanceof Value.Null)
                                            ? first.at("value")
                                            : Value.of(Plural.of(records.size(), "data point")));
                };
        Value attributes = records.size() == 1 ? first.at("attributes") : Value.ofNull();
        return "%8s  %s"
                .formatted(
                        ByteRates.size((double) item.bytes()),
                        Stream.of(
                                        List.of(first.at("resource").at("service.name")),
                                        parts,
                                        List.of(attributes))
                                .flatMap(List::stream)
                                .filter(each -> !(each instanceof Value.Null))
                                .map(each ->
                                        Ellipsis.inMiddle(OutputText.shown(each), MAX_PART_LENGTH))
                                .collect(Collectors.joining("  ")));
    }

    /** Left out if the body begins with it, as a line of a log file often does. */
    private static Value severity(Value record) {
        return record.at("severityText") instanceof Value.Text(String severity)
                        && record.at("body") instanceof Value.Text(String body)
                        && body.startsWith(severity + " ")
                ? Value.ofNull()
                : record.at("severityText");
    }

    public static String summary(SampleSummary summary) {
        List<List<String>> rows = new ArrayList<>();
        for (Breakdown breakdown : summary.breakdowns()) {
            rows.add(List.of("", "", "", ""));
            rows.add(List.of(breakdown.by().name(), "BYTES", "SHARE", "RECORDS"));
            for (Row row : breakdown.rows()) {
                rows.add(
                        List.of(
                                row.name().isEmpty()
                                        ? "(none)"
                                        : Ellipsis.inMiddle(row.name(), MAX_NAME_LENGTH),
                                ByteRates.size((double) row.bytes()),
                                Shares.percent(row.bytes(), summary.bytes()),
                                Integer.toString(row.records())));
            }
            if (breakdown.omittedRows() > 0) {
                rows.add(
                        List.of(
                                "(%d more)".formatted(breakdown.omittedRows()),
                                ByteRates.size((double) breakdown.omittedBytes()),
                                Shares.percent(breakdown.omittedBytes(), summary.bytes()),
                                ""));
            }
        }
        return "%s, %s uncompressed\n%s"
                .formatted(
                        Plural.of(summary.records(), "record"),
                        ByteRates.size((double) summary.bytes()),
                        TextTable.of(rows));
    }
}
