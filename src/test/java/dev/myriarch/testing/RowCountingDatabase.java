package dev.myriarch.testing;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.ForwardingDatabase;
import dev.myriarch.lib.db.Jdbc;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Counts the rows that PostgreSQL looks at, in transactions that end as they would without it. */
public final class RowCountingDatabase extends ForwardingDatabase {
    private final Database database;
    private long rows;
    private boolean isCounting;

    public RowCountingDatabase(Database database) {
        this.database = database;
    }

    public long rowsRead(Runnable work) {
        rows = 0;
        isCounting = true;
        try {
            work.run();
        } finally {
            isCounting = false;
        }
        return rows;
    }

    @Override
    protected <T> T run(String sql, Function<Jdbc, T> statement) {
        return inTransaction(statement::apply);
    }

    @Override
    public <T> T inTransaction(Function<Database, T> body) {
        if (!isCounting) {
            return database.inTransaction(body);
        }
        List<T> result = new ArrayList<>();
        rows += RowsRead.during(database, each -> result.add(body.apply(each)));
        return result.getFirst();
    }

    @Override
    public void afterCommit(Runnable effect) {
        database.afterCommit(effect);
    }

    @Override
    public boolean isExclusive() {
        return false;
    }
}
