package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.Entry;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Merges configurations as the collector's confmap does by default: maps key by key, everything
 * else (lists, scalars, null) is replaced as a whole.
 */
final class ConfigMerge {
    static final String SEPARATOR = "::";

    private ConfigMerge() {}

    static MapNode merge(MapNode base, MapNode overlay) {
        Map<String, Entry> merged = new LinkedHashMap<>(base.entries());
        overlay.entries()
                .forEach((key, entry) -> merged.merge(key, entry, ConfigMerge::mergeEntry));
        return new MapNode(overlay.origin(), merged);
    }

    private static Entry mergeEntry(Entry base, Entry overlay) {
        return base.value() instanceof MapNode below && overlay.value() instanceof MapNode above
                ? new Entry(overlay.keyOrigin(), overlay.keyTemplate(), merge(below, above))
                : overlay;
    }

    /** Sets a value. An existing key keeps its position; a parent that is no map becomes one. */
    static MapNode put(MapNode tree, List<String> keys, ConfigNode value) {
        Entry old =
                tree.entries()
                        .getOrDefault(
                                keys.getFirst(),
                                new Entry(
                                        value.origin(),
                                        Optional.empty(),
                                        ConfigNode.emptyMap(value.origin())));
        ConfigNode child = value;
        if (keys.size() > 1) {
            MapNode parent =
                    old.value() instanceof MapNode map ? map : ConfigNode.emptyMap(value.origin());
            child = put(parent, keys.subList(1, keys.size()), value);
        }
        Map<String, Entry> entries = new LinkedHashMap<>(tree.entries());
        entries.put(keys.getFirst(), new Entry(old.keyOrigin(), old.keyTemplate(), child));
        return new MapNode(tree.origin(), entries);
    }

    /** Deletes what the paths name, map keys joined by {@code ::}; a missing path is no error. */
    static MapNode remove(MapNode tree, List<String> paths) {
        MapNode result = tree;
        for (String path : paths) {
            result = removeKeys(result, Arrays.asList(path.split(SEPARATOR, -1)));
        }
        return result;
    }

    /**
     * Whether {@link #remove} with these paths deletes the value at {@code keys}, or a part of it.
     */
    static boolean removes(List<String> paths, List<String> keys) {
        return paths.stream()
                .anyMatch(path -> overlap(Arrays.asList(path.split(SEPARATOR, -1)), keys));
    }

    /** Whether one path starts with the other. */
    static boolean overlap(List<String> one, List<String> other) {
        int common = Math.min(one.size(), other.size());
        return one.subList(0, common).equals(other.subList(0, common));
    }

    private static MapNode removeKeys(MapNode tree, List<String> keys) {
        Entry entry = tree.entries().get(keys.getFirst());
        if (entry == null) {
            return tree;
        }
        Map<String, Entry> entries = new LinkedHashMap<>(tree.entries());
        if (keys.size() == 1) {
            entries.remove(keys.getFirst());
        } else if (entry.value() instanceof MapNode child) {
            MapNode smaller = removeKeys(child, keys.subList(1, keys.size()));
            entries.put(
                    keys.getFirst(), new Entry(entry.keyOrigin(), entry.keyTemplate(), smaller));
        }
        return new MapNode(tree.origin(), entries);
    }
}
