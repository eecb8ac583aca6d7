package dev.myriarch.lib.base;

import java.util.function.Function;

/**
 * A {@link Coalesced} for each key: concurrent callers with the same key share a computation, and
 * never wait for another key. Thread-safe.
 */
public final class CoalescedByKey<K, T> implements Function<K, T> {
    /** More than are asked for at the same time. */
    private static final int MOST = 1_000;

    private final Function<K, T> source;
    private final BoundedCache<K, Coalesced<T>> byKey = BoundedCache.clearedWhenFull(MOST);

    public CoalescedByKey(Function<K, T> source) {
        this.source = source;
    }

    /**
     * @throws RuntimeException what the computation threw, for all who share it
     */
    @Override
    public T apply(K key) {
        // After an eviction, waiting callers keep their computation; later ones share a new one.
        return byKey.computeIfAbsent(key, each -> new Coalesced<>(() -> source.apply(each))).get();
    }
}
