package dev.myriarch.testing;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;

/**
 * How many rows of tables and indexes PostgreSQL looks at for a statement: its work, whatever the
 * load.
 */
public final class RowsRead {
    private RowsRead() {}

    /** Runs the statement. */
    public static long by(Jdbc database, String sql, Jdbc.Binder binder) {
        String plan =
                database.one(
                                "EXPLAIN (ANALYZE, TIMING OFF, FORMAT JSON) " + sql,
                                binder,
                                row -> row.text("QUERY PLAN"))
                        .orElseThrow();
        return in(ApiClient.at(Json.read(plan), "0.Plan").orElseThrow());
    }

    /** The same for all that a store does, in a transaction of its own. */
    public static long during(Database database, Consumer<Database> work) {
        return database.inTransaction(transaction -> {
            long before = soFar(transaction);
            work.accept(transaction);
            return soFar(transaction) - before;
        });
    }

    private static long soFar(Jdbc transaction) {
        return transaction
                .one(
                        """
                        SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint AS rows FROM pg_class
                        WHERE relnamespace = current_schema()::regnamespace
                        """,
                        Jdbc.Binder.NONE,
                        row -> row.bigint("rows"))
                .orElseThrow();
    }

    private static long in(Value node) {
        long below =
                ApiClient.at(node, "Plans")
                        .map(plans -> plans instanceof Value.Sequence(List<Value> all) ? all : null)
                        .orElse(List.of())
                        .stream()
                        .mapToLong(RowsRead::in)
                        .sum();
        boolean reads = ApiClient.at(node, "Relation Name").isPresent();
        return below
                + (reads
                        ? Math.round(
                                (number(node, "Actual Rows")
                                                + number(node, "Rows Removed by Filter")
                                                + number(node, "Rows Removed by Index Recheck"))
                                        * number(node, "Actual Loops"))
                        : 0);
    }

    private static double number(Value node, String key) {
        return ApiClient.at(node, key)
                .map(value ->
                        switch (value) {
                            case Value.Int(BigInteger whole) -> whole.doubleValue();
                            case Value.Decimal(double decimal) -> decimal;
                            default -> 0.0;
                        })
                .orElse(0.0);
    }
}
