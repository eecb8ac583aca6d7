package dev.myriarch.fleet.assignment.settings;

import dev.myriarch.fleet.agent.drift.QuantityComparator;
import dev.myriarch.fleet.assignment.settings.ComponentRenames.Change;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.lib.base.Value;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds what a later configuration still has of a change that was reverted. A setting counts as
 * fixed when it has any other value than the bad one. Renaming its component ({@link
 * ComponentRenames}) or moving it ({@link MovedSettings}) is no fix. Where that is ambiguous it
 * counts as remaining: an operator can unpin the fleet, but cannot undo an outage. Pure.
 */
public final class RevertedSettings {
    private final SortedSet<String> paths = new TreeSet<>();

    private RevertedSettings() {}

    /** Returns paths with keys joined by {@code ::}. They hold no values, so no secrets. */
    public static List<String> remaining(Value good, Value bad, Value later) {
        if (good.equals(bad) || good.equals(later)) {
            return List.of();
        }
        SortedSet<String> found = new TreeSet<>(ComponentRenames.overLimit(good, bad));
        found.addAll(ComponentRenames.overLimit(good, later));
        found.addAll(ComponentRenames.overLimit(bad, later));
        if (found.isEmpty()) {
            found = afterRenames(new Change(good, bad), later);
        }
        if (found.isEmpty()) {
            // The change may have included a rename, and the commit may restore only the name.
            Value withOldIds = ComponentRenames.follow(new Change(bad, bad), good).bad();
            found = afterRenames(new Change(good, withOldIds), later);
        }
        return List.copyOf(found);
    }

    /**
     * Whether {@code later} has every value that the change added, and none that it removed. Other
     * elements of the same list, and new names of components, make no difference.
     */
    public static boolean remainsWhole(Value good, Value bad, Value later) {
        if (remaining(good, bad, later).isEmpty()) {
            return false;
        }
        if (!ComponentRenames.overLimit(good, later).isEmpty()
                || !ComponentRenames.overLimit(bad, later).isEmpty()) {
            return true;
        }
        Change change = ComponentRenames.follow(new Change(good, bad), later);
        Set<ConfigLeaf> before = ConfigLeaf.below(change.good());
        Set<ConfigLeaf> after = ConfigLeaf.below(change.bad());
        Set<ConfigLeaf> present = ConfigLeaf.below(later);
        return after.stream().allMatch(each -> before.contains(each) || present.contains(each))
                && before.stream()
                        .allMatch(each -> after.contains(each) || !present.contains(each));
    }

    private static SortedSet<String> afterRenames(Change original, Value later) {
        Change change = ComponentRenames.follow(original, later);
        SortedSet<String> found =
                find(
                        List.of(),
                        Optional.of(change.good()),
                        Optional.of(change.bad()),
                        Optional.of(later));
        if (found.isEmpty()) {
            MovedSettings.find(change.good(), change.bad(), later)
                    .forEach(path -> found.add(String.join("::", path)));
        }
        return found;
    }

    private static SortedSet<String> find(
            List<String> path, Optional<Value> good, Optional<Value> bad, Optional<Value> later) {
        RevertedSettings found = new RevertedSettings();
        found.compare(path, good, bad, later);
        return found.paths;
    }

    /** An empty value is a key that is absent. */
    private void compare(
            List<String> path, Optional<Value> good, Optional<Value> bad, Optional<Value> later) {
        if (good.equals(bad) || good.equals(later)) {
            return;
        }
        if (bad.isPresent()
                && hasKeys(bad.get())
                && later.orElse(Value.ofNull()) instanceof Value.Mapping keys) {
            compareKeys(path, good, bad.get(), keys);
        } else if (bad.isEmpty() || bad.equals(later)) {
            addIf(path, bad.equals(later));
        } else if (later.isEmpty() || (hasKeys(bad.get()) && isBlank(later.get()))) {
            // Deleting a component is a fix. Deleting a part of it restores nothing that it lost.
            if (later.isPresent() || !isComponent(path)) {
                compareKeys(path, good, bad.get(), Value.emptyMapping());
                addIf(
                        path,
                        good.orElse(bad.get()).elementsOrEmpty().size()
                                > bad.get().elementsOrEmpty().size());
            }
        } else if (isReference(later.get()) && !isReference(bad.get())) {
            // The variable or file may hold the bad value.
            addIf(path, true);
        } else if (isList(bad.get()) || isList(later.get())) {
            addIf(
                    path,
                    remainsInList(
                            good.map(RevertedSettings::elements).orElse(List.of()),
                            elements(bad.get()),
                            elements(later.get())));
        } else if (isBlank(bad.get())) {
            // A component that was added without settings, or that lost all of them.
            addIf(path, good.isEmpty() || isBlank(later.get()));
            if (later.get() instanceof Value.Mapping) {
                compareKeys(path, good, bad.get(), later.get());
            }
        } else {
            addIf(path, isSameScalar(bad.get(), later.get()));
        }
    }

