package dev.myriarch.lib.db;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Group commit: writes that arrive during a transaction are committed together in the next one, and
 * equal statements share a round trip. A burst of agents therefore queues here instead of
 * exhausting the connection pool. When a group's transaction fails for a reason other than a lost
 * connection, each caller's writes are retried separately. Thread-safe.
 *
 * <p>All other statements, and the writes of a thread that must write alone, go directly to the
 * underlying database.
 */
public final class GroupCommitDatabase extends ForwardingDatabase {
    /** More than a replica has agents; each of them waits for one write at a time. */
    private static final int MAX_WAITING = 20_000;

    private static final int MAX_GROUP_SIZE = 100;
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(30);

    /** For those of a group that timed out: each whose row is locked would hold up all again. */
    private static final String SHORT_WAIT = "SET LOCAL lock_timeout = '200ms'";

    private final Database database;

    /** One transaction at a time: a second one splits each burst, and doubles the round trips. */
    private final RequestBatcher<Unit, int[]> groups =
            new RequestBatcher<>(
                    new RequestBatcher.Limits(MAX_WAITING, MAX_GROUP_SIZE, QUEUE_TIMEOUT),
                    Unit::about,
                    this::writeAll);

    public GroupCommitDatabase(Database database) {
        this.database = database;
    }

    /** The statements of one caller. */
    private record Unit(UUID about, List<Write> writes) {}

    @Override
    public int[] write(UUID about, List<Write> writes) {
        return database.isExclusive()
                ? database.write(about, writes)
                : groups.ask(new Unit(about, List.copyOf(writes)));
    }

    /** Callers whose write has not begun. */
    public int waiting() {
        return groups.waiting();
    }

    private List<RequestBatcher.Outcome<int[]>> writeAll(List<Unit> units) {
        if (units.size() == 1) {
            return oneByOne(units, this::writeAlone);
        }
        try {
            return database.inTransaction(jdbc -> rounds(jdbc, units));
        } catch (DatabaseException e) {
            if (e.kind() == DatabaseException.Kind.CONNECTION) {
                throw e;
            }
            boolean timedOut = e.kind() == DatabaseException.Kind.TIMEOUT;
            return oneByOne(units, timedOut ? this::writeUnlessLocked : this::writeAlone);
        } catch (RuntimeException e) {
            return oneByOne(units, this::writeAlone);
        }
    }

    private int[] writeAlone(Unit unit) {
        return database.write(unit.about(), unit.writes());
    }

    private int[] writeUnlessLocked(Unit unit) {
        return database.inTransaction(transaction -> {
            int _ = transaction.update(SHORT_WAIT, Jdbc.Binder.NONE);
            return transaction.write(unit.about(), unit.writes());
        });
    }

    /** Each in a transaction of its own; without a connection there is no need to try them all. */
    private static List<RequestBatcher.Outcome<int[]>> oneByOne(
            List<Unit> units, Function<Unit, int[]> writer) {
        List<RequestBatcher.Outcome<int[]>> outcomes = new ArrayList<>();
        Optional<DatabaseException> lost = Optional.empty();
        for (Unit unit : units) {
            try {
                outcomes.add(
                        lost.isPresent()
                                ? new RequestBatcher.Outcome.Failed<>(lost.get())
                                : new RequestBatcher.Outcome.Answered<>(writer.apply(unit)));
            } catch (RuntimeException e) {
                outcomes.add(new RequestBatcher.Outcome.Failed<>(e));
                if (e instanceof DatabaseException known
                        && known.kind() == DatabaseException.Kind.CONNECTION) {
                    lost = Optional.of(known);
                }
            }
        }
        return outcomes;
    }

    /** In each round one statement, for all units whose next one it is. */
    private static List<RequestBatcher.Outcome<int[]>> rounds(Jdbc jdbc, List<Unit> units) {
        List<Progress> all = units.stream().map(Progress::new).toList();
        // Every change of many agents takes them in this order, so that transactions rarely wait
        // for each other.
        List<Progress> sorted =
                all.stream().sorted(Comparator.comparing(one -> one.unit.about())).toList();
        for (Optional<String> sql = next(sorted); sql.isPresent(); sql = next(sorted)) {
            String statement = sql.get();
            List<Progress> now = sorted.stream().filter(one -> one.isNext(statement)).toList();
            int[] hits = runAll(jdbc, now.stream().map(Progress::write).toList());
            for (int i = 0; i < hits.length; i++) {
                now.get(i).advance(hits[i]);
            }
        }
        return all.stream().<RequestBatcher.Outcome<int[]>>map(Progress::outcome).toList();
    }

    private static int[] runAll(Jdbc jdbc, List<Write> alike) {
        return switch (alike.getFirst()) {
            case Write.Single first ->
                    jdbc.batch(
                            first.sql(),
                            alike.stream().map(each -> ((Write.Single) each).binder()).toList());
            case Write.Shared _ -> {
                List<Write.Shared> rows = alike.stream().map(Write.Shared.class::cast).toList();
                Set<UUID> hit = Write.Shared.runAll(jdbc, rows);
                yield rows.stream().mapToInt(row -> hit.contains(row.id()) ? 1 : 0).toArray();
            }
        };
    }

    /** The statement that the fewest units need again later, so that most of them share it. */
    private static Optional<String> next(List<Progress> all) {
        List<Progress> open = all.stream().filter(one -> !one.isDone()).toList();
        Map<String, Integer> later = new HashMap<>();
        open.forEach(
                one -> one.later().forEach(write -> later.merge(write.sql(), 1, Integer::sum)));
        return open.stream()
                .map(Progress::sql)
                .min(Comparator.comparingInt(sql -> later.getOrDefault(sql, 0)));
    }

    /** How far a unit is. Confined to a transaction. */
    private static final class Progress {
        private final Unit unit;
        private final int[] hits;
        private int next;

        Progress(Unit unit) {
            this.unit = unit;
            this.hits = new int[unit.writes().size()];
        }

        RequestBatcher.Outcome<int[]> outcome() {
            return new RequestBatcher.Outcome.Answered<>(hits);
        }

        boolean isDone() {
            return next == hits.length;
        }

        String sql() {
            return unit.writes().get(next).sql();
        }

        Write write() {
            return unit.writes().get(next);
        }

        boolean isNext(String sql) {
            return !isDone() && sql().equals(sql);
        }

        List<Write> later() {
            return unit.writes().subList(next + 1, hits.length);
        }

        void advance(int hit) {
            hits[next++] = hit;
        }
    }

    @Override
    protected <T> T run(String sql, Function<Jdbc, T> statement) {
        return statement.apply(database);
    }

    @Override
    public <T> T inTransaction(Function<Database, T> body) {
        return database.inTransaction(body);
    }

    @Override
    public void afterCommit(Runnable effect) {
        database.afterCommit(effect);
    }

    @Override
    public boolean isExclusive() {
        return database.isExclusive();
    }
}
