package dev.myriarch.lib.base;

import java.util.LinkedHashMap;
import java.util.Map;

/** Forgets what was not asked for the longest. Not thread-safe; the owner locks. */
public final class BoundedMap<V> extends LinkedHashMap<String, V> {
    private final int limit;

    public BoundedMap(int limit) {
        super(16, 0.75f, true);
        this.limit = limit;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
        return size() > limit;
    }
}
