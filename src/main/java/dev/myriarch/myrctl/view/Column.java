package dev.myriarch.myrctl.view;

import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A column of a table: its title, and the text of an item's cell. */
public record Column<T>(String title, Function<T, String> cell) {
    public static <T> Column<T> of(String title, Function<T, String> cell) {
        return new Column<>(title, cell);
    }

    public static <T> Column<T> of(
            String title, Function<T, String> cell, UnaryOperator<String> format) {
        return new Column<>(title, cell.andThen(format));
    }

    /** The same column for rows that contain this one's items. */
    public <R> Column<R> on(Function<R, T> item) {
        return new Column<>(title, item.andThen(cell));
    }
}
