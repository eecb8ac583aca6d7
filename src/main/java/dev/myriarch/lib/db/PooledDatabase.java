package dev.myriarch.lib.db;

import dev.myriarch.lib.metrics.MetricRegistry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The database behind a bounded pool. Thread-safe.
 *
 * <p>Inside the body of a transaction only the database that it hands out may be used; a statement
 * on this one would need a second connection and could wait for its own transaction.
 */
public final class PooledDatabase extends ForwardingDatabase implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.db");
    private static final int ATTEMPTS = 6;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    private static final Pattern WRITING =
            Pattern.compile("(?i)(?=[idum])\\b(?:insert|update|delete|merge)\\b");

    private final ConnectionPool pool;
    private final DatabaseUrl url;
    private final ScopedValue<Boolean> transaction = ScopedValue.newInstance();
    private final ScopedValue<Boolean> caller = ScopedValue.newInstance();

    /**
     * Inherited, as work may share itself out to threads that it starts. Of this database: others
     * have other leaders.
     */
    @SuppressWarnings("ThreadLocalUsage")
    private final InheritableThreadLocal<Optional<Fence>> fence =
            new InheritableThreadLocal<>() {
                @Override
                protected Optional<Fence> initialValue() {
                    return Optional.empty();
                }
            };

    /** Opens no connection yet: the first statement does. */
    public PooledDatabase(DatabaseUrl url, PoolOptions options) {
        this.url = url;
        Connections connections =
                new Connections(
                        url,
                        options.applicationName(),
                        options.acquireTimeout(),
                        options.statementTimeout());
        this.pool = new ConnectionPool(connections, options);
    }

    public DatabaseUrl url() {
        return url;
    }

    /**
     * Runs {@code returned} whenever a connection is opened after one was lost or could not be, on
     * the thread that opens it; it must return quickly.
     */
    public void onReturn(Runnable returned) {
        pool.onReturn(returned);
    }

    /**
     * Runs {@code check} on each new connection before its first use, in place of an earlier check.
     * If it throws, the connection is closed and the statement that needed it fails.
     */
    public void checkNewConnections(Consumer<Jdbc> check) {
        pool.checkNewConnections(check);
    }

    /** Connections to the server, idle ones included. */
    public int openConnections() {
        return pool.open();
    }

    /** Connections in the hands of a statement or transaction; zero when all is quiet. */
    public int connectionsInUse() {
        return pool.inUse();
    }

    /** Threads that wait for a connection. */
    public int waitingThreads() {
        return pool.waiting();
    }

    /** Registers the gauges of the pool; once per registry. */
    public void register(MetricRegistry metrics) {
        metrics.gauge(
                "myriarch_db_connections_open",
                "Connections to the database, idle ones included.",
                this::openConnections);
        metrics.gauge(
                "myriarch_db_connections_in_use",
                "Database connections running a statement or transaction.",
                this::connectionsInUse);
        metrics.gauge(
                "myriarch_db_waiting",
                "Threads waiting for a database connection.",
                this::waitingThreads);
    }

    /** Behind a fence a single write needs a transaction, in which the fence can be asked. */
    @Override
    protected <T> T run(String sql, Function<Jdbc, T> statement) {
        Optional<Fence> allowed = fence.get();
        if (allowed.isPresent() && !isQuery(sql)) {
            return withConnection(connection -> transact(connection, statement, new ArrayList<>()));
        }
        T result = withConnection(connection -> statement.apply(new JdbcRunner(connection)));
        allowed.ifPresent(Fence::verifyQuery);
        return result;
    }

    /**
     * PostgreSQL allows a write inside a query only in a leading {@code WITH}, or in a function. To
     * fence a function that writes, call it in a transaction.
     */
    private static boolean isQuery(String sql) {
        return sql.startsWith("SELECT") || (sql.startsWith("WITH") && !WRITING.matcher(sql).find());
    }

    @Override
    public boolean isExclusive() {
        return fence.get().isPresent();
    }

    /** Work that may be interrupted. */
    @FunctionalInterface
    public interface FencedWork {
        void run() throws InterruptedException;
    }

    /**
     * Runs {@code work} so that {@code allowed} is asked before each commit of this thread, and of
     * the threads that the work starts.
     */
    public void fenced(Fence allowed, FencedWork work) throws InterruptedException {
        Optional<Fence> before = fence.get();
        fence.set(Optional.of(allowed));
        try {
            work.run();
        } finally {
            before.ifPresentOrElse(outer -> fence.set(Optional.of(outer)), fence::remove);
        }
    }

    /**
     * Does what a caller of the API asks for. All callers together leave a quarter of the
     * connections to agents and the leader, however much they ask for.
     */
    public <T, X extends Throwable> T forCaller(ScopedValue.CallableOp<T, X> work) throws X {
        return ScopedValue.where(caller, true).call(work);
    }

    @Override
    public <T> T inTransaction(Function<Database, T> body) {
        for (int attempt = 1; ; attempt++) {
            List<Runnable> effects = new ArrayList<>();
            try {
                T result = withConnection(connection -> transact(connection, body, effects));
                effects.forEach(PooledDatabase::runEffect);
                return result;
            } catch (DatabaseException e) {
                if (e.kind() != DatabaseException.Kind.SERIALIZATION || attempt == ATTEMPTS) {
                    throw e;
                }
                LOG.log(Level.DEBUG, "retrying the transaction after attempt {0}", attempt);
                pause(attempt);
            }
        }
    }

    /** The transaction stands, so its caller must not hear that it failed. */
    private static void runEffect(Runnable effect) {
        try {
            effect.run();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "an after-commit action failed", e);
        }
    }

    @Override
    public void afterCommit(Runnable effect) {
        requireNoTransaction();
        runEffect(effect);
    }

    private <T> T transact(
            Connection connection,
            Function<? super OpenTransaction, T> body,
            List<Runnable> effects) {
        OpenTransaction open = new OpenTransaction(connection, effects);
        try {
            connection.setAutoCommit(false);
            T result = ScopedValue.where(transaction, true).call(() -> open.complete(body));
            fence.get().ifPresent(allowed -> allowed.verify(open));
            connection.commit();
            connection.setAutoCommit(true);
            return result;
        } catch (SQLException e) {
            DatabaseException failure = DatabaseException.of(e);
            rollBack(connection, failure);
            throw failure;
        } catch (RuntimeException | Error e) {
            rollBack(connection, e);
            throw e;
        } finally {
            open.end();
        }
    }

    private static void rollBack(Connection connection, Throwable failure) {
        try {
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException suppressed) {
            failure.addSuppressed(suppressed);
        }
    }

    /** Twice as long each time, between half and all of it, so that rivals part. */
    private static void pause(int attempt) {
        long most = FIRST_PAUSE.toNanos() << attempt;
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(most / 2, most));
    }

    private <T> T withConnection(Function<Connection, T> work) {
        requireNoTransaction();
        ConnectionPool.Lease lease = pool.acquire(caller.isBound());
        boolean healthy = false;
        try {
            T result = work.apply(lease.connection());
            healthy = true;
            return result;
        } catch (RuntimeException e) {
            healthy = isHealthy(lease.connection(), e);
            throw e;
        } finally {
            pool.release(lease, !healthy);
        }
    }

    private void requireNoTransaction() {
        if (transaction.isBound()) {
            throw new IllegalStateException(
                    "inside a transaction only the database that it hands out may be used");
        }
    }

    private static boolean isHealthy(Connection connection, RuntimeException failure) {
        if (failure instanceof DatabaseException known
                && known.kind() == DatabaseException.Kind.CONNECTION) {
            return false;
        }
        try {
            return !connection.isClosed() && connection.getAutoCommit();
        } catch (SQLException e) {
            failure.addSuppressed(e);
            return false;
        }
    }

    /** Connections in use are closed when their statement or transaction ends. */
    @Override
    public void close() {
        pool.close();
    }
}
