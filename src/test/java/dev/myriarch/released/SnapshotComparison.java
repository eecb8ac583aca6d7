package dev.myriarch.released;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds what a program written against one snapshot cannot rely on in another. Additions are no
 * break: new entries, optional inputs, enum values, wider limits and more input types.
 */
final class SnapshotComparison {
    /** Attributes that keep their value, if the release has them. */
    private static final List<String> FIXED =
            List.of("format", "operationId", "permission", "repeatable", "variable");

    /** Defaults that mean the same as none. */
    private static final Set<String> EMPTY = Set.of("", "\"\"", "[]", "{}", "false");

    private static final List<String> UPPER_LIMITS = List.of("maximum", "maxLength", "maxItems");
    private static final List<String> LOWER_LIMITS = List.of("minimum", "minLength", "minItems");

    private SnapshotComparison() {}

    /** One line for each break. The parts of an entry that is gone or replaced are left out. */
    static List<String> breaks(Snapshot released, Snapshot current) {
        List<String> breaks = new ArrayList<>();
        Set<String> lost = new HashSet<>();
        released.entries()
                .forEach((name, was) -> {
                    Map<String, String> is = current.entries().get(name);
                    if (released.parent(name).filter(lost::contains).isPresent()) {
                        lost.add(name);
                    } else if (is == null) {
                        lost.add(name);
                        breaks.add(name + ": is gone");
                    } else if (!keepsType(was, is)) {
                        lost.add(name);
                        breaks.add(name + ": " + changed("type", was, is));
                    } else {
                        changes(was, is).forEach(change -> breaks.add(name + ": " + change));
                    }
                });
        current.entries()
                .forEach((name, is) -> {
                    boolean extendsReleasedEntry =
                            !released.contains(name)
                                    && current.parent(name)
                                            .filter(released::contains)
                                            .filter(parent -> !lost.contains(parent))
                                            .isPresent();
                    if (extendsReleasedEntry && isInput(is) && isRequired(is)) {
                        breaks.add(name + ": is new and required");
                    }
                });
        return breaks;
    }

    /** An input may accept more types, an output may produce fewer. No type means any. */
    private static boolean keepsType(Map<String, String> was, Map<String, String> is) {
        Set<String> wide = members(isInput(was) ? is : was, "type");
        Set<String> narrow = members(isInput(was) ? was : is, "type");
        return wide.isEmpty() || (!narrow.isEmpty() && wide.containsAll(narrow));
    }

    private static List<String> changes(Map<String, String> was, Map<String, String> is) {
        List<String> changes = new ArrayList<>();
        for (String key : FIXED) {
            if (was.containsKey(key) && !was.get(key).equals(is.get(key))) {
                changes.add(changed(key, was, is));
            }
        }
        if (is.containsKey("enum")) {
            Set<String> gone = members(was, "enum");
            gone.removeAll(members(is, "enum"));
            gone.forEach(value -> changes.add("the value " + value + " is gone"));
        }
        if (isInput(was)) {
            changes.addAll(inputChanges(was, is));
        } else if (isRequired(was) && !isRequired(is)) {
            changes.add("may be missing");
        }
        return changes;
    }

    private static List<String> inputChanges(Map<String, String> was, Map<String, String> is) {
        List<String> changes = new ArrayList<>();
        if (isRequired(is) && !isRequired(was)) {
            changes.add("is required");
        }
        if (was.containsKey(Snapshot.DEFAULT) && !fallback(was).equals(fallback(is))) {
            changes.add(changed(Snapshot.DEFAULT, was, is));
        }
        if (is.containsKey("enum") && !was.containsKey("enum")) {
            changes.add("accepts only a fixed set of values");
        }
        UPPER_LIMITS.stream()
                .filter(key -> isTighter(key, was, is, -1))
                .forEach(key -> changes.add(changed(key, was, is)));
        LOWER_LIMITS.stream()
                .filter(key -> isTighter(key, was, is, 1))
                .forEach(key -> changes.add(changed(key, was, is)));
        return changes;
    }

    /**
     * @param sign of a change that refuses more values
     */
    private static boolean isTighter(
            String key, Map<String, String> was, Map<String, String> is, int sign) {
        String before = was.get(key);
        String after = is.get(key);
        return after != null
                && (before == null
                        || new BigDecimal(after).compareTo(new BigDecimal(before)) == sign);
    }

    private static String changed(String key, Map<String, String> was, Map<String, String> is) {
        return "%s is %s, was %s"
                .formatted(key, is.getOrDefault(key, "not set"), was.getOrDefault(key, "not set"));
    }

    private static String fallback(Map<String, String> attributes) {
        String value = attributes.getOrDefault(Snapshot.DEFAULT, "");
        return EMPTY.contains(value) ? "" : value;
    }

    private static boolean isInput(Map<String, String> attributes) {
        return Direction.INPUT.text().equals(attributes.get(Direction.KEY));
    }

    private static boolean isRequired(Map<String, String> attributes) {
        return attributes.containsKey("required");
    }

    private static Set<String> members(Map<String, String> attributes, String key) {
        String text = attributes.get(key);
        return new TreeSet<>(text == null ? List.of() : List.of(text.split(Snapshot.SEPARATOR)));
    }
}
