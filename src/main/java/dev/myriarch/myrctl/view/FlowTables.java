package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The tables of {@code myrctl top}. Rates are items per second, and uncompressed bytes per day. */
public final class FlowTables {
    /** Agents that drop data first, then the busiest. */
    public static final Comparator<Value> BY_CONCERN =
            Comparator.<Value, Boolean>comparing(
                            agent -> ResponseFields.at(agent, "dropping").isEmpty())
                    .thenComparingDouble(agent -> -total(agent, "received"));

    private static final List<String> PIPELINE_ORDER =
            List.of("receiver", "processor", "connector", "exporter", "extension");
    private static final String SENT_BYTES = "totals.sentBytes";
    private static final double MEBIBYTE = 1 << 20;

    private FlowTables() {}

    public static String fleets(List<Value> fleets) {
        List<Column> columns =
                withTotals(
                        List.of(
                                Column.of(
                                        "FLEET",
                                        "fleet",
                                        name -> name.isEmpty() ? "(no fleet)" : name),
                                Column.of("REPORTING", "agentsReporting"),
                                Column.of("DROPPING", "agentsDropping")));
        addBytes(columns, fleets);
        addQueueUse(columns, fleets, row -> row.at("totals"));
        if (fleets.stream().anyMatch(each -> ResponseFields.number(each, "agentsQueued") > 0)) {
            columns.add(Column.of("QUEUED-AGENTS", "agentsQueued"));
        }
        return TextTable.of(columns, fleets);
    }

    public static String agents(List<Value> agents) {
        List<Column> columns =
                withTotals(
                        List.of(
                                Column.of("HOST", "hostName"),
                                Column.of("ID", "agentId", ShortId::of)));
        columns.add(Column.of("DROPPING", "dropping.message"));
        addBytes(columns, agents);
        addQueueUse(columns, agents, row -> row.at("totals"));
        return TextTable.of(columns, agents);
    }

    /** A table in which nothing is measured has no such column. */
    private static void addBytes(List<Column> columns, List<Value> rows) {
        if (rows.stream().anyMatch(row -> ResponseFields.at(row, SENT_BYTES).isPresent())) {
            columns.add(new Column("BYTES/DAY", row -> bytes(row, SENT_BYTES)));
        }
    }

    /** The size of a queue that counts bytes is hard to read. */
    private static void addQueueUse(
            List<Column> columns, List<Value> rows, UnaryOperator<Value> figures) {
        if (rows.stream()
                .map(figures)
                .anyMatch(each -> ResponseFields.decimal(each, "queueCapacity") >= MEBIBYTE)) {
            columns.add(new Column("QUEUE-USED", row -> queueUse(figures.apply(row))));
        }
    }

    private static String queueUse(Value figures) {
        double capacity = ResponseFields.decimal(figures, "queueCapacity");
        return capacity == 0
                ? "-"
                : rate(100 * ResponseFields.decimal(figures, "queueSize") / capacity) + "%";
    }

    /** A line for each destination that is down. */
    public static String outages(Value flow) {
        DescriptionBuilder out = new DescriptionBuilder(flow);
        out.list("outages")
                .forEach(each -> out.field("Outage", ResponseFields.text(each, "message")));
        return out.toString();
    }

    /** Names the agents that a sum covers if it misses some. */
    private static String bytes(Value row, String path) {
        if (ResponseFields.at(row, path).isEmpty()) {
            return VolumeTables.NOT_MEASURED;
        }
        String size = ByteRates.perDay(ResponseFields.decimal(row, path + ".perSecond"));
        return ResponseFields.number(row, path + ".unmeasuredAgents") == 0
                ? size
                : "%s (%s agents)"
                        .formatted(
                                size,
                                VolumeTables.coverage(ResponseFields.at(row, path).orElseThrow()));
    }

