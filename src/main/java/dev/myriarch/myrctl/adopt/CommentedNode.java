package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * A node of an imported configuration as its author wrote it, with key order and comments.
 * Immutable.
 */
sealed interface CommentedNode {
    /** A map in the order of the file. */
    record Group(Map<String, Noted> entries) implements CommentedNode {
        static final Group EMPTY = new Group(Map.of());

        public Group {
            entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        }

        /** The comment above everything, which is about the whole. */
        List<String> about() {
            return entries.isEmpty() ? List.of() : entries.values().iterator().next().above();
        }

        /** Nests keys such as {@code tls::insecure}, as the collector does outside of lists. */
        Group unfolded() {
            Group result = EMPTY;
            for (Map.Entry<String, Noted> entry : entries.entrySet()) {
                String[] keys = entry.getKey().split("::", 2);
                Noted noted =
                        keys.length == 1
                                ? entry.getValue()
                                : Noted.of(new Group(Map.of(keys[1], entry.getValue())));
                result =
                        result.merged(
                                keys[0],
                                noted.part() instanceof Group inner
                                        ? noted.with(inner.unfolded())
                                        : noted);
            }
            return result;
        }

        private Group merged(String key, Noted added) {
            Map<String, Noted> all = new LinkedHashMap<>(entries);
            all.merge(
                    key,
                    added,
                    (old, _) -> {
                        if (!(old.part() instanceof Group first
                                && added.part() instanceof Group second)) {
                            return added;
                        }
                        Group both = first;
                        for (Map.Entry<String, Noted> entry : second.entries.entrySet()) {
                            both = both.merged(entry.getKey(), entry.getValue());
                        }
                        return old.with(both);
                    });
            return new Group(all);
        }

        /**
         * Filters the map or list at a path, and removes it if that empties it.
         *
         * @param keep gets the key, which is empty in a list, and the value
         */
        Group filtered(List<String> path, BiPredicate<String, Value> keep) {
            Map<String, Noted> kept = new LinkedHashMap<>(entries);
            if (path.isEmpty()) {
                kept.entrySet()
                        .removeIf(each -> !keep.test(each.getKey(), each.getValue().value()));
                return new Group(kept);
            }
            kept.computeIfPresent(
                    path.getFirst(),
                    (_, noted) -> {
                        CommentedNode part = noted.part();
                        if (part instanceof Group inner) {
                            part = inner.filtered(path.subList(1, path.size()), keep);
                        } else if (part instanceof Items(boolean flow, var elements)) {
                            part =
                                    new Items(
                                            flow,
                                            elements.stream()
                                                    .filter(each -> keep.test("", each.value()))
                                                    .toList());
                        }
                        Value left = part.toValue();
                        boolean isEmptied =
                                !part.equals(noted.part())
                                        && left.entriesOrEmpty().isEmpty()
                                        && left.elementsOrEmpty().isEmpty();
                        return isEmptied ? null : noted.with(part);
                    });
            return new Group(kept);
        }

        /** Sets the value at a path, and creates the maps that lead to it. */
        Group with(List<String> path, CommentedNode part) {
            Map<String, Noted> all = new LinkedHashMap<>(entries);
            Noted before = all.getOrDefault(path.getFirst(), Noted.of(EMPTY));
            Group inner = before.part() instanceof Group group ? group : EMPTY;
            all.put(
                    path.getFirst(),
                    before.with(
                            path.size() == 1
                                    ? part
                                    : inner.with(path.subList(1, path.size()), part)));
            return new Group(all);
        }

        Group withoutAbout() {
            Map<String, Noted> others = new LinkedHashMap<>(entries);
            entries.entrySet().stream()
                    .findFirst()
                    .ifPresent(first ->
                            others.put(
                                    first.getKey(),
                                    new Noted(
                                            List.of(),
                                            first.getValue().beside(),
                                            first.getValue().part())));
            return new Group(others);
        }
    }

    /**
     * A list.
     *
     * @param flow whether it was written with brackets
     */
    record Items(boolean flow, List<Noted> elements) implements CommentedNode {
        public Items {
            elements = List.copyOf(elements);
        }

        boolean isScalars() {
            return elements.stream().allMatch(each -> each.part() instanceof Leaf);
        }
    }

    /** A scalar or null. */
    record Leaf(Value value) implements CommentedNode {
        public Leaf {
            Objects.requireNonNull(value, "value");
        }
    }

    /** The value of a parameter. */
    record Use(String parameter) implements CommentedNode {}

    /**
     * A part with its comments, which do not count when parts are compared.
     *
     * @param above whole lines, from the #
     * @param beside empty, or the comment at the end of the line
     */
    record Noted(List<String> above, String beside, CommentedNode part) {
        public Noted {
            above = List.copyOf(above);
            Objects.requireNonNull(beside, "beside");
        }

        static Noted of(CommentedNode part) {
            return new Noted(List.of(), "", part);
        }

        Noted with(CommentedNode other) {
            return new Noted(above, beside, other);
        }

        Value value() {
            return part.toValue();
        }
    }

    /** A node without comments. */
    static CommentedNode of(Value value) {
        if (value instanceof Value.Mapping(var entries)) {
            Map<String, Noted> parts = new LinkedHashMap<>();
            entries.forEach((key, each) -> parts.put(key, Noted.of(of(each))));
            return new Group(parts);
        }
        return value instanceof Value.Sequence(var elements)
                ? new Items(false, elements.stream().map(each -> Noted.of(of(each))).toList())
                : new Leaf(value);
    }

    /** The value without its comments. */
    default Value toValue() {
        return switch (this) {
            case Group(var entries) -> {
                Map<String, Value> values = new LinkedHashMap<>();
                entries.forEach((key, each) -> values.put(key, each.value()));
                yield new Value.Mapping(values);
            }
            case Items(_, var elements) -> {
                List<Value> values = new ArrayList<>();
                elements.forEach(each -> values.add(each.value()));
                yield new Value.Sequence(values);
            }
            case Leaf(Value value) -> value;
            case Use _ -> throw new IllegalStateException("a parameter has no value of its own");
        };
    }
}
