package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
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
    public static String ofAll(Value overview) {
        List<Value> fleets = ResponseFields.list(overview, "fleets");
        List<Column> columns = new ArrayList<>(List.of(Column.of("FLEET", "fleet")));
        List<List<String>> legend = new ArrayList<>();
        for (Value revision : ResponseFields.list(overview, "revisions")) {
            String label = ResponseFields.text(revision, "label");
            columns.add(
                    new Column(
                            label,
                            fleet ->
                                    entry(fleet, revision)
                                            .map(entry -> cell(entry, label))
                                            .orElse("-")));
            fleets.stream()
                    .flatMap(fleet -> entry(fleet, revision).stream())
                    .flatMap(entry -> commits(entry).stream())
                    .distinct()
                    .forEach(line -> legend.add(List.of(label, line)));
        }
        columns.add(Column.of("STATUS", "revisionStatus.text"));
        StringBuilder out = new StringBuilder(TextTable.of(columns, fleets));
        if (!legend.isEmpty()) {
            legend.addFirst(List.of("REVISION", "COMMIT"));
            out.append('\n').append(TextTable.of(legend));
        }
        for (Value fleet : fleets) {
            for (String line :
                    MaskingText.missing(fleet.at("revisionStatus").at("missingMasking"))) {
                out.append("! %s: %s\n".formatted(ResponseFields.text(fleet, "fleet"), line));
            }
        }
        return out.toString();
    }

    /** One sync can bring the commits of several teams, and the heading names only one. */
    private static String cell(Value entry, String heading) {
        String own = ResponseFields.text(entry, "title.label");
        return own.isEmpty() || own.equals(heading) ? state(entry) : state(entry) + " " + own;
    }

    private static Optional<Value> entry(Value fleet, Value revision) {
        return ResponseFields.list(fleet, "items").stream()
                .filter(each -> each.at("title").at("revision").equals(revision.at("revision")))
                .findFirst();
    }

    /** The latest {@code limit} entries, and every older one that is not replaced. */
    public static String ofFleet(Value history, int limit) {
        DescriptionBuilder out = new DescriptionBuilder(history);
        out.field("Fleet", out.text("fleet"));
        Value status = history.at("revisionStatus");
        addStatus(out, status);
        List<Value> entries = out.list("items");
        List<Value> shown =
                IntStream.range(0, entries.size())
                        .filter(index ->
                                index < limit || !state(entries.get(index)).equals("replaced"))
                        .mapToObj(entries::get)
                        .toList();
        Set<List<String>> printed = new HashSet<>(explanation(status.at("reason")));
        List<String> lines = new ArrayList<>();
        for (Value entry : shown) {
            lines.addAll(heading(entry));
            if (!state(entry).equals("replaced") && !state(entry).equals("running")) {
                explanation(entry.at("reason")).stream()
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
    private static List<String> heading(Value entry) {
        String label = ResponseFields.text(entry, "title.label");
        String state = Terms.words(ResponseFields.text(entry, "commitState"));
        String heading =
                "%s, %s, synced %s"
                        .formatted(
                                label,
                                state.isEmpty() ? state(entry) : state,
                                Durations.ago(ResponseFields.text(entry, "syncedAt")));
        List<String> commits = commits(entry);
        return commits.size() == 1 && commits.getFirst().startsWith(label)
                ? List.of(heading + ":" + commits.getFirst().substring(label.length()))
                : Stream.concat(Stream.of(heading), commits.stream().map("  "::concat)).toList();
    }

    /** The parts of a reason, each of which the output has only once. */
    private static List<List<String>> explanation(Value reason) {
        Value next = reason.at("next");
        Stream<List<String>> advice =
                ResponseFields.text(next, "kind").equals("question")
                        ? ResponseFields.list(next, "answers").stream().map(NextStepText::answer)
                        : Stream.of(NextStepText.unlessWaiting(next));
        return Stream.concat(
                        Stream.concat(
                                        Stream.of("Reason: " + ResponseFields.text(reason, "text")),
                                        details(reason).stream())
                                .map(List::of),
                        advice)
                .toList();
    }

    /** Adds a {@code RevisionStatus}; nothing if the server sent none. */
    static void addStatus(DescriptionBuilder out, Value status) {
        ResponseFields.list(status, "warnings")
                .forEach(each -> out.field("Warning", WarningText.text(each)));
        out.field(
                "Running",
                ResponseFields.text(status, "running.subject"),
                DescriptionBuilder.around("by %s", ResponseFields.text(status, "running.author")));
        out.field("Git", ResponseFields.text(status, "text"));
        out.lines("Compared with Git", MaskingText.missing(status.at("missingMasking")));
        out.lines("Details", details(status.at("reason")));
        out.next(status.at("reason").at("next"));
    }

    /** A revision that runs with a known problem has the code of its reason behind it. */
    private static String state(Value entry) {
        String state = Terms.words(ResponseFields.text(entry, "state"));
        return (state.equals("running") && !entry.at("well").equals(Value.of(true)))
                ? "running (%s)".formatted(Terms.words(ResponseFields.text(entry, "reason.code")))
                : state;
    }

    /** Without the revisions of a directory, which have only a hash. */
    private static List<String> commits(Value entry) {
        List<Value> commits = ResponseFields.list(entry, "commits");
        List<String> lines =
                new ArrayList<>(
                        CommitLines.of(
                                commits.stream()
                                        .filter(each ->
                                                !ResponseFields.text(each, "author").isEmpty()
                                                        || !ResponseFields.text(each, "subject")
                                                                .isEmpty())
                                        .toList()));
        long others = ResponseFields.number(entry, "commitCount") - commits.size();
        if (others > 0 && !lines.isEmpty()) {
            lines.add("and " + Plural.of(others, "earlier commit"));
        }
        return lines;
    }

    private static List<String> details(Value reason) {
        List<String> lines = new ArrayList<>(reason.at("details").textsOrEmpty());
        lines.add(
                DescriptionBuilder.around(
                        "hosts: %s", String.join(", ", reason.at("hosts").textsOrEmpty())));
        lines.add(
                DescriptionBuilder.around(
                        "time left: %s", Durations.until(ResponseFields.text(reason, "until"))));
        lines.removeIf(String::isEmpty);
        return lines;
    }
}
