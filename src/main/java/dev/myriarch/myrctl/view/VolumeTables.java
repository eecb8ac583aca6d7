package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.platform.gen.view.VolumeListView;
import dev.myriarch.platform.gen.view.VolumeRankingView;
import dev.myriarch.platform.gen.view.VolumeRowView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The rankings of {@code myrctl top volume}. */
public final class VolumeTables {
    static final String NOT_MEASURED = "not measured";

    private VolumeTables() {}

    /**
     * @param range of the means, such as {@code 24h}
     */
    public static String of(VolumeRankingView ranking, String range) {
        DescriptionBuilder out = new DescriptionBuilder();
        VolumeRowView total = ranking.total();
        out.field(
                "Exported",
                !total.meanBytesPerDayIsPresent()
                        ? NOT_MEASURED
                        : "%s a day, uncompressed, on %s agents"
                                .formatted(
                                        mean(total),
                                        coverage(total.agents(), total.unmeasuredAgents())));
        Column<VolumeRowView> fleet = Column.of("FLEET", row -> FlowTables.fleetName(row.fleet()));
        Column<VolumeRowView> agents =
                Column.of("AGENTS", row -> coverage(row.agents(), row.unmeasuredAgents()));
        table(out, ranking.fleets(), "Fleets", range, List.of(fleet, agents));
        Column<VolumeRowView> exporter = Column.of("EXPORTER", VolumeRowView::name);
        Column<VolumeRowView> receiver = Column.of("RECEIVER", VolumeRowView::name);
        Column<VolumeRowView> host = Column.of("HOST", VolumeRowView::name);
        table(out, ranking.destinations(), "Destinations", range, List.of(exporter, fleet, agents));
        table(out, ranking.sources(), "Sources", range, List.of(receiver, fleet, agents));
        table(out, ranking.hosts(), "Hosts", range, List.of(host, fleet));
        return out.toString();
    }

    /** What to do if no exporter is measured. */
    public static Optional<String> hint(VolumeRankingView ranking) {
        if (ranking.total().agents() > 0) {
            return Optional.empty();
        }
        boolean hasSources = ranking.sources().items().stream().anyMatch(row -> row.agents() > 0);
        return Optional.of(
                "no exporter reports bytes; that needs "
                        + (hasSources ? "" : "spec.selfTelemetry.bytes in the fleet, ")
                        + "collector 0.159 or newer and a sending_queue");
    }

    private static void table(
            DescriptionBuilder out,
            VolumeListView list,
            String title,
            String range,
            List<Column<VolumeRowView>> first) {
        List<VolumeRowView> rows = list.items();
        List<Column<VolumeRowView>> columns = new ArrayList<>(first);
        columns.add(Column.of("NOW/DAY", VolumeTables::current));
        columns.add(Column.of("MEAN/DAY (" + range + ")", VolumeTables::mean));
        columns.add(Column.of("GROWTH", VolumeTables::growth));
        out.table(
                list.total() > rows.size()
                        ? "%s (top %d of %d)".formatted(title, rows.size(), list.total())
                        : title,
                rows,
                columns);
    }

    /** Such as {@code 3 of 4}. */
    static String coverage(long measured, long unmeasured) {
        return measured + " of " + (measured + unmeasured);
    }

    private static String current(VolumeRowView row) {
        return row.currentBytesPerDayIsPresent()
                ? ByteRates.size(row.currentBytesPerDay())
                : NOT_MEASURED;
    }

    private static String mean(VolumeRowView row) {
        return row.meanBytesPerDayIsPresent()
                ? ByteRates.size(row.meanBytesPerDay())
                : NOT_MEASURED;
    }

    private static String growth(VolumeRowView row) {
        if (!row.previousBytesPerDayIsPresent()) {
            return "-";
        }
        double before = row.previousBytesPerDay();
        double growth = row.meanBytesPerDay() - before;
        return "%s%s (%s)"
                .formatted(
                        growth > 0 ? "+" : "",
                        ByteRates.size(growth),
                        before == 0
                                ? "new"
                                : String.format(Locale.ROOT, "%+.0f %%", 100 * growth / before));
    }
}
