package dev.myriarch.lib.base;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A map with a limited number of entries. A new key can evict any other. Thread-safe. */
public final class BoundedCache<K, V> {
    private final Map<K, V> entries;

    /** The size at which a new key clears the cache. */
    private final int clearAt;

    private BoundedCache(Map<K, V> entries, int clearAt) {
        this.entries = entries;
        this.clearAt = clearAt;
    }

    /** Evicts the least recently used entry. Every call takes the cache's lock. */
    public static <K, V> BoundedCache<K, V> lru(int limit) {
        Map<K, V> byLastUse =
                new LinkedHashMap<>(16, 0.75f, true) {
                    @Override
                    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                        return size() > limit;
                    }
                };
        return new BoundedCache<>(Collections.synchronizedMap(byLastUse), Integer.MAX_VALUE);
    }

    /**
     * Evicts all entries when it is full. It has no global lock, so it suits hot paths. Concurrent
     * writers can exceed the limit by one entry each.
     */
    public static <K, V> BoundedCache<K, V> clearedWhenFull(int limit) {
        return new BoundedCache<>(new ConcurrentHashMap<>(), limit);
    }

    public @Nullable V get(K key) {
        return entries.get(key);
    }

    /** Computes without a lock: concurrent callers may each compute, and get the first result. */
    public V computeIfAbsent(K key, Function<K, V> compute) {
        V known = entries.get(key);
        if (known != null) {
            return known;
        }
        V computed = compute.apply(key);
        return Objects.requireNonNullElse(putIfAbsent(key, computed), computed);
    }

    /** Returns the value that the key already has, or null. */
    public @Nullable V putIfAbsent(K key, V value) {
        makeRoom(key);
        return entries.putIfAbsent(key, value);
    }

    public void put(K key, V value) {
        makeRoom(key);
        entries.put(key, value);
    }

    /** Returns whether the key was present. */
    public boolean remove(K key) {
        return entries.remove(key) != null;
    }

    public void replaceAll(UnaryOperator<V> change) {
        entries.replaceAll((_, value) -> change.apply(value));
    }

    /** Removes all entries and returns them. */
    public Map<K, V> drain() {
        Map<K, V> all = new LinkedHashMap<>();
        entries.forEach(all::put);
        all.forEach(entries::remove);
        return all;
    }

    private void makeRoom(K key) {
        if (entries.size() >= clearAt && !entries.containsKey(key)) {
            entries.clear();
        }
    }
}
