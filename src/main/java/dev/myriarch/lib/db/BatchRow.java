package dev.myriarch.lib.db;

import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One row of a batch that a statement takes as its only parameter, a JSON array. Starting a
 * statement costs PostgreSQL more than changing a row, so many rows in one statement take half the
 * time. A column that is not set is null. Not thread-safe.
 */
public final class BatchRow {
    private final UUID id;
    private final Map<String, Value> columns = new LinkedHashMap<>();

    public BatchRow(UUID id) {
        this.id = id;
        columns.put("id", Value.of(id.toString()));
    }

    /**
     * The rows as a table named {@code given}. Its condition is always true, but makes the planner
     * expect one row. So the statement gets the plan of one with {@code id = ?}, and takes the rows
     * in the given order.
     *
     * @param columns names and types of all but {@code id}
     */
    public static String table(String columns) {
        return """
        (SELECT * FROM jsonb_to_recordset(?::jsonb) AS given (id uuid, %s)
          WHERE num_nulls(id) = 0) AS given\
        """
                .formatted(columns);
    }

    public BatchRow value(String column, Value value) {
        columns.put(column, value);
        return this;
    }

    public BatchRow text(String column, String text) {
        return value(column, Value.of(text));
    }

    public BatchRow text(String column, Optional<String> text) {
        return value(column, text.map(Value::of).orElseGet(Value::ofNull));
    }

    public BatchRow instant(String column, Instant at) {
        return text(column, at.toString());
    }

    /**
     * @param sql reads from {@link #table} and returns the {@code id} of each row that it hit
     */
    public Write.Shared in(String sql) {
        return new Write.Shared(sql, id, StoredText.json(new Value.Mapping(columns)));
    }
}
