package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.output.Csv;
import dev.myriarch.myrctl.cli.OutputText;
import java.util.List;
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
        return Csv.line(cells.map(OutputText::plain).map(Csv::cell));
    }
}
