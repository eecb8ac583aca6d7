package dev.myriarch.fleet.dataflow;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map as two lists in the order of the keys. Each report reads and derives dozens of
 * maps with the same keys, and in this form none of them is sorted again.
 */
public final class SortedListMap<K extends Comparable<K>, V> extends AbstractMap<K, V> {
    private final List<K> keys;
    private final List<V> values;

    private SortedListMap(List<K> keys, List<V> values) {
        this.keys = keys;
        this.values = values;
    }

    /** The map itself if it is one already. */
    public static <K extends Comparable<K>, V> SortedListMap<K, V> copyOf(Map<K, V> map) {
        if (map instanceof SortedListMap<K, V> same) {
            return same;
        }
        TreeMap<K, V> sorted = new TreeMap<>(map);
        return new SortedListMap<>(List.copyOf(sorted.keySet()), new ArrayList<>(sorted.values()));
    }

    /**
     * A map of these pairs, which shares the keys of this one if they are equal. Of a repeated key
     * the last value counts.
     */
    public SortedListMap<K, V> replacedBy(List<K> newKeys, List<V> newValues) {
        if (newKeys.size() != newValues.size()) {
            throw new IllegalArgumentException("each key needs one value");
        }
        if (newKeys.equals(keys)) {
            return new SortedListMap<>(keys, new ArrayList<>(newValues));
        }
        if (isAscending(newKeys)) {
            return new SortedListMap<>(List.copyOf(newKeys), new ArrayList<>(newValues));
        }
        Map<K, V> sorted = new TreeMap<>();
        for (int i = 0; i < newKeys.size(); i++) {
            sorted.put(newKeys.get(i), newValues.get(i));
        }
        return copyOf(sorted);
    }

    /** All entries, with the values of a key combined in the order of the maps. */
    static <K extends Comparable<K>, V> Map<K, V> union(
            List<Map<K, V>> maps, BinaryOperator<V> combine) {
        if (maps.isEmpty()) {
            return Map.of();
        }
        SortedListMap<K, V> first = copyOf(maps.getFirst());
        List<V> combined = new ArrayList<>(first.values);
        int next = 1;
        for (; next < maps.size(); next++) {
            SortedListMap<K, V> each = copyOf(maps.get(next));
            if (!each.keys.equals(first.keys)) {
                break;
            }
            for (int i = 0; i < combined.size(); i++) {
                combined.set(i, combine.apply(combined.get(i), each.values.get(i)));
            }
        }
        Map<K, V> ofSameKeys = new SortedListMap<>(first.keys, combined);
        if (next == maps.size()) {
            return ofSameKeys;
        }
        Map<K, V> all = new HashMap<>(ofSameKeys);
        for (Map<K, V> each : maps.subList(next, maps.size())) {
            each.forEach((key, value) -> all.merge(key, value, combine));
        }
        return copyOf(all);
    }

    private boolean isAscending(List<K> list) {
        for (int i = 1; i < list.size(); i++) {
            if (list.get(i - 1).compareTo(list.get(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    public List<K> keys() {
        return keys;
    }

    @Override
    public List<V> values() {
        return Collections.unmodifiableList(values);
    }

    /** At most the first {@code count} entries. */
    SortedListMap<K, V> limit(int count) {
        return size() <= count
                ? this
                : replacedBy(keys.subList(0, count), values.subList(0, count));
    }

    SortedListMap<K, V> mapValues(BiFunction<K, V, V> change) {
        List<V> changed = new ArrayList<>(size());
        for (int i = 0; i < size(); i++) {
            changed.add(change.apply(keys.get(i), values.get(i)));
        }
        return new SortedListMap<>(keys, changed);
    }

    @Override
    public int size() {
        return values.size();
    }

    @Override
    @SuppressWarnings("unchecked") // As in a TreeMap, a key of another type fails to compare.
    public @Nullable V get(Object key) {
        int index = Collections.binarySearch(keys, (K) key);
        return index < 0 ? null : values.get(index);
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        for (int i = 0; i < size(); i++) {
            action.accept(keys.get(i), values.get(i));
        }
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return values.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                Iterator<K> key = keys.iterator();
                Iterator<V> value = values.iterator();
                return new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return key.hasNext();
                    }

                    @Override
                    public Entry<K, V> next() {
                        return Map.entry(key.next(), value.next());
                    }
                };
            }
        };
    }
}