    /** The components of an agent's or a fleet's flow, in the order in which data passes them. */
    public static String components(Value flow) {
        DescriptionBuilder out = new DescriptionBuilder(flow);
        out.field(
                "Agents",
                out.phrase("%s reporting", "agentsReporting"),
                out.phrase("%s dropping data", "agentsDropping"),
                ResponseFields.number(flow, "agentsQueued") > 0
                        ? out.phrase("%s of them queued without loss", "agentsQueued")
                        : "");
        out.field(
                "Last report",
                Durations.ago(out.text("reportedAt")),
                out.text("reporting").equals("false") ? "no longer reporting" : "");
        out.field(
                out.text("dropping.queued").equals("true") ? "Queued" : "Dropping data",
                out.text("dropping.message"),
                DescriptionBuilder.around("for %s", Durations.since(out.text("dropping.since"))));
        out.field("CPU", cpu(flow));
        out.field("Memory", memory(flow));
        List<Value> components =
                out.list("components").stream()
                        .sorted(
                                Comparator.comparingInt(each ->
                                        PIPELINE_ORDER.indexOf(ResponseFields.text(each, "kind"))))
                        .toList();
        List<Value> rows = components.stream().flatMap(FlowTables::rows).toList();
        List<Column> columns =
                new ArrayList<>(
                        List.of(
                                Column.of("KIND", "kind"),
                                Column.of("NAME", "id"),
                                Column.of("SIGNAL", "signal"),
                                rateUnless("exporter", "IN/S", "accepted"),
                                rateUnless("receiver", "OUT/S", "sent"),
                                rateUnless("processor", "REFUSED/S", "refused"),
                                rateUnless("processor", "FAILED/S", "failed"),
                                new Column("QUEUE", FlowTables::queue)));
        addQueueUse(columns, rows, UnaryOperator.identity());
        out.table("Components", rows, columns.toArray(Column[]::new));
        if (components.stream().anyMatch(each -> ResponseFields.at(each, "bytes").isPresent())) {
            out.table(
                    "Volume (uncompressed)",
                    components.stream()
                            .filter(each ->
                                    ResponseFields.text(each, "kind").matches("receiver|exporter"))
                            .toList(),
                    Column.of("KIND", "kind"),
                    Column.of("NAME", "id"),
                    new Column("BYTES/DAY", each -> bytes(each, "bytes")));
        }
        out.table(
                "Log contents (estimated from about %s sampled records of the last 15 minutes)"
                        .formatted(out.text("contents.sampledRecords")),
                flow.at("contents").at("shares").elementsOrEmpty(),
                Column.of("RECORDS", "text"),
                new Column(
                        "SHARE", each -> rate(100 * ResponseFields.decimal(each, "share")) + "%"),
                new Column("ITEMS/S", each -> rate(ResponseFields.decimal(each, "perSecond"))));
        out.table(
                "Last errors",
                components.stream()
                        .filter(each -> ResponseFields.at(each, "lastError").isPresent())
                        .toList(),
                Column.of("COMPONENT", "id"),
                Column.of("AGE", "lastError.time", Durations::since),
                Column.of("MESSAGE", "lastError.message"));
        return out.toString();
    }

    /** One row for each signal of a component. */
    private static Stream<Value> rows(Value component) {
        return ResponseFields.list(component, "signals").stream()
                .map(signal -> {
                    Map<String, Value> row = new LinkedHashMap<>(component.entriesOrEmpty());
                    row.putAll(signal.entriesOrEmpty());
                    return new Value.Mapping(row);
                });
    }

    /** Components of that kind have no such figure. */
    private static Column rateUnless(String kind, String title, String field) {
        return new Column(
                title,
                row ->
                        ResponseFields.text(row, "kind").equals(kind)
                                ? "-"
                                : rate(ResponseFields.decimal(row, field)));
    }

    private static List<Column> withTotals(List<Column> first) {
        List<Column> columns = new ArrayList<>(first);
        for (String field : List.of("received", "sent", "refused", "failed")) {
            columns.add(
                    new Column(
                            field.toUpperCase(Locale.ROOT) + "/S",
                            item -> rate(total(item, field))));
        }
        columns.add(new Column("QUEUE", item -> queue(item.at("totals"))));
        columns.add(new Column("CPU", FlowTables::cpu));
        columns.add(new Column("MEMORY", FlowTables::memory));
        return columns;
    }

    private static double total(Value item, String field) {
        return ResponseFields.list(item, "totals.signals").stream()
                .mapToDouble(signal -> ResponseFields.decimal(signal, field))
                .sum();
    }

    /** A rate above zero is never shown as zero, because it may be lost data. */
    static String rate(double perSecond) {
        if (perSecond <= 0) {
            return "0";
        }
        if (perSecond < 0.1) {
            return "<0.1";
        }
        if (perSecond < 9_999.5) {
            return String.format(Locale.ROOT, perSecond < 9.95 ? "%.1f" : "%.0f", perSecond);
        }
        return perSecond < 999_950
                ? String.format(Locale.ROOT, "%.1fk", perSecond / 1e3)
                : String.format(Locale.ROOT, "%.1fM", perSecond / 1e6);
    }

    private static String queue(Value figures) {
        long capacity = Math.round(ResponseFields.decimal(figures, "queueCapacity"));
        return capacity == 0
                ? "-"
                : Math.round(ResponseFields.decimal(figures, "queueSize")) + "/" + capacity;
    }

    /** In millicores. */
    private static String cpu(Value item) {
        return Math.round(ResponseFields.decimal(item, "totals.cpuCores") * 1_000) + "m";
    }

    private static String memory(Value item) {
        return Math.round(ResponseFields.decimal(item, "totals.memoryBytes") / MEBIBYTE) + "Mi";
    }
}
