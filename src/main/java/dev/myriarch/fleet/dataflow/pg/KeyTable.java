package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.SortedListMap;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The keys of one stored value, to which its maps refer by position. A map usually has the keys of
 * the one before it, and then needs no lookup. Used for either reading or writing, by one thread.
 */
final class KeyTable<K extends Comparable<K>, V> {
    private final List<K> keys = new ArrayList<>();
    private final Map<K, Integer> positions = new HashMap<>();
    private SortedListMap<K, V> previous = SortedListMap.copyOf(Map.<K, V>of());
    private int[] previousPositions = {};

    List<K> all() {
        return keys;
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Returns the position. */
    int add(K key) {
        keys.add(key);
        return keys.size() - 1;
    }

    /** Of the map's keys in ascending order. Adds those that are new. */
    int[] positions(Map<K, V> map) {
        SortedListMap<K, V> sorted = SortedListMap.copyOf(map);
        if (!sorted.keys().equals(previous.keys())) {
            previousPositions = new int[sorted.size()];
            for (int i = 0; i < previousPositions.length; i++) {
                previousPositions[i] = positions.computeIfAbsent(sorted.keys().get(i), this::add);
            }
        }
        previous = sorted;
        return previousPositions;
    }

    /** Reads a count, and then that many pairs of a position and a value. */
    Map<K, V> readMap(ByteBuffer in, Supplier<V> value) {
        int count = in.getShort();
        List<K> read = new ArrayList<>(count);
        List<V> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            read.add(keys.get(in.getShort()));
            values.add(value.get());
        }
        previous = previous.replacedBy(read, values);
        return previous;
    }
}
