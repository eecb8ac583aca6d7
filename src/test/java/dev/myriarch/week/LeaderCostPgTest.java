package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.testing.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a further fleet costs the leader, in statements and in query plans. */
class LeaderCostPgTest {
    private static final int HOSTS = 6;
    private static final int FEW = 1;
    private static final int MANY = 3;
    private static final int RESTING = 30;

    private record Cost(long statements, long plans) {
        Cost minus(Cost other) {
            return new Cost(statements - other.statements, plans - other.plans);
        }

        Cost perFurtherFleet(Cost ofFew) {
            Cost more = minus(ofFew);
            return new Cost(more.statements / (MANY - FEW), more.plans / (MANY - FEW));
        }
    }

    private record Costs(Cost rest, Cost commit, Cost watch) {}

    @Test
    void furtherFleetCostsNothingAtRestAndLittleInARollout(@TempDir Path directory) {
        Costs few = measure(directory, FEW);
        Costs many = measure(directory, MANY);

        Cost commit = many.commit().perFurtherFleet(few.commit());
        Cost watch = many.watch().perFurtherFleet(few.watch());

        // The total varies by a few between runs, so only many fleets show one statement each.
        assertThat(atRest(directory, RESTING).minus(few.rest()).statements())
                .as("further statements at rest")
                .isLessThan(RESTING / 2);
        assertThat(commit.statements()).as("statements of a rollout").isBetween(1L, 580L);
        assertThat(commit.plans()).as("plans of a rollout").isLessThan(15);
        assertThat(watch.statements()).as("statements of two rounds after it").isBetween(1L, 20L);
    }

    private static Cost atRest(Path directory, int count) {
        try (TestDatabase test = TestDatabase.create();
                PooledDatabase database = oneSession(test.url());
                ManyFleets fleets = new ManyFleets(directory, database)) {
            fleets.enroll(count, 1);
            return rest(database, fleets);
        }
    }

    private static Cost rest(Jdbc database, ManyFleets fleets) {
        fleets.runFor(20);
        database.update("ANALYZE", Jdbc.Binder.NONE);
        return cost(database, () -> fleets.runFor(60));
    }

    private static Costs measure(Path directory, int count) {
        try (TestDatabase test = TestDatabase.create();
                PooledDatabase database = oneSession(test.url());
                ManyFleets fleets = new ManyFleets(directory, database)) {
            fleets.enroll(count, HOSTS / count);
            Cost rest = rest(database, fleets);
            Cost commit =
                    cost(
                            database,
                            () -> {
                                fleets.commit();
                                fleets.runFor(80);
                            });
            assertThat(
                            database.list(
                                    "SELECT status FROM rollouts",
                                    Jdbc.Binder.NONE,
                                    row -> row.text("status")))
                    .hasSize(count)
                    .containsOnly("completed");
            return new Costs(rest, commit, twoRounds(database, fleets));
        }
    }

    /** The cheapest of three periods: rare jobs and expired caches add statements to some. */
    private static Cost twoRounds(Jdbc database, ManyFleets fleets) {
        return Stream.generate(() -> cost(database, () -> fleets.runFor(20)))
                .limit(3)
                .min(Comparator.comparingLong(Cost::statements))
                .orElseThrow();
    }

    /** PostgreSQL counts the calls of a session's prepared statements. */
    private static PooledDatabase oneSession(DatabaseUrl url) {
        Map<String, String> parameters = new HashMap<>(url.parameters());
        parameters.put("prepareThreshold", "1");
        parameters.put("preparedStatementCacheQueries", "2000");
        return new PooledDatabase(
                new DatabaseUrl(
                        url.hosts(), url.database(), url.user(), url.password(), parameters),
                new PoolOptions(1, Duration.ofMinutes(1), Duration.ofMinutes(1), "test"));
    }

    private static Cost cost(Jdbc database, Runnable work) {
        Cost before = total(database);
        work.run();
        return total(database).minus(before);
    }

    /** Without the five plans that PostgreSQL makes before it considers keeping one. */
    private static Cost total(Jdbc database) {
        return database.one(
                        """
                        SELECT sum(generic_plans + custom_plans)::bigint AS statements, sum(GREATEST(custom_plans - 5, 0))::bigint AS plans
                        FROM pg_prepared_statements WHERE statement <> ''
                        """,
                        Jdbc.Binder.NONE,
                        row -> new Cost(row.bigint("statements"), row.bigint("plans")))
                .orElseThrow();
    }
}
