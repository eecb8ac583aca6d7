package dev.myriarch.lib.db;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A database that does the same around every statement, whatever its kind. */
public abstract class ForwardingDatabase implements Database {
    /**
     * Applies {@code statement} to whatever runs it.
     *
     * @param sql its text
     */
    protected abstract <T> T run(String sql, Function<Jdbc, T> statement);

    @Override
    public final <T> List<T> list(String sql, Binder binder, RowMapper<T> mapper) {
        return run(sql, jdbc -> jdbc.list(sql, binder, mapper));
    }

    @Override
    public final <T> Optional<T> one(String sql, Binder binder, RowMapper<T> mapper) {
        return run(sql, jdbc -> jdbc.one(sql, binder, mapper));
    }

    @Override
    public final int update(String sql, Binder binder) {
        return run(sql, jdbc -> jdbc.update(sql, binder));
    }

    @Override
    public final int[] batch(String sql, List<Binder> binders) {
        return run(sql, jdbc -> jdbc.batch(sql, binders));
    }
}
