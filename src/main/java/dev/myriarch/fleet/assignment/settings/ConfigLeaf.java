package dev.myriarch.fleet.assignment.settings;

import dev.myriarch.lib.base.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A value of a configuration that is compared as a whole.
 *
 * @param path keys only: the elements of a list have the list's path
 */
public record ConfigLeaf(List<String> path, Value value) {
    public ConfigLeaf {
        path = List.copyOf(path);
    }

    /** The scalars and empty collections under the keys of a mapping. */
    public static Set<ConfigLeaf> below(Value mapping) {
        Set<ConfigLeaf> leaves = new HashSet<>();
        mapping.entriesOrEmpty().forEach((key, value) -> collect(List.of(key), value, leaves));
        return leaves;
    }

    static List<String> append(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key)).toList();
    }

    private static void collect(List<String> path, Value value, Set<ConfigLeaf> leaves) {
        if (value.entriesOrEmpty().isEmpty() && value.elementsOrEmpty().isEmpty()) {
            leaves.add(new ConfigLeaf(path, value));
        }
        value.entriesOrEmpty().forEach((key, entry) -> collect(append(path, key), entry, leaves));
        value.elementsOrEmpty().forEach(element -> collect(path, element, leaves));
    }
}
