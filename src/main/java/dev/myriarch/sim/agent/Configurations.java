package dev.myriarch.sim.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.proto.AgentRemoteConfig;

/**
 * A cache of parsed configurations, so that hosts with the same configuration share one copy. It
 * holds only the latest; a host keeps its own, and an evicted configuration is parsed again.
 * Thread-safe.
 */
public final class Configurations {
    private static final int REMEMBERED = 256;

    private final ComponentTypes components;
    private final BoundedCache<ByteString, RemoteConfig> offers = BoundedCache.lru(REMEMBERED);
    private final BoundedCache<Key, Reading> readings = BoundedCache.lru(REMEMBERED);

    private record Key(ByteString hash, boolean strict) {}

    public Configurations(ComponentTypes components) {
        this.components = components;
    }

    ComponentTypes components() {
        return components;
    }

    /** The same object for hosts that are offered the same. */
    RemoteConfig of(AgentRemoteConfig offer) {
        return offers.computeIfAbsent(offer.getConfigHash(), _ -> RemoteConfig.of(offer));
    }

    /** The result of starting a collector with the configuration. */
    Reading read(RemoteConfig config, boolean strict) {
        return readings.computeIfAbsent(
                new Key(config.hash(), strict),
                _ -> ConfigReading.read(config.body(), components, strict));
    }
}
