package dev.myriarch.lib.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.testing.TestDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Several stores in one transaction, parts of it, and what follows it. */
class TransactionPgTest {
    private static final TestDatabase TEST = TestDatabase.createEmpty();
    private static final String SERIALIZATION_FAILURE =
            "DO $$ BEGIN RAISE EXCEPTION USING ERRCODE = '40001'; END $$";

    private final Database database = new GroupCommitDatabase(TEST.database());
    private final List<String> told = new ArrayList<>();

    /** A store like all others: it knows its database and nothing of transactions. */
    private record Names(Database database) {
        void add(String name) {
            database.write(new UUID(0, 1), List.of(insert(name)));
        }

        /** All or none of them; false when one is there already. */
        boolean addAll(String... names) {
            try {
                return database.inTransaction(transaction -> {
                    for (String name : names) {
                        new Names(transaction).add(name);
                    }
                    return true;
                });
            } catch (DatabaseException e) {
                if (e.kind() == DatabaseException.Kind.UNIQUE) {
                    return false;
                }
                throw e;
            }
        }

        private static Write insert(String name) {
            return new Write.Single(
                    "INSERT INTO names (name) VALUES (?)", parameters -> parameters.text(name));
        }
    }

    @BeforeAll
    static void create() {
        TEST.database().update("CREATE TABLE names (name text PRIMARY KEY)", Jdbc.Binder.NONE);
    }

    @AfterAll
    static void close() {
        TEST.close();
    }

    @AfterEach
    void clear() {
        TEST.clear(List.of("names"));
    }

    private List<String> names() {
        return database.list(
                "SELECT name FROM names ORDER BY name", Jdbc.Binder.NONE, row -> row.text("name"));
    }

    @Test
    void storesOnTheTransactionTakeEffectTogether() {
        database.inTransaction(transaction -> {
            new Names(transaction).add("a");
            assertThat(new Names(transaction).addAll("b", "c")).isTrue();
            return true;
        });
        assertThat(names()).containsExactly("a", "b", "c");
    }

    @Test
    void aFailureAfterAPartUndoesThePartToo() {
        assertThatThrownBy(() ->
                        database.inTransaction(transaction -> {
                            assertThat(new Names(transaction).addAll("a", "b")).isTrue();
                            throw new IllegalArgumentException("no");
                        }))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(names()).isEmpty();
    }

    @Test
    void aPartThatFailsUndoesOnlyItself() {
        database.inTransaction(transaction -> {
            Names store = new Names(transaction);
            store.add("a");
            assertThat(store.addAll("b", "a")).isFalse();
            store.add("c");
            return true;
        });
        assertThat(names()).containsExactly("a", "c");
    }

    @Test
    void aSerializationFailureInAPartRepeatsTheWhole() {
        List<String> runs = new ArrayList<>();
        database.inTransaction(transaction -> {
            runs.add("whole");
            new Names(transaction).add("a");
            try {
                return transaction.inTransaction(part -> {
                    runs.add("part");
                    new Names(part).add("b");
                    return runs.size() > 2
                            ? 0
                            : part.update(SERIALIZATION_FAILURE, Jdbc.Binder.NONE);
                });
            } catch (DatabaseException hidden) {
                // What follows is refused, and that is not the reason that counts.
                return transaction.update("DELETE FROM names", Jdbc.Binder.NONE);
            }
        });
        assertThat(runs).containsExactly("whole", "part", "whole", "part");
        assertThat(names()).containsExactly("a", "b");
    }

    @Test
    void whatIsToFollowRunsOnceAfterTheCommit() {
        List<String> runs = new ArrayList<>();
        int result =
                database.inTransaction(transaction -> {
                    runs.add("run");
                    new Names(transaction).add("a");
                    transaction.afterCommit(() -> told.addAll(names()));
                    transaction.afterCommit(() -> told.add("second"));
                    return runs.size() > 1
                            ? 7
                            : transaction.update(SERIALIZATION_FAILURE, Jdbc.Binder.NONE);
                });
        assertThat(result).isEqualTo(7);
        assertThat(runs).hasSize(2);
        assertThat(told).containsExactly("a", "second");
    }

    @Test
    void nothingFollowsWhatWasUndone() {
        assertThatThrownBy(() ->
                        database.inTransaction(transaction -> {
                            transaction.afterCommit(() -> told.add("transaction"));
                            throw new IllegalArgumentException("no");
                        }))
                .isInstanceOf(IllegalArgumentException.class);
        database.inTransaction(transaction -> {
            transaction.afterCommit(() -> told.add("before"));
            assertThatThrownBy(() ->
                            transaction.inTransaction(part -> {
                                part.afterCommit(() -> told.add("part"));
                                throw new IllegalArgumentException("no");
                            }))
                    .isInstanceOf(IllegalArgumentException.class);
            transaction.afterCommit(() -> told.add("after"));
            return true;
        });
        assertThat(told).containsExactly("before", "after");
    }

    @Test
    void whatFollowsAndFailsFailsNothingElse() {
        database.inTransaction(transaction -> {
            new Names(transaction).add("a");
            transaction.afterCommit(() -> {
                throw new IllegalStateException("nobody listens");
            });
            transaction.afterCommit(() -> told.add("next"));
            return true;
        });
        assertThat(told).containsExactly("next");
        assertThat(names()).containsExactly("a");
    }

    @Test
    void withoutATransactionItFollowsAtOnce() {
        database.afterCommit(() -> told.add("now"));
        assertThat(told).containsExactly("now");
    }

    @Test
    void aPartCannotBeginAfterTheEnd() {
        Database ended = database.inTransaction(transaction -> transaction);
        assertThatThrownBy(() -> ended.inTransaction(_ -> true))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("ended");
        assertThatThrownBy(() -> ended.afterCommit(() -> told.add("never")))
                .isInstanceOf(IllegalStateException.class);
    }
}
