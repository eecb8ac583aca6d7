package dev.myriarch.fleet.blueprint.render;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A bounded LRU cache of render results. Thread-safe.
 *
 * @param <K> everything that a result depends on
 */
final class RenderCache<K> {
    private static final int MAX_TOTAL_BYTES = 4 << 20;

    /**
     * The largest configuration that is cached. Larger ones are rare, and their trees take many
     * times as much memory. Each masking step adds up to 150 kB, or 200 kB with metrics.
     */
    private static final int MAX_BYTES = 512 << 10;

    /**
     * The limit for failed renderings is lower, because they do not count towards the cache's size.
     */
    static final int MAX_FAILURE_BYTES = 1 << 16;

    private final ReentrantLock lock = new ReentrantLock();

    /** The one that was used last is the last one. */
    private final Map<K, RenderResult> results = new LinkedHashMap<>(16, 0.75f, true);

    private final int maxEntries;
    private final Predicate<K> keepsFailure;
    private int bytes;

    /**
     * @param keepsFailure whether it is remembered that there was no configuration for this key
     */
    RenderCache(int maxEntries, Predicate<K> keepsFailure) {
        this.maxEntries = maxEntries;
        this.keepsFailure = keepsFailure;
    }

    RenderResult find(K key, Supplier<RenderResult> render) {
        Optional<RenderResult> known = known(key);
        return known.isPresent() ? known.get() : keep(key, render.get());
    }

    Optional<RenderResult> known(K key) {
        lock.lock();
        try {
            return Optional.ofNullable(results.get(key));
        } finally {
            lock.unlock();
        }
    }

    RenderResult keep(K key, RenderResult result) {
        if (!isWorthKeeping(key, result)) {
            return result;
        }
        lock.lock();
        try {
            if (results.putIfAbsent(key, result) == null) {
                bytes += size(result);
            }
            Iterator<RenderResult> oldest = results.values().iterator();
            while (results.size() > maxEntries || bytes > MAX_TOTAL_BYTES) {
                bytes -= size(oldest.next());
                oldest.remove();
            }
            return result;
        } finally {
            lock.unlock();
        }
    }

    private boolean isWorthKeeping(K key, RenderResult result) {
        return switch (result) {
            case RenderResult.Rendered rendered -> rendered.body().length <= MAX_BYTES;
            case RenderResult.Failed _ -> keepsFailure.test(key);
        };
    }

    private static int size(RenderResult result) {
        return result instanceof RenderResult.Rendered rendered ? rendered.body().length : 0;
    }
}
