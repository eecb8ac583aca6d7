package dev.myriarch.lib.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** The database inside a transaction. Confined to the thread that runs the transaction. */
final class OpenTransaction extends ForwardingDatabase {
    private final Connection connection;
    private final JdbcRunner runner;
    private final List<Runnable> effects;

    /**
     * @param effects takes what is to be done after the commit
     */
    OpenTransaction(Connection connection, List<Runnable> effects) {
        this.connection = connection;
        this.runner = new JdbcRunner(connection);
        this.effects = effects;
    }

    /** Runs a body; a failed statement fails it, also where the body caught the failure. */
    <T> T complete(Function<? super OpenTransaction, T> body) {
        T result = body.apply(this);
        runner.failure()
                .ifPresent(hidden -> {
                    throw hidden;
                });
        return result;
    }

    /** From now on every use is an error: the transaction is over. */
    void end() {
        runner.end();
    }

    @Override
    protected <T> T run(String sql, Function<Jdbc, T> statement) {
        return statement.apply(runner);
    }

    @Override
    public <T> T inTransaction(Function<Database, T> body) {
        int effectsBefore = effects.size();
        Savepoint begin = runner.call(connection::setSavepoint);
        try {
            T result = complete(body);
            runner.call(() -> {
                connection.releaseSavepoint(begin);
                return begin;
            });
            return result;
        } catch (RuntimeException | Error e) {
            effects.subList(effectsBefore, effects.size()).clear();
            undo(begin, e);
            throw e;
        }
    }

    /** After a failure that only a repetition of the whole transaction mends, nothing is undone. */
    private void undo(Savepoint begin, Throwable failure) {
        if (runner.failure()
                .map(DatabaseException::kind)
                .filter(OpenTransaction::isFatal)
                .isPresent()) {
            return;
        }
        try {
            connection.rollback(begin);
            runner.forgetFailure();
        } catch (SQLException suppressed) {
            failure.addSuppressed(suppressed);
        }
    }

    private static boolean isFatal(DatabaseException.Kind kind) {
        return kind == DatabaseException.Kind.SERIALIZATION
                || kind == DatabaseException.Kind.CONNECTION;
    }

    @Override
    public void afterCommit(Runnable effect) {
        runner.requireOpen();
        effects.add(effect);
    }

    /** All or none even without a part of their own: a failed statement fails the transaction. */
    @Override
    public int[] write(UUID about, List<Write> writes) {
        return writes.stream().mapToInt(write -> write.run(this)).toArray();
    }

    @Override
    public boolean isExclusive() {
        return true;
    }
}
