package dev.myriarch.testing;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.ForwardingDatabase;
import dev.myriarch.lib.db.Jdbc;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * A migrated database for one test method. Closing it resets its contents and passes it on to the
 * next test with its connections, because creating a database and planning each statement again
 * cost more than most tests do. It is dropped instead if the test has changed its schema or
 * statistics.
 *
 * <p>A test that changes session settings or starts a server needs a {@link TestDatabase}.
 * Thread-safe.
 */
public final class ReusedDatabase implements AutoCloseable {
    /** Some tests compare two fleets. More would only occupy connections of the server. */
    private static final int MAX_IDLE = 2;

    private static final BlockingDeque<Entry> IDLE = new LinkedBlockingDeque<>(MAX_IDLE);

    private final Entry entry;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Database database = new UntilClosed();

    private record Entry(TestDatabase test, DatabaseReset reset) {
        void drop() {
            reset.close();
            test.close();
        }
    }

    private ReusedDatabase(Entry entry) {
        this.entry = entry;
    }

    /** The database that was closed last, or a new one. */
    public static ReusedDatabase acquire() {
        Entry idle = IDLE.pollFirst();
        return idle == null ? acquireNew() : new ReusedDatabase(idle);
    }

    /** A database without the cached plans and dead rows of earlier tests. */
    public static ReusedDatabase acquireNew() {
        TestDatabase test = TestDatabase.create();
        return new ReusedDatabase(new Entry(test, DatabaseReset.capture(test.url())));
    }

    public Database database() {
        return database;
    }

    /** The caller closes its own connections before it closes this database. */
    public DatabaseUrl url() {
        return entry.test().url();
    }

    /** Fails if a connection is still in use. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        if (entry.test().database().connectionsInUse() != 0 || !entry.reset().isPossible()) {
            entry.drop();
            return;
        }
        entry.reset().run();
        while (!IDLE.offerFirst(entry)) {
            Entry oldest = IDLE.pollLast();
            if (oldest != null) {
                oldest.drop();
            }
        }
    }

    /** Keeps a thread that outlives its test from writing to the database of the next test. */
    private final class UntilClosed extends ForwardingDatabase {
        private Database pool() {
            if (closed.get()) {
                throw new IllegalStateException("the test has closed its database");
            }
            return entry.test().database();
        }

        @Override
        protected <T> T run(String sql, Function<Jdbc, T> statement) {
            return statement.apply(pool());
        }

        @Override
        public <T> T inTransaction(Function<Database, T> body) {
            return pool().inTransaction(body);
        }

        @Override
        public void afterCommit(Runnable effect) {
            pool().afterCommit(effect);
        }

        @Override
        public boolean isExclusive() {
            return pool().isExclusive();
        }
    }
}
