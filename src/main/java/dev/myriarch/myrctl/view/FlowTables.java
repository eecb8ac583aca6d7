package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.platform.gen.view.AgentFlowView;
import dev.myriarch.platform.gen.view.DestinationOutageView;
import dev.myriarch.platform.gen.view.FleetFlowView;
import dev.myriarch.platform.gen.view.FlowAgentView;
import dev.myriarch.platform.gen.view.FlowBytesView;
import dev.myriarch.platform.gen.view.FlowComponentSignalView;
import dev.myriarch.platform.gen.view.FlowComponentView;
import dev.myriarch.platform.gen.view.FlowFleetView;
import dev.myriarch.platform.gen.view.FlowSignalTotalsView;
import dev.myriarch.platform.gen.view.FlowTotalsView;
import dev.myriarch.platform.gen.view.LogContentsView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The tables of {@code myrctl top}. Rates are items per second, and uncompressed bytes per day. */
public final class FlowTables {
    /** Agents that drop data first, then the busiest. */
    public static final Comparator<FlowAgentView> BY_CONCERN =
            Comparator.<FlowAgentView, Boolean>comparing(agent -> !agent.dropping().isPresent())
                    .thenComparingDouble(
                            agent -> -total(agent.totals(), FlowSignalTotalsView::received));

    private static final List<String> PIPELINE_ORDER =
            List.of("receiver", "processor", "connector", "exporter", "extension");

    private static final double MEBIBYTE = 1 << 20;

    private record Queue(double size, double capacity) {}

    /** One signal of a component. */
    private record Row(FlowComponentView component, FlowComponentSignalView signal) {
        Queue queue() {
            return new Queue(signal.queueSize(), signal.queueCapacity());
        }
    }

    private FlowTables() {}

    public static String fleets(List<FlowFleetView> fleets) {
        List<Column<FlowFleetView>> columns =
                withTotals(
                        FlowFleetView::totals,
                        List.of(
                                Column.of("FLEET", row -> fleetName(row.fleet())),
                                Column.of("REPORTING", row -> row.agentsReportingText()),
                                Column.of("DROPPING", row -> row.agentsDroppingText())));
        addOptionalTotals(columns, fleets, FlowFleetView::totals);
        if (fleets.stream().anyMatch(each -> each.agentsQueued() > 0)) {
            columns.add(Column.of("QUEUED-AGENTS", row -> row.agentsQueuedText()));
        }
        return TextTable.of(columns, fleets);
    }

    public static String agents(List<FlowAgentView> agents) {
        List<Column<FlowAgentView>> columns =
                withTotals(
                        FlowAgentView::totals,
                        List.of(
                                Column.of("HOST", row -> row.hostName()),
                                Column.of("ID", row -> row.agentId(), ShortId::of)));
        columns.add(Column.of("DROPPING", row -> row.dropping().message()));
        addOptionalTotals(columns, agents, FlowAgentView::totals);
        return TextTable.of(columns, agents);
    }

    static String fleetName(String name) {
        return name.isEmpty() ? "(no fleet)" : name;
    }

    /** A table in which nothing is measured has no such column. */
    private static <T> void addOptionalTotals(
            List<Column<T>> columns, List<T> rows, Function<T, FlowTotalsView> totals) {
        if (rows.stream().map(totals).anyMatch(each -> each.sentBytes().isPresent())) {
            columns.add(Column.of("BYTES/DAY", row -> bytes(totals.apply(row).sentBytes())));
        }
        addQueueUse(columns, rows, totals.andThen(FlowTables::queue));
    }

    /** The size of a queue that counts bytes is hard to read. */
    private static <T> void addQueueUse(
            List<Column<T>> columns, List<T> rows, Function<T, Queue> queue) {
        if (rows.stream().map(queue).anyMatch(each -> each.capacity() >= MEBIBYTE)) {
            columns.add(Column.of("QUEUE-USED", queue.andThen(FlowTables::queueUse)));
        }
    }

    private static String queueUse(Queue queue) {
        return queue.capacity() == 0 ? "-" : rate(100 * queue.size() / queue.capacity()) + "%";
    }

    /** A line for each destination that is down. */
    public static String outages(List<DestinationOutageView> outages) {
        DescriptionBuilder out = new DescriptionBuilder();
        outages.forEach(each -> out.field("Outage", each.message()));
        return out.toString();
    }

    /** Names the agents that a sum covers if it misses some. */
    private static String bytes(FlowBytesView bytes) {
        if (!bytes.isPresent()) {
            return VolumeTables.NOT_MEASURED;
        }
        String size = ByteRates.perDay(bytes.perSecond());
        String coverage = VolumeTables.coverage(bytes.agents(), bytes.unmeasuredAgents());
        return bytes.unmeasuredAgents() == 0 ? size : "%s (%s agents)".formatted(size, coverage);
    }

    public static String fleet(FleetFlowView flow) {
        DescriptionBuilder out = new DescriptionBuilder();
        out.field(
                "Agents",
                around("%s reporting", flow.agentsReportingText()),
                around("%s dropping data", flow.agentsDroppingText()),
                flow.agentsQueued() > 0
                        ? around("%s of them queued without loss", flow.agentsQueuedText())
                        : "");
        return withComponents(out, flow.totals(), flow.components(), flow.contents());
    }

