package dev.myriarch.week;

import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.testing.DatabaseReset;
import dev.myriarch.testing.TestDatabase;
import java.util.HashMap;
import java.util.Map;

/**
 * One database for many weeks. Its connections keep their plans, because planning would cost most
 * of a week.
 */
final class WeekDatabase implements AutoCloseable {
    /** A vacuum invalidates the plans. */
    private static final int WEEKS_PER_VACUUM = 8;

    private final TestDatabase test;
    private final DatabaseReset reset;
    private final PooledDatabase pool;
    private int weeks;

    private WeekDatabase(TestDatabase test, DatabaseReset reset, PooledDatabase pool) {
        this.test = test;
        this.reset = reset;
        this.pool = pool;
    }

    static WeekDatabase create() {
        TestDatabase test = TestDatabase.create();
        DatabaseUrl url = test.url();
        Map<String, String> parameters = new HashMap<>(url.parameters());
        parameters.put("prepareThreshold", "1");
        parameters.put("preparedStatementCacheQueries", "2000");
        parameters.put("options", "-c plan_cache_mode=force_generic_plan");
        return new WeekDatabase(
                test,
                DatabaseReset.capture(url),
                new PooledDatabase(
                        new DatabaseUrl(
                                url.hosts(),
                                url.database(),
                                url.user(),
                                url.password(),
                                parameters),
                        PoolOptions.DEFAULT));
    }

    /** Deletes what the previous week stored. */
    PooledDatabase emptied() {
        reset.run();
        if (++weeks % WEEKS_PER_VACUUM == 0) {
            pool.update("VACUUM (TRUNCATE false)", Jdbc.Binder.NONE);
        }
        return pool;
    }

    @Override
    public void close() {
        pool.close();
        reset.close();
        test.close();
    }
}
