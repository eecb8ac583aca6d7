package dev.myriarch.sim.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A cache of parsed configurations, so that hosts with the same configuration share one copy. It
 * holds only the latest; a host keeps its own, and an evicted configuration is parsed again.
 * Thread-safe.
 */
public final class Configurations {
    private static final int REMEMBERED = 256;

    private final ComponentTypes components;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<ByteString, RemoteConfig> offers = latest();
    private final Map<Key, Reading> readings = latest();

    private record Key(ByteString hash, boolean strict) {}

    public Configurations(ComponentTypes components) {
        this.components = components;
    }

    private static <K, V> Map<K, V> latest() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > REMEMBERED;
            }
        };
    }

    ComponentTypes components() {
        return components;
    }

    /** The same object for hosts that are offered the same. */
    RemoteConfig of(AgentRemoteConfig offer) {
        return remembered(offers, offer.getConfigHash(), () -> RemoteConfig.of(offer));
    }

    /** The result of starting a collector with the configuration. */
    Reading read(RemoteConfig config, boolean strict) {
        return remembered(
                readings,
                new Key(config.hash(), strict),
                () -> ConfigReading.read(config.body(), components, strict));
    }

    /** Two hosts may make the same thing at once; nobody waits for another one's work. */
    private <K, V> V remembered(Map<K, V> all, K key, java.util.function.Supplier<V> maker) {
        lock.lock();
        try {
            V known = all.get(key);
            if (known != null) {
                return known;
            }
        } finally {
            lock.unlock();
        }
        V made = maker.get();
        lock.lock();
        try {
            V first = all.putIfAbsent(key, made);
            return first == null ? made : first;
        } finally {
            lock.unlock();
        }
    }
}
