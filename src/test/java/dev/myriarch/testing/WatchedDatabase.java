package dev.myriarch.testing;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.ForwardingDatabase;
import dev.myriarch.lib.db.Jdbc;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A real database that notes what it is asked, that can be out of reach, and that others can change
 * in between. Thread-safe.
 *
 * <p>The begin of a transaction is noted as the statement {@code BEGIN}, so that no access is
 * overlooked; a batch is one statement.
 */
public final class WatchedDatabase extends ForwardingDatabase {
    private static final String BEGIN = "BEGIN";

    private final Database real;
    private final Queue<String> asked = new ConcurrentLinkedQueue<>();
    private volatile Predicate<String> failing = _ -> false;
    private volatile Consumer<String> before = _ -> {};

    public WatchedDatabase(Database real) {
        this.real = real;
    }

    /** The text of everything that was asked since the last call, also what failed. */
    public List<String> takeStatements() {
        List<String> taken = new ArrayList<>();
        for (String sql = asked.poll(); sql != null; sql = asked.poll()) {
            taken.add(sql.strip());
        }
        return taken;
    }

    /** From now on every statement fails as without a connection, or none does. */
    public void setAway(boolean away) {
        setFailing(_ -> away);
    }

    /** From now on these statements, and no others, fail as without a connection. */
    public void setFailing(Predicate<String> statement) {
        failing = statement;
    }

    /**
     * From now on this runs before each statement, as another replica that comes first. It uses the
     * database that is not watched.
     */
    public void setBefore(Consumer<String> statement) {
        before = statement;
    }

    private void ask(String sql) {
        asked.add(sql);
        before.accept(sql);
        if (failing.test(sql)) {
            throw new DatabaseException(
                    DatabaseException.Kind.CONNECTION,
                    "the database is out of reach",
                    new SQLException("out of reach", "08006"));
        }
    }

    @Override
    protected <T> T run(String sql, Function<Jdbc, T> statement) {
        ask(sql);
        return statement.apply(real);
    }

    @Override
    public <T> T inTransaction(Function<Database, T> body) {
        ask(BEGIN);
        return real.inTransaction(transaction -> body.apply(new Watched(transaction)));
    }

    @Override
    public void afterCommit(Runnable effect) {
        real.afterCommit(effect);
    }

    @Override
    public boolean isExclusive() {
        return real.isExclusive();
    }

    /** The database inside a transaction. */
    private final class Watched extends ForwardingDatabase {
        private final Database transaction;

        Watched(Database transaction) {
            this.transaction = transaction;
        }

        @Override
        protected <T> T run(String sql, Function<Jdbc, T> statement) {
            ask(sql);
            return statement.apply(transaction);
        }

        @Override
        public <T> T inTransaction(Function<Database, T> body) {
            return transaction.inTransaction(part -> body.apply(new Watched(part)));
        }

        @Override
        public void afterCommit(Runnable effect) {
            transaction.afterCommit(effect);
        }

        @Override
        public boolean isExclusive() {
            return transaction.isExclusive();
        }
    }
}
