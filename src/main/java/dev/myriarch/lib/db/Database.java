package dev.myriarch.lib.db;

import dev.myriarch.lib.base.Transactions;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * The database as stores see it. Thread-safe, except for the one that is handed to the body of a
 * transaction.
 */
public interface Database extends Jdbc {
    /**
     * Runs {@code body} in one transaction and commits it; an exception rolls back and passes on.
     * Serialization failures and deadlocks repeat the whole body a bounded number of times, so it
     * must have no other effect than its statements and what it leaves to {@link #afterCommit}.
     *
     * <p>The body is handed the database bound to the transaction, for the thread that runs it and
     * until it returns. Every store made on it takes part. A transaction begun on it is a part of
     * the outer one: it takes effect with it, and a part that fails undoes only itself.
     */
    <T> T inTransaction(Function<Database, T> body);

    /**
     * Runs {@code effect} once the transaction has committed, and never when it rolls back; outside
     * of a transaction at once. An effect that fails is logged, because what was written stands.
     */
    void afterCommit(Runnable effect);

    /**
     * Transactions over several stores, for those who know only the ports of these stores.
     *
     * @param stores makes them on the database that is bound to a transaction
     */
    default <S> Transactions<S> transactions(Function<Database, S> stores) {
        return new Transactions<>() {
            @Override
            public <T> T run(Function<S, T> work) {
                return inTransaction(transaction -> work.apply(stores.apply(transaction)));
            }
        };
    }

    /**
     * Runs these in order, all or none of them, and returns the hits of each. Returns after the
     * commit. Writes of several callers may share a transaction; a failure of one is not one of the
     * others.
     *
     * @param about what is written about, such as an agent: what is written about one takes effect
     *     in the order of the calls
     */
    default int[] write(UUID about, List<Write> writes) {
        if (writes.size() == 1) {
            return new int[] {writes.getFirst().run(this)};
        }
        return inTransaction(
                transaction -> writes.stream().mapToInt(write -> write.run(transaction)).toArray());
    }

    /**
     * Whether statements must run on their own and not together with those of other callers: in a
     * transaction, and where a thread has to prove before each commit that it may still write.
     */
    boolean isExclusive();
}
