package dev.myriarch.myrctl.view;

import dev.myriarch.myrctl.cli.OutputText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tables as CSV (RFC 4180). */
public final class CsvTable {
    private CsvTable() {}

    public static <T> String of(List<Column<T>> columns, List<T> items) {
        StringBuilder text = new StringBuilder(line(columns.stream().map(Column::title)));
        items.forEach(item ->
                text.append(line(columns.stream().map(column -> column.cell().apply(item)))));
        return text.toString();
    }

    private static String line(Stream<String> cells) {
        return cells.map(OutputText::plain)
                .map(CsvTable::quoted)
                .collect(Collectors.joining(",", "", "\r\n"));
    }

    /** A spreadsheet would read a cell that starts with one of these characters as a formula. */
    private static String quoted(String cell) {
        String text = cell.matches("[=+@\t-].*") ? "'" + cell : cell;
        return text.matches(".*[\",].*") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
