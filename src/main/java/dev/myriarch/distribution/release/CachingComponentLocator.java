package dev.myriarch.distribution.release;

import dev.myriarch.distribution.release.ChangeImpact.Use;
import dev.myriarch.platform.domain.AgentId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches the results of a {@link ComponentLocator} until the applied revision changes. Each lookup
 * costs a rendering, and any user with read access can request a release repeatedly. Thread-safe.
 */
public final class CachingComponentLocator implements ComponentLocator {
    private static final int MAX_ENTRIES = 10_000;

    private final ComponentLocator finder;
    private final Supplier<Optional<String>> revision;
    private final Map<Key, Optional<Place>> known = new HashMap<>();
    private Optional<String> knownOf = Optional.empty();

    /** A use, however many agents it has by now. */
    private record Key(String fleet, String component, AgentId sample) {
        static Key of(Use use) {
            return new Key(use.fleet(), use.component(), use.sample());
        }
    }

    /**
     * @param revision the applied revision of the repository
     */
    public CachingComponentLocator(ComponentLocator finder, Supplier<Optional<String>> revision) {
        this.finder = finder;
        this.revision = revision;
    }

    /** Synchronized, so that waiting callers reuse the results of the first caller. */
    @Override
    public synchronized Map<Use, Place> of(Collection<Use> uses) {
        Optional<String> present = revision.get();
        if (!present.equals(knownOf) || known.size() > MAX_ENTRIES) {
            known.clear();
            knownOf = present;
        }
        List<Use> unknown = uses.stream().filter(use -> !known.containsKey(Key.of(use))).toList();
        if (!unknown.isEmpty()) {
            Map<Use, Place> found = finder.of(unknown);
            unknown.forEach(use -> known.put(Key.of(use), Optional.ofNullable(found.get(use))));
        }
        Map<Use, Place> places = new LinkedHashMap<>();
        uses.forEach(use ->
                known.getOrDefault(Key.of(use), Optional.empty())
                        .ifPresent(place -> places.put(use, place)));
        return places;
    }
}