    public static String agent(AgentFlowView flow) {
        DescriptionBuilder out = new DescriptionBuilder();
        out.field(
                "Last report",
                Durations.ago(flow.reportedAt()),
                flow.reportingText().equals("false") ? "no longer reporting" : "");
        out.field(
                flow.dropping().queued() ? "Queued" : "Dropping data",
                flow.dropping().message(),
                around("for %s", Durations.since(flow.dropping().since())));
        return withComponents(out, flow.totals(), flow.components(), flow.contents());
    }

    /** Lists the components in the order in which data passes them. */
    private static String withComponents(
            DescriptionBuilder out,
            FlowTotalsView totals,
            List<FlowComponentView> all,
            LogContentsView contents) {
        out.field("CPU", cpu(totals));
        out.field("Memory", memory(totals));
        List<FlowComponentView> components =
                all.stream()
                        .sorted(
                                Comparator.comparingInt(
                                        each -> PIPELINE_ORDER.indexOf(each.kind())))
                        .toList();
        List<Row> rows =
                components.stream()
                        .flatMap(each ->
                                each.signals().stream().map(signal -> new Row(each, signal)))
                        .toList();
        List<Column<Row>> columns =
                new ArrayList<>(
                        List.of(
                                Column.of("KIND", row -> row.component().kind()),
                                Column.of("NAME", row -> row.component().id()),
                                Column.of("SIGNAL", row -> row.signal().signal()),
                                rateUnless("exporter", "IN/S", FlowComponentSignalView::accepted),
                                rateUnless("receiver", "OUT/S", FlowComponentSignalView::sent),
                                rateUnless(
                                        "processor", "REFUSED/S", FlowComponentSignalView::refused),
                                rateUnless(
                                        "processor", "FAILED/S", FlowComponentSignalView::failed),
                                Column.of("QUEUE", row -> queueSize(row.queue()))));
        addQueueUse(columns, rows, Row::queue);
        out.table("Components", rows, columns);
        if (components.stream().anyMatch(each -> each.bytes().isPresent())) {
            out.table(
                    "Volume (uncompressed)",
                    components.stream()
                            .filter(each -> each.kind().matches("receiver|exporter"))
                            .toList(),
                    Column.of("KIND", row -> row.kind()),
                    Column.of("NAME", row -> row.id()),
                    Column.of("BYTES/DAY", each -> bytes(each.bytes())));
        }
        out.table(
                "Log contents (estimated from about %s sampled records of the last 15 minutes)"
                        .formatted(contents.sampledRecordsText()),
                contents.shares(),
                Column.of("RECORDS", row -> row.text()),
                Column.of("SHARE", each -> rate(100 * each.share()) + "%"),
                Column.of("ITEMS/S", each -> rate(each.perSecond())));
        out.table(
                "Last errors",
                components.stream().filter(each -> each.lastError().isPresent()).toList(),
                Column.of("COMPONENT", row -> row.id()),
                Column.of("AGE", row -> row.lastError().time(), Durations::since),
                Column.of("MESSAGE", row -> row.lastError().message()));
        return out.toString();
    }

    /** Components of that kind have no such figure. */
    private static Column<Row> rateUnless(
            String kind, String title, ToDoubleFunction<FlowComponentSignalView> figure) {
        return Column.of(
                title,
                row ->
                        row.component().kind().equals(kind)
                                ? "-"
                                : rate(figure.applyAsDouble(row.signal())));
    }

    private static <T> List<Column<T>> withTotals(
            Function<T, FlowTotalsView> totals, List<Column<T>> first) {
        List<Column<T>> columns = new ArrayList<>(first);
        Stream.<Column<FlowTotalsView>>of(
                        totalRate("RECEIVED/S", FlowSignalTotalsView::received),
                        totalRate("SENT/S", FlowSignalTotalsView::sent),
                        totalRate("REFUSED/S", FlowSignalTotalsView::refused),
                        totalRate("FAILED/S", FlowSignalTotalsView::failed),
                        Column.of("QUEUE", row -> queueSize(queue(row))),
                        Column.of("CPU", FlowTables::cpu),
                        Column.of("MEMORY", FlowTables::memory))
                .forEach(each -> columns.add(each.on(totals)));
        return columns;
    }

    private static Column<FlowTotalsView> totalRate(
            String title, ToDoubleFunction<FlowSignalTotalsView> figure) {
        return Column.of(title, totals -> rate(total(totals, figure)));
    }

    private static double total(
            FlowTotalsView totals, ToDoubleFunction<FlowSignalTotalsView> figure) {
        return totals.signals().stream().mapToDouble(figure).sum();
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

    private static Queue queue(FlowTotalsView totals) {
        return new Queue(totals.queueSize(), totals.queueCapacity());
    }

    private static String queueSize(Queue queue) {
        long capacity = Math.round(queue.capacity());
        return capacity == 0 ? "-" : Math.round(queue.size()) + "/" + capacity;
    }

    /** In millicores. */
    private static String cpu(FlowTotalsView totals) {
        return Math.round(totals.cpuCores() * 1_000) + "m";
    }

    private static String memory(FlowTotalsView totals) {
        return Math.round(totals.memoryBytes() / MEBIBYTE) + "Mi";
    }
}
