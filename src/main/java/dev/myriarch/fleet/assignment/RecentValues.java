package dev.myriarch.fleet.assignment;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A cache that evicts the least recently used values. Thread-safe: callers that miss the same key
 * share one load, and a hit does not wait for a load.
 */
final class RecentValues<K, V> {
    private final int limit;
    private final AtomicLong uses = new AtomicLong();
    private final Map<K, Entry<V>> entries = new ConcurrentHashMap<>();

    private record Entry<V>(V value, AtomicLong lastUse) {}

    RecentValues(int limit) {
        this.limit = limit;
    }

    /**
     * @param stays the keys that are not evicted, and do not count towards the limit
     */
    V get(K key, Function<K, V> source, Predicate<K> stays) {
        Entry<V> entry = entries.get(key);
        if (entry == null) {
            entries.entrySet().stream()
                    .filter(each -> !each.getKey().equals(key) && !stays.test(each.getKey()))
                    .map(each -> Map.entry(each.getKey(), each.getValue().lastUse().get()))
                    .sorted(Map.Entry.<K, Long>comparingByValue().reversed())
                    .skip(limit - 1L)
                    .forEach(each -> entries.remove(each.getKey()));
            entry =
                    entries.computeIfAbsent(
                            key, _ -> new Entry<>(source.apply(key), new AtomicLong(uses.get())));
        }
        entry.lastUse().set(uses.incrementAndGet());
        return entry.value();
    }

    void removeIf(Predicate<V> condition) {
        entries.values().removeIf(each -> condition.test(each.value()));
    }
}
