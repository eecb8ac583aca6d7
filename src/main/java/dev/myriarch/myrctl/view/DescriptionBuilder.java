package dev.myriarch.myrctl.view;

import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.GitOpsIssueView;
import dev.myriarch.platform.gen.view.NextStepView;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
import dev.myriarch.platform.gen.view.SourceRefView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the output of {@code myrctl describe}: labelled fields, then sections. Leaves out what is
 * empty. Confined to one thread.
 */
public final class DescriptionBuilder {
    private final List<List<String>> fields = new ArrayList<>();
    private final StringBuilder sections = new StringBuilder();

    /** Every column of a table as a field, for kinds that have no details. */
    public static <T> String ofColumns(T item, List<Column<T>> columns) {
        DescriptionBuilder description = new DescriptionBuilder();
        for (Column<T> column : columns) {
            String title = column.title();
            description.field(
                    title.equals("ID")
                            ? title
                            : title.charAt(0) + title.substring(1).toLowerCase(Locale.ROOT),
                    column.cell().apply(item));
        }
        return description.toString();
    }

    /** Adds a field of the parts that are not empty, with commas between them. */
    void field(String label, String... parts) {
        String value =
                Arrays.stream(parts)
                        .filter(part -> !part.isBlank())
                        .collect(Collectors.joining(", "));
        if (!value.isEmpty()) {
            fields.add(List.of(label + ":", value.strip().replaceAll("\\s*\\R\\s*", " ")));
        }
    }

    /** The text in a pattern such as {@code "by %s"}; empty if the text is. */
    static String around(String pattern, String text) {
        return text.isEmpty() ? "" : pattern.replace("%s", text);
    }

    /** Adds where in Git an object is declared. */
    void source(SourceRefView source) {
        field(
                "Source",
                around("%s" + around(":%s", source.lineText()), source.path()),
                around("commit %s", ShortId.ofHash(source.commit())));
    }

    /** Adds the entries of the maps, sorted by key. */
    void entries(String title, List<Map<String, String>> maps) {
        Map<String, String> entries = new TreeMap<>();
        maps.forEach(entries::putAll);
        lines(
                title,
                entries.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // List.of only reads the array.
    final <T> void table(String title, List<T> items, Column<T>... columns) {
        table(title, items, List.of(columns));
    }

    <T> void table(String title, List<T> items, List<Column<T>> columns) {
        if (!items.isEmpty()) {
            lines(title, TextTable.of(columns, items).lines().toList());
        }
    }

    /** Adds the issues; those from before the subject's change are only counted. */
    void issues(List<GitOpsIssueView> all) {
        ChangeIssues issues = ChangeIssues.of(all);
        issues.oldSummary()
                .ifPresent(
                        old -> field("Not shown", old + "; \"myrctl get\" with -o yaml lists all"));
        table(
                "Issues",
                issues.shown(),
                Column.of("SEVERITY", row -> row.severity()),
                Column.of("FILE", DescriptionBuilder::place),
                Column.of("MESSAGE", row -> row.message()));
    }

    private static String place(GitOpsIssueView issue) {
        return issue.file() + (issue.line() > 0 ? ":" + issue.line() : "");
    }

    void rollouts(String title, List<RolloutSummaryView> rollouts) {
        table(
                title,
                rollouts,
                Column.of("ID", row -> row.id(), ShortId::of),
                Column.of("FLEET", row -> row.fleetName()),
                Column.of("KIND", row -> row.kind()),
                Column.of("STATUS", row -> row.status(), Terms::rollout),
                Column.of("DONE", row -> RolloutDescription.progress(row.counts())),
                Column.of("WAITING", row -> row.waiting().text()));
    }

    void next(NextStepView step) {
        List<String> lines = NextStepText.of(step);
        if (!lines.isEmpty()) {
            sections.append('\n').append(String.join("\n", lines)).append('\n');
        }
    }

    void lines(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            sections.append('\n').append(title).append(":\n");
            lines.forEach(line ->
                    sections.append(("  " + OutputText.plain(line)).stripTrailing()).append('\n'));
        }
    }

    @Override
    public String toString() {
        return TextTable.of(fields) + sections;
    }
}
