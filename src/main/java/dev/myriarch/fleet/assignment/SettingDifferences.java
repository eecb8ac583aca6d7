package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the settings in which two rendered configurations differ. Pure. */
final class SettingDifferences {
    static final String ABSENT = "";
    private static final String EDITED = "edited";
    private static final String PRESENT = "present";

    private SettingDifferences() {}

    /** A {@link Setting} before it is hashed. */
    record Difference(String path, String from, String to) {
        Setting hashed() {
            Setting setting = Setting.of(path, from, to);
            return to.equals(EDITED) ? setting.withoutValue() : setting;
        }

        /** The same for any host, so that it compares across fleets; empty if it lacks the name. */
        Optional<Difference> withoutHostName(String name) {
            if (name.isEmpty()
                    || !(path.contains(name) || from.contains(name) || to.contains(name))) {
                return Optional.empty();
            }
            return Optional.of(
                    new Difference(
                            "any host " + path.replace(name, "\0"),
                            masked(from, name),
                            masked(to, name)));
        }

        private String masked(String value, String name) {
            return isValue() ? value.replace(name, "\0") : value;
        }

        /** False if it only tells that a key or an element was added or removed. */
        boolean isValue() {
            return !from.equals(PRESENT) && !to.equals(PRESENT);
        }
    }

    /** By changed path, its new value and whether its key or list member is now present. */
    static Map<String, Set<String>> newValues(Value from, Value to) {
        Set<Difference> found = new HashSet<>();
        compare("", from, to, found);
        compareLists("", from, to, found);
        return found.stream()
                .collect(
                        Collectors.groupingBy(
                                Difference::path,
                                HashMap::new,
                                Collectors.mapping(Difference::to, Collectors.toSet())));
    }

    static void compare(String path, Value from, Value to, Set<Difference> settings) {
        if (from.equals(to)) {
            return;
        }
        List<Value> before = from.elementsOrEmpty();
        List<Value> after = to.elementsOrEmpty();
        int known = settings.size();
        Set<String> keys = new HashSet<>(from.entriesOrEmpty().keySet());
        keys.addAll(to.entriesOrEmpty().keySet());
        for (String key : keys) {
            boolean hadKey = from.entriesOrEmpty().containsKey(key);
            if (hadKey != to.entriesOrEmpty().containsKey(key)) {
                settings.add(presence(path + "::" + key, hadKey));
            }
            compare(path + "::" + key, from.at(key), to.at(key), settings);
        }
        if (before.size() == after.size()) {
            for (int index = 0; index < before.size(); index++) {
                compare(path + "::" + index, before.get(index), after.get(index), settings);
            }
        } else {
            // An inserted element moves the others, which do not change by that.
            compareMembers(path, before, after, true, settings);
            compareMembers(path, after, before, false, settings);
        }
        if (settings.size() == known) {
            settings.add(new Difference(path, Json.write(from), Json.write(to)));
        }
    }

    /**
     * The elements that the other list lacks. They count by index too, so that a later edit of an
     * inserted element replaces its value.
     */
    private static void compareMembers(
            String path,
            List<Value> own,
            List<Value> other,
            boolean isRemoved,
            Set<Difference> settings) {
        Set<Value> kept = new HashSet<>(other);
        for (int index = 0; index < own.size(); index++) {
            Value each = own.get(index);
            if (!kept.contains(each)) {
                settings.add(presence(path + "::" + Json.write(each), isRemoved));
                compare(
                        path + "::" + index,
                        isRemoved ? each : Value.ofNull(),
                        isRemoved ? Value.ofNull() : each,
                        settings);
            }
        }
    }

    /** Compares the scalars of each list, whatever their position. */
    static void compareLists(String path, Value from, Value to, Set<Difference> settings) {
        if (from.equals(to)) {
            return;
        }
        Set<String> keys = new HashSet<>(from.entriesOrEmpty().keySet());
        keys.addAll(to.entriesOrEmpty().keySet());
        keys.forEach(key -> compareLists(path + "::" + key, from.at(key), to.at(key), settings));
        Map<String, Set<String>> had = listed(path, from.elementsOrEmpty(), new HashMap<>());
        Map<String, Set<String>> has = listed(path, to.elementsOrEmpty(), new HashMap<>());
        compareListed(had, has, true, settings);
        compareListed(has, had, false, settings);
    }

    /** The scalars in these elements of a list, by their path without indexes. */
    private static Map<String, Set<String>> listed(
            String path, List<Value> elements, Map<String, Set<String>> found) {
        for (Value each : elements) {
            each.entriesOrEmpty()
                    .forEach((key, value) -> listed(path + "::" + key, List.of(value), found));
            listed(path, each.elementsOrEmpty(), found);
            if (each.entriesOrEmpty().isEmpty() && each.elementsOrEmpty().isEmpty()) {
                found.computeIfAbsent(path, _ -> new HashSet<>()).add(Json.write(each));
            }
        }
        return found;
    }

    /**
     * The scalars that the other list lacks, so that a value is found after its element has moved.
     * Their absence is named after what stands in their place: a third value is no return to the
     * first.
     */
    private static void compareListed(
            Map<String, Set<String>> own,
            Map<String, Set<String>> other,
            boolean isRemoved,
            Set<Difference> settings) {
        own.forEach((path, values) -> {
            Set<String> theirs = other.getOrDefault(path, Set.of());
            String instead =
                    Sha256.hex(
                            theirs.stream()
                                    .filter(each -> !values.contains(each))
                                    .sorted()
                                    .collect(Collectors.joining(",")));
            String removed = values.containsAll(theirs) ? instead : EDITED;
            values.stream()
                    .filter(each -> !theirs.contains(each))
                    .forEach(each ->
                            settings.add(
                                    new Difference(
                                            path + " has " + each,
                                            isRemoved ? PRESENT : instead,
                                            isRemoved ? removed : PRESENT)));
        });
    }

    static Difference presence(String path, boolean wasPresent) {
        return new Difference(path, wasPresent ? PRESENT : ABSENT, wasPresent ? ABSENT : PRESENT);
    }
}
