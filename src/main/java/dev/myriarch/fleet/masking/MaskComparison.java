package dev.myriarch.fleet.masking;

import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.blueprint.render.MaskSteps.Mask;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.masking.MaskingChange.Kind;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares the masking steps of one path by their arguments, whatever their versions and
 * statements. What a step finds is kept if any step of its entry still finds it, so renaming,
 * splitting and merging steps loses nothing. Pure.
 */
record MaskComparison(FlowSignal signal, Map<String, Mask> old, Map<String, Mask> next) {
    /**
     * What the arguments of the masking entries do. Any other list counts as exceptions, such as
     * keys to keep, and any other value as one whose change masks less.
     */
    static final Map<String, Role> ROLES =
            Map.of(
                    "find", Role.KINDS,
                    "fields", Role.FIELDS,
                    "field", Role.FIELDS,
                    "patterns", Role.PATTERNS,
                    "pattern", Role.PART,
                    "replacement", Role.FORM,
                    "source", Role.LIMIT,
                    "where", Role.LIMIT,
                    "metrics", Role.SIGNAL);

    private static final Value WHOLE_VALUE = Value.of("(?s).+");
    private static final int MAX_NAMED = 5;

    enum Role {
        KINDS,
        FIELDS,
        PATTERNS,
        /** The pattern for the part of a value that is masked. */
        PART,
        /** How a masked value looks. */
        FORM,
        /** If it is set, only some data is masked. */
        LIMIT,
        /** Turns on the signal of its name. */
        SIGNAL,
        OTHER;

        /** Whether each of its values is something to find. */
        boolean selects() {
            return this == KINDS || this == FIELDS || this == PATTERNS;
        }
    }

    /**
     * @param facts one for each value that differs
     */
    record Difference(Kind kind, String text, List<String> facts) {
        Difference about(Stream<String> values) {
            return new Difference(kind, text, values.toList());
        }
    }

    /** What becomes of all that an old step has masked. */
    Stream<Difference> ofOld(String processor) {
        Mask mask = Objects.requireNonNull(old.get(processor));
        List<Difference> found = new ArrayList<>();
        for (String key : selectors(mask)) {
            List<String> lost = missing(mask, key, next);
            List<String> instead = role(key) == Role.PATTERNS ? added(processor, key) : List.of();
            if (!lost.isEmpty()) {
                Difference difference =
                        instead.isEmpty()
                                ? difference(Kind.LOST, mask, "no longer", finds(mask, key, lost))
                                : difference(
                                        Kind.ALTERED,
                                        mask,
                                        "has",
                                        lost.size() == 1
                                                ? "an edited pattern"
                                                : lost.size() + " edited or removed patterns");
                found.add(
                        difference.about(
                                lost.stream().map(each -> fact(key, List.of(each), instead))));
            }
            for (String value : values(mask, key)) {
                // An edited pattern goes on in the same step, whose other arguments still count.
                Stream<Mask> successors =
                        lost.contains(value) && role(key) == Role.PATTERNS
                                ? Stream.ofNullable(next.get(processor))
                                : finders(mask, key, value, next);
                successors
                        .map(each -> conditions(mask, each))
                        .min(Comparator.comparingInt(MaskComparison::harm))
                        .ifPresent(found::addAll);
            }
        }
        return found.stream();
    }

    /** What a new step finds, and no old one did. */
    Stream<Difference> ofNew(String processor) {
        Mask mask = Objects.requireNonNull(next.get(processor));
        List<Difference> found = new ArrayList<>();
        for (String key : selectors(mask)) {
            List<String> gained = missing(mask, key, old);
            if (!gained.isEmpty() && !(role(key) == Role.PATTERNS && hasRemoved(processor, key))) {
                found.add(difference(Kind.GAINED, mask, "now", finds(mask, key, gained)));
            }
            // A further step can find the same in other data, or in other parts of a field.
            for (String value : values(mask, key)) {
                if (!old.containsKey(processor)
                        && !gained.contains(value)
                        && finders(mask, key, value, old)
                                .allMatch(each ->
                                        next.values().stream().anyMatch(kept -> isSame(kept, each))
                                                && harm(conditions(mask, each)) > 1)) {
                    found.add(
                            difference(
                                    Kind.GAINED, mask, "also", finds(mask, key, List.of(value))));
                }
            }
        }
        return found.stream();
    }

    private static boolean isSame(Mask one, Mask other) {
        return one.entry().equals(other.entry()) && one.arguments().equals(other.arguments());
    }

    private List<String> added(String processor, String key) {
        return Optional.ofNullable(next.get(processor))
                .map(each -> missing(each, key, old))
                .orElse(List.of());
    }

    private boolean hasRemoved(String processor, String key) {
        return Optional.ofNullable(old.get(processor))
                .filter(each -> !missing(each, key, next).isEmpty())
                .isPresent();
    }

    private static String fact(String key, List<String> from, List<String> to) {
        return key + Json.write(Value.ofTexts(from)) + Json.write(Value.ofTexts(to));
    }

