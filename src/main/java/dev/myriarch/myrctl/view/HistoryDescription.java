package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.FleetHistoryOverviewView;
import dev.myriarch.platform.gen.view.FleetHistoryRowView;
import dev.myriarch.platform.gen.view.FleetHistoryView;
import dev.myriarch.platform.gen.view.HistoryEntryView;
import dev.myriarch.platform.gen.view.HistoryReasonView;
import dev.myriarch.platform.gen.view.HoldView;
import dev.myriarch.platform.gen.view.NextStepView;
import dev.myriarch.platform.gen.view.RevisionStatusView;
import dev.myriarch.platform.gen.view.RevisionTitleView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code myrctl status}. It prints the server's states and reasons, and derives none. */
public final class HistoryDescription {
    private HistoryDescription() {}

    /** A row for each fleet and a column for each revision, then the commits of these revisions. */
    public static String ofAll(FleetHistoryOverviewView overview) {
        List<FleetHistoryRowView> fleets = overview.fleets();
        List<Column<FleetHistoryRowView>> columns =
                new ArrayList<>(List.of(Column.of("FLEET", row -> row.fleet())));
        List<List<String>> legend = new ArrayList<>();
        for (RevisionTitleView revision : overview.revisions()) {
            columns.add(
                    Column.of(
                            revision.label(),
                            fleet ->
                                    entry(fleet, revision)
                                            .map(entry -> cell(entry, revision.label()))
                                            .orElse("-")));
            fleets.stream()
                    .flatMap(fleet -> entry(fleet, revision).stream())
                    .flatMap(entry -> commits(entry).stream())
                    .distinct()
                    .forEach(line -> legend.add(List.of(revision.label(), line)));
        }
        columns.add(Column.of("STATUS", row -> row.revisionStatus().text()));
        StringBuilder out = new StringBuilder(TextTable.of(columns, fleets));
        if (!legend.isEmpty()) {
            legend.addFirst(List.of("REVISION", "COMMIT"));
            out.append('\n').append(TextTable.of(legend));
        }
        for (FleetHistoryRowView fleet : fleets) {
            for (HoldView hold : fleet.revisionStatus().holds()) {
                out.append(OutputText.plain("Held in %s: %s".formatted(fleet.fleet(), hold.text())))
                        .append('\n');
            }
            for (String line : MaskingText.missing(fleet.revisionStatus().missingMasking())) {
                out.append("! %s: %s\n".formatted(fleet.fleet(), line));
            }
        }
        return out.toString();
    }

    /** One sync can bring the commits of several teams, and the heading names only one. */
    private static String cell(HistoryEntryView entry, String heading) {
        String own = entry.title().label();
        return own.isEmpty() || own.equals(heading) ? state(entry) : state(entry) + " " + own;
    }

    private static Optional<HistoryEntryView> entry(
            FleetHistoryRowView fleet, RevisionTitleView revision) {
        return fleet.items().stream()
                .filter(each -> each.title().revision().equals(revision.revision()))
                .findFirst();
    }

    /** The latest {@code limit} entries, and every older one that is not replaced. */
    public static String ofFleet(FleetHistoryView history, int limit) {
        DescriptionBuilder out = new DescriptionBuilder();
        out.field("Fleet", history.fleet());
        RevisionStatusView status = history.revisionStatus();
        addStatus(out, status);
        List<HistoryEntryView> entries = history.items();
        List<HistoryEntryView> shown =
                IntStream.range(0, entries.size())
                        .filter(index ->
                                index < limit || !state(entries.get(index)).equals("replaced"))
                        .mapToObj(entries::get)
                        .toList();
        Set<List<String>> printed = new HashSet<>(explanation(status.reason()));
        List<String> lines = new ArrayList<>();
        for (HistoryEntryView entry : shown) {
            lines.addAll(heading(entry));
            if (!state(entry).equals("replaced") && !state(entry).equals("running")) {
                explanation(entry.reason()).stream()
                        .filter(printed::add)
                        .flatMap(List::stream)
                        .forEach(line -> lines.add("  " + line));
            }
        }
        out.lines("Commits", lines);
        int omitted = entries.size() - shown.size();
        out.field(
                "Not shown",
                omitted == 0 ? "" : Plural.of(omitted, "earlier revision") + "; -o json lists all");
        return out.toString();
    }

    /** One line, and one more for each commit if the entry has several. */
    private static List<String> heading(HistoryEntryView entry) {
        String label = entry.title().label();
        String state =
                "%s, synced %s"
                        .formatted(
                                Terms.words(entry.commitState()), Durations.ago(entry.syncedAt()));
        List<String> commits = commits(entry);
        boolean isOwnLabel =
                entry.commits().stream().anyMatch(each -> each.sha().startsWith(label));
        return commits.size() == 1 && isOwnLabel
                ? List.of(commits.getFirst() + ", " + state)
                : Stream.concat(Stream.of(label + ", " + state), commits.stream().map("  "::concat))
                        .toList();
    }

    /** The parts of a reason, each of which the output has only once. */
    private static List<List<String>> explanation(HistoryReasonView reason) {
        NextStepView next = reason.next();
        Stream<List<String>> advice =
                next.kind().equals("question")
                        ? next.answers().stream().map(NextStepText::answer)
                        : Stream.of(NextStepText.unlessWaiting(next));
        return Stream.concat(
                        Stream.concat(
                                        Stream.of("Reason: " + reason.text()),
                                        details(reason).stream())
                                .map(List::of),
                        advice)
                .toList();
    }

    /** Adds nothing if the server sent no status. */
    static void addStatus(DescriptionBuilder out, RevisionStatusView status) {
        status.warnings().forEach(each -> out.field("Warning", WarningText.text(each)));
        out.field(
                "Running", status.running().subject(), around("by %s", status.running().author()));
        out.field("Git", status.text());
        status.holds().forEach(each -> out.field("Held", each.text()));
        out.lines("Compared with Git", MaskingText.missing(status.missingMasking()));
        out.lines("Details", details(status.reason()));
        out.next(status.reason().next());
    }

    /** A revision that runs with a known problem has the code of its reason behind it. */
    private static String state(HistoryEntryView entry) {
        String state = Terms.words(entry.state());
        return (state.equals("running") && !entry.well())
                ? "running (%s)".formatted(Terms.words(entry.reason().code()))
                : state;
    }

    /** Without the revisions of a directory, which have only a hash. */
    private static List<String> commits(HistoryEntryView entry) {
        List<String> lines =
                new ArrayList<>(
                        CommitLines.ofTitles(
                                entry.commits().stream()
                                        .filter(each ->
                                                !each.author().isEmpty()
                                                        || !each.subject().isEmpty())
                                        .toList()));
        long others = entry.commitCount() - entry.commits().size();
        if (others > 0 && !lines.isEmpty()) {
            lines.add("and " + Plural.of(others, "earlier commit"));
        }
        return lines;
    }

    private static List<String> details(HistoryReasonView reason) {
        List<String> lines = new ArrayList<>(reason.details());
        lines.add(around("hosts: %s", String.join(", ", reason.hosts())));
        lines.add(around("time left: %s", Durations.until(reason.until())));
        lines.removeIf(String::isEmpty);
        return lines;
    }
}
