package dev.myriarch.released;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds what a build changed in a recorded result. Additions are no difference: fields, columns
 * after the last one, and the elements of lists other than {@code items}.
 */
record ResultComparison(VaryingValues varying) {
    private static final String ITEMS = "items";

    /** Compares the results of the same inputs. */
    List<String> differences(List<ReplayResult> recorded, List<ReplayResult> current) {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < recorded.size(); i++) {
            differences.addAll(differences(recorded.get(i), current.get(i)));
        }
        return differences;
    }

    /** One line for each difference. Rows and elements that differ alike share a line. */
    List<String> differences(ReplayResult recorded, ReplayResult current) {
        List<String> differences =
                recorded.status() == current.status()
                        ? ofOutput(recorded.output(), current.output())
                        : List.of(changed("status", current.status(), recorded.status()));
        return differences.stream().distinct().map(line -> recorded.input() + ": " + line).toList();
    }

    private List<String> ofOutput(String was, String is) {
        if (isJson(was) && isJson(is)) {
            return ofValue("json", Json.read(was), Json.read(is));
        }
        Optional<OutputTable> wasTable = OutputTable.parse(was);
        Optional<OutputTable> isTable = OutputTable.parse(is);
        if (wasTable.isPresent() && isTable.isPresent()) {
            return ofTable(wasTable.get(), isTable.get());
        }
        List<String> wasLines = varying.mask(was).lines().toList();
        List<String> isLines = varying.mask(is).lines().toList();
        return firstDifference(
                "line", wasLines, isLines, Math.max(wasLines.size(), isLines.size()));
    }

    private static boolean isJson(String output) {
        return output.startsWith("{") || output.startsWith("[");
    }

    private List<String> ofValue(String path, Value was, Value is) {
        if (was instanceof Value.Mapping(var fields) && is instanceof Value.Mapping(var present)) {
            List<String> differences = new ArrayList<>();
            fields.forEach((name, value) -> {
                if (!present.containsKey(name)) {
                    differences.add(path + "." + name + " is gone");
                } else if (!varying.isVaryingField(name, value)
                        || value.getClass() != is.at(name).getClass()) {
                    differences.addAll(ofValue(path + "." + name, value, is.at(name)));
                }
            });
            return List.copyOf(differences);
        }
        if (was instanceof Value.Sequence(var before) && is instanceof Value.Sequence(var after)) {
            return ofList(path, before, after);
        }
        // A deadline that now counts from the start of the server differs in each replay.
        if (path.endsWith(".waiting.until")
                && !text(was).equals(text(is))
                && was instanceof Value.Text(String before)
                && is instanceof Value.Text(String after)
                && Instant.parse(after).isAfter(Instant.parse(before))) {
            return List.of(changed(path, "later", text(was)));
        }
        return text(was).equals(text(is)) ? List.of() : List.of(changed(path, text(is), text(was)));
    }

    private List<String> ofList(String path, List<Value> was, List<Value> is) {
        boolean isOrdered = path.equals("json") || path.endsWith("." + ITEMS);
        if (!isOrdered && was.stream().allMatch(Value.Text.class::isInstance)) {
            List<String> present = is.stream().map(this::text).toList();
            return was.stream()
                    .map(this::text)
                    .filter(text -> !present.contains(text))
                    .map(text -> path + " lacks " + text)
                    .toList();
        }
        if (is.size() < was.size() || (isOrdered && is.size() > was.size())) {
            return List.of(changed("the length of " + path, is.size(), was.size()));
        }
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < was.size(); i++) {
            Value element = was.get(i);
            // An element moves by at most the number of additions.
            differences.addAll(
                    is.subList(i, i + 1 + is.size() - was.size()).stream()
                            .map(candidate -> ofValue(path + "[]", element, candidate))
                            .min(Comparator.comparingInt(List::size))
                            .orElseThrow());
        }
        return List.copyOf(differences);
    }

    private String text(Value value) {
        return value instanceof Value.Text ? varying.mask(Json.write(value)) : Json.write(value);
    }

    private List<String> ofTable(OutputTable was, OutputTable is) {
        List<String> columns = was.columns();
        List<String> differences =
                new ArrayList<>(firstDifference("column", columns, is.columns(), columns.size()));
        if (was.rows().size() != is.rows().size()) {
            differences.add(changed("the number of rows", is.rows().size(), was.rows().size()));
            return differences;
        }
        for (String column : columns.stream().filter(is.columns()::contains).toList()) {
            for (int row = 0; row < was.rows().size(); row++) {
                String before = cell(was, row, column);
                String after = cell(is, row, column);
                if (!before.equals(after) && !varying.isVaryingColumn(column)) {
                    differences.add(changed(column, quoted(after), quoted(before)));
                }
            }
        }
        return differences;
    }

    private String cell(OutputTable table, int row, String column) {
        String cell = table.rows().get(row).get(table.columns().indexOf(column));
        return varying.isAge(cell) ? "<age>" : varying.mask(cell);
    }

    /** Goes on after an element that was only reworded; after a shift, all others would differ. */
    private static List<String> firstDifference(
            String unit, List<String> was, List<String> is, int count) {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String before = i < was.size() ? quoted(was.get(i)) : "missing";
            String after = i < is.size() ? quoted(is.get(i)) : "missing";
            if (!before.equals(after)) {
                differences.add(changed(unit + " " + (i + 1), after, before));
                if (i + 1 >= Math.min(was.size(), is.size())
                        || !was.get(i + 1).equals(is.get(i + 1))) {
                    break;
                }
            }
        }
        return differences;
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }

    private static String changed(String what, Object is, Object was) {
        return "%s is %s, was %s".formatted(what, is, was);
    }
}