    /** The differences in all but what the two steps find. */
    private List<Difference> conditions(Mask before, Mask after) {
        List<Difference> found = new ArrayList<>();

        var keys = new TreeSet<>(before.arguments().keySet());
        keys.addAll(after.arguments().keySet());
        for (String key : keys) {
            if (!values(before, key).equals(values(after, key))) {
                String fact = fact(key, values(before, key), values(after, key));
                condition(key, before, after)
                        .map(each -> each.about(Stream.of(fact)))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private Optional<Difference> condition(String key, Mask before, Mask after) {
        Value was = argument(before, key);
        Value is = argument(after, key);
        return switch (role(key)) {
            case KINDS, FIELDS, PATTERNS -> Optional.empty();
            case FORM -> Optional.of(difference(Kind.ALTERED, before, "has another", key));
            case PART ->
                    Optional.of(
                            was.equals(WHOLE_VALUE)
                                    ? difference(
                                            Kind.LOST, before, "no longer masks", "the whole value")
                                    : is.equals(WHOLE_VALUE)
                                            ? difference(
                                                    Kind.GAINED,
                                                    before,
                                                    "now masks",
                                                    "the whole value")
                                            : difference(
                                                    Kind.ALTERED,
                                                    before,
                                                    "has",
                                                    "an edited pattern"));
            case LIMIT ->
                    Optional.of(
                            values(after, key).isEmpty()
                                    ? difference(
                                            Kind.GAINED, before, "is no longer limited by", key)
                                    : difference(Kind.LOST, before, "is limited by a new", key));
            case SIGNAL ->
                    Optional.of(
                                    is.equals(Value.of(true))
                                            ? difference(Kind.GAINED, before, "now masks", key)
                                            : difference(Kind.LOST, before, "no longer masks", key))
                            .filter(_ -> key.equals(signal.text()));
            case OTHER -> other(key, before, after);
        };
    }

    /** A value that only one of two versions has is a default, and no difference. */
    private static Optional<Difference> other(String key, Mask before, Mask after) {
        Value was = argument(before, key);
        Value is = argument(after, key);
        if (was instanceof Value.Sequence || is instanceof Value.Sequence) {
            return Optional.of(
                    values(before, key).containsAll(values(after, key))
                            ? difference(Kind.ALTERED, before, "has fewer values in", key)
                            : difference(Kind.LOST, before, "has a new value in", key));
        }
        return Optional.of(difference(Kind.LOST, before, "may mask less with another", key))
                .filter(_ -> !(was instanceof Value.Null || is instanceof Value.Null));
    }

    /** Ranks the steps that could continue another: unchanged, gained, altered, lost. */
    private static int harm(List<Difference> differences) {
        return differences.stream()
                .mapToInt(each ->
                        switch (each.kind()) {
                            case GAINED -> 1;
                            case ALTERED -> 2;
                            case LOST -> 3;
                        })
                .max()
                .orElse(0);
    }

    private static List<String> missing(Mask mask, String key, Map<String, Mask> others) {
        return values(mask, key).stream()
                .filter(value -> finders(mask, key, value, others).findAny().isEmpty())
                .toList();
    }

    private static Stream<Mask> finders(
            Mask like, String key, String value, Map<String, Mask> masks) {
        return masks.values().stream()
                .filter(each -> each.entry().equals(like.entry()))
                .filter(each -> values(each, key).contains(value));
    }

    private static List<String> selectors(Mask mask) {
        return mask.arguments().keySet().stream().filter(key -> role(key).selects()).toList();
    }

    private static Role role(String key) {
        return ROLES.getOrDefault(key, Role.OTHER);
    }

    private static Value argument(Mask mask, String key) {
        return mask.arguments().getOrDefault(key, Value.ofNull());
    }

    /** Sorted, because the order of a list changes nothing. */
    private static List<String> values(Mask mask, String key) {
        Value argument = argument(mask, key);
        return (argument instanceof Value.Sequence(var all) ? all.stream() : Stream.of(argument))
                .filter(each -> !(each instanceof Value.Null))
                .map(each -> each instanceof Value.Text(String text) ? text : each.toString())
                .filter(each -> !each.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private static String finds(Mask mask, String key, List<String> values) {
        int others = values.size() - MAX_NAMED;
        String names =
                String.join(", ", values.stream().limit(MAX_NAMED).toList())
                        + (others > 0 ? " and " + others + " more" : "");
        if (role(key) == Role.PATTERNS) {
            return "finds " + patterns(values.size());
        }
        if (role(key) == Role.KINDS) {
            return "finds " + names;
        }
        return (mask.entry().equals(MaskSteps.DELETE_FIELD) ? "deletes " : "masks ")
                + (names.equals(".")
                        ? "the body"
                        : (values.size() == 1 ? "the field " : "the fields ") + names);
    }

    private static String patterns(int count) {
        return Plural.of(count, "pattern");
    }

    private static Difference difference(Kind kind, Mask mask, String verb, String object) {
        return new Difference(kind, String.join(" ", mask.name(), verb, object), List.of());
    }
}
