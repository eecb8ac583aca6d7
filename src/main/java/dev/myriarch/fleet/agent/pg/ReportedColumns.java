package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.ReportedField;
import dev.myriarch.fleet.agent.ReportedField.Column;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.lib.db.BatchRow;
import dev.myriarch.lib.db.Row;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The SQL of {@link ReportedField reported fields}, as each of them describes its columns. */
final class ReportedColumns {
    /** What {@link #read} needs. */
    static final String ALL = selected(_ -> true);

    /** The same without what lists do not show. */
    static final String LISTED = selected(ReportedField::listed);

    private ReportedColumns() {}

    private static String selected(Predicate<ReportedField<?>> isRead) {
        return ReportedField.ALL.stream()
                .flatMap(field ->
                        field.columns().stream()
                                .filter(column -> !(column instanceof Column.StoredAt<?>))
                                .map(Column::name)
                                .map(name -> isRead.test(field) ? name : "NULL AS " + name))
                .collect(Collectors.joining(", "));
    }

    static ReportedFields read(Row row) {
        ReportedFields fields = ReportedFields.NONE;
        for (ReportedField<?> field : ReportedField.ALL) {
            fields = read(row, field, fields);
        }
        return fields;
    }

    private static <T> ReportedFields read(Row row, ReportedField<T> field, ReportedFields others) {
        Optional<T> value = field.read().apply(row::optionalText);
        return value.map(present -> others.with(field, present)).orElse(others);
    }

    /** The columns of all fields, for the statement that stores them. */
    static Stream<ReportSql.Column> stored() {
        return ReportedField.ALL.stream()
                .flatMap(field -> field.columns().stream())
                .map(column ->
                        switch (column) {
                            case Column.Text<?> _ -> ReportSql.Column.nullable(column.name());
                            case Column.Json<?> _ -> new ReportSql.Column(column.name(), "jsonb");
                            case Column.StoredAt<?> _ ->
                                    new ReportSql.Column(column.name(), "timestamptz");
                        });
    }

    static void put(BatchRow row, ReportedFields fields, Instant now) {
        fields.values().keySet().forEach(field -> put(row, field, fields, now));
    }

    private static <T> void put(
            BatchRow row, ReportedField<T> field, ReportedFields fields, Instant now) {
        T value = fields.get(field).orElseThrow();
        for (Column<T> column : field.columns()) {
            BatchRow _ =
                    switch (column) {
                        case Column.Text<T> text ->
                                row.value(
                                        column.name(), ReportSql.nullable(text.of().apply(value)));
                        case Column.Json<T> json ->
                                row.value(column.name(), json.of().apply(value));
                        case Column.StoredAt<T> _ -> row.instant(column.name(), now);
                    };
        }
    }
}
