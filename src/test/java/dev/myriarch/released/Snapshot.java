package dev.myriarch.released;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The public interfaces of one build: named entries with attributes. The name of a part, such as a
 * field, starts with the name of the entry that contains it. Not thread-safe.
 *
 * <p>The text form has one entry per line, sorted: the name, then {@code key=value} for each
 * attribute, separated by tabs. {@link SnapshotComparison} gives the attributes their meaning.
 */
final class Snapshot {
    /** Separates the members of an attribute that is a set, such as {@code enum}. */
    static final String SEPARATOR = ",";

    /** The attribute that holds the value of an input that is omitted. */
    static final String DEFAULT = "default";

    private final SortedMap<String, SortedMap<String, String>> entries = new TreeMap<>();

    static Snapshot parse(String text) {
        Snapshot snapshot = new Snapshot();
        for (String line : text.lines().filter(each -> !each.startsWith("#")).toList()) {
            String[] columns = line.split("\t");
            Map<String, String> attributes = new TreeMap<>();
            for (int i = 1; i < columns.length; i++) {
                String[] pair = columns[i].split("=", 2);
                attributes.put(pair[0], pair[1]);
            }
            snapshot.add(columns[0], attributes);
        }
        return snapshot;
    }

    void add(String name) {
        add(name, Map.of());
    }

    /** Adds an entry, or attributes to the entry of this name. */
    void add(String name, Map<String, String> attributes) {
        entries.computeIfAbsent(name, _ -> new TreeMap<>()).putAll(attributes);
    }

    SortedMap<String, SortedMap<String, String>> entries() {
        return Collections.unmodifiableSortedMap(entries);
    }

    boolean contains(String name) {
        return entries.containsKey(name);
    }

    Optional<String> attribute(String name, String key) {
        return Optional.ofNullable(entries.get(name)).map(attributes -> attributes.get(key));
    }

    /** The nearest entry that contains the named one. */
    Optional<String> parent(String name) {
        for (int end = name.length() - 1; end > 0; end--) {
            if (" .[".indexOf(name.charAt(end)) >= 0 && contains(name.substring(0, end))) {
                return Optional.of(name.substring(0, end));
            }
        }
        return Optional.empty();
    }

    String text() {
        StringBuilder text = new StringBuilder();
        entries.forEach((name, attributes) -> {
            text.append(name);
            attributes.forEach((key, value) -> text.append('\t').append(key + "=" + value));
            text.append('\n');
        });
        return text.toString();
    }
}
