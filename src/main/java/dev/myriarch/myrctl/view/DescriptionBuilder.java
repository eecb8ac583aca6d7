package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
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
    private final Value subject;
    private final List<List<String>> fields = new ArrayList<>();
    private final StringBuilder sections = new StringBuilder();

    public DescriptionBuilder(Value subject) {
        this.subject = subject;
    }

    /** Every column of a table as a field, for kinds that have no details. */
    public static String ofColumns(Value item, List<Column> columns) {
        DescriptionBuilder description = new DescriptionBuilder(item);
        for (Column column : columns) {
            String title = column.title();
            description.field(
                    title.equals("ID")
                            ? title
                            : title.charAt(0) + title.substring(1).toLowerCase(Locale.ROOT),
                    column.cell().apply(item));
        }
        return description.toString();
    }

    /** The subject's field at {@code path}. */
    String text(String path) {
        return ResponseFields.text(subject, path);
    }

    List<Value> list(String path) {
        return ResponseFields.list(subject, path);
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

    /** The subject's field in a pattern such as {@code "by %s"}; empty if the field is. */
    String phrase(String pattern, String path) {
        return around(pattern, text(path));
    }

    static String around(String pattern, String text) {
        return text.isEmpty() ? "" : pattern.replace("%s", text);
    }

    /** Adds where in Git the object at {@code path} is declared. */
    void source(String path) {
        field(
                "Source",
                phrase("%s" + phrase(":%s", path + ".line"), path + ".path"),
                around("commit %s", ShortId.ofHash(text(path + ".commit"))));
    }

    /** Adds the entries of the subject's maps, sorted by key. */
    void entries(String title, String... paths) {
        Map<String, Value> entries = new TreeMap<>();
        for (String path : paths) {
            ResponseFields.at(subject, path).ifPresent(map -> entries.putAll(map.entriesOrEmpty()));
        }
        lines(
                title,
                entries.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + OutputText.shown(entry.getValue()))
                        .toList());
    }

    void table(String title, List<Value> items, Column... columns) {
        if (!items.isEmpty()) {
            lines(title, TextTable.of(List.of(columns), items).lines().toList());
        }
    }

    /** Adds the issues at {@code path}; those from before the subject's change are only counted. */
    void issues(String path) {
        ChangeIssues issues = ChangeIssues.of(list(path));
        issues.oldSummary()
                .ifPresent(
                        old -> field("Not shown", old + "; \"myrctl get\" with -o yaml lists all"));
        table(
                "Issues",
                issues.shown(),
                Column.of("SEVERITY", "severity"),
                new Column("FILE", DescriptionBuilder::place),
                Column.of("MESSAGE", "message"));
    }

    private static String place(Value issue) {
        long line = ResponseFields.number(issue, "line");
        return ResponseFields.text(issue, "file") + (line > 0 ? ":" + line : "");
    }

    void rollouts(String title, String path) {
        table(
                title,
                list(path),
                Column.of("ID", "id", ShortId::of),
                Column.of("FLEET", "fleetName"),
                Column.of("KIND", "kind"),
                Column.of("STATUS", "status", Terms::rollout),
                new Column("DONE", RolloutDescription::progress),
                Column.of("WAITING", "waiting.text"));
    }

    /** Adds a {@code NextStep}. */
    void next(Value step) {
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