    /** Quotes and units do not change a value. */
    private static boolean isSameScalar(Value bad, Value later) {
        String one = text(bad);
        String other = text(later);
        return !one.isEmpty() && (one.equals(other) || QuantityComparator.isSame(one, other));
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Int(BigInteger number) -> number.toString();
            case Value.Decimal(double number) -> Double.toString(number);
            case Value.Bool(boolean truth) -> Boolean.toString(truth);
            case Value.Null _, Value.Sequence _, Value.Mapping _ -> "";
        };
    }

    private void compareKeys(List<String> path, Optional<Value> good, Value bad, Value later) {
        Set<String> keys = new HashSet<>(bad.entriesOrEmpty().keySet());
        good.ifPresent(value -> keys.addAll(value.entriesOrEmpty().keySet()));
        for (String key : keys) {
            compare(
                    ConfigLeaf.append(path, key),
                    good.flatMap(value -> entry(value, key)),
                    entry(bad, key),
                    entry(later, key));
        }
    }

    private static boolean remainsInList(List<Value> good, List<Value> bad, List<Value> later) {
        List<Value> added = without(bad, good);
        List<Value> removed = without(good, bad);
        if (added.isEmpty() && removed.isEmpty()) {
            // The change was one of order.
            return later.stream().filter(Set.copyOf(bad)::contains).toList().equals(bad);
        }
        List<Value> unknown = without(later, good);
        if (!Collections.disjoint(Set.copyOf(added), unknown)) {
            return true;
        }
        for (int index = 0; index < added.size(); index++) {
            Value element = added.get(index);
            Optional<Value> before =
                    index < removed.size() ? Optional.of(removed.get(index)) : Optional.empty();
            if (hasKeys(element)
                    && unknown.stream()
                            .anyMatch(each ->
                                    !find(
                                                    List.of(),
                                                    before,
                                                    Optional.of(element),
                                                    Optional.of(each))
                                            .isEmpty())) {
                return true;
            }
        }
        // Elements that were removed and not replaced have to be back.
        return without(removed, later).size() > Math.min(added.size(), unknown.size());
    }

    private void addIf(List<String> path, boolean remains) {
        if (remains) {
            paths.add(String.join("::", path));
        }
    }

    private static List<Value> without(List<Value> elements, List<Value> others) {
        Set<Value> known = Set.copyOf(others);
        return elements.stream().filter(each -> !known.contains(each)).toList();
    }

    private static Optional<Value> entry(Value mapping, String key) {
        return Optional.ofNullable(mapping.entriesOrEmpty().get(key));
    }

    /** Also true for a whole section of components. */
    private static boolean isComponent(List<String> path) {
        return path.size() <= 2 && ComponentKind.of(path.getFirst()).isPresent();
    }

    private static boolean isReference(Value value) {
        return value instanceof Value.Text(String text) && text.contains("${");
    }

    private static boolean hasKeys(Value value) {
        return !value.entriesOrEmpty().isEmpty();
    }

    private static boolean isBlank(Value value) {
        return value instanceof Value.Null || value.equals(Value.emptyMapping());
    }

    /** The lines of a script or of an embedded file count as elements too. */
    private static boolean isList(Value value) {
        return value instanceof Value.Sequence
                || (value instanceof Value.Text(String text) && text.contains("\n"));
    }

    private static List<Value> elements(Value value) {
        return switch (value) {
            case Value.Sequence(List<Value> elements) -> elements;
            case Value.Text(String text) -> text.lines().map(Value::of).toList();
            default -> List.of(value);
        };
    }
}
