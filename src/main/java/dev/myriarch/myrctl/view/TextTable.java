package dev.myriarch.myrctl.view;

import dev.myriarch.myrctl.cli.OutputText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Aligns rows of cells in columns. Replaces the characters that control a terminal. */
public final class TextTable {
    private static final int GAP = 2;

    private TextTable() {}

    /** One line for each row. All rows have the same length. */
    public static String of(List<List<String>> rows) {
        List<List<String>> cells =
                rows.stream().map(row -> row.stream().map(OutputText::plain).toList()).toList();
        int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
        Arrays.setAll(
                widths,
                column -> cells.stream().mapToInt(row -> row.get(column).length()).max().orElse(0));
        StringBuilder text = new StringBuilder();
        for (List<String> row : cells) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                line.append(row.get(column))
                        .repeat(' ', widths[column] - row.get(column).length() + GAP);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    /** A line of titles, then one line for each item. */
    public static <T> String of(List<Column<T>> columns, List<T> items) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(columns.stream().map(Column::title).toList());
        items.forEach(item ->
                rows.add(columns.stream().map(column -> column.cell().apply(item)).toList()));
        return of(rows);
    }
}
