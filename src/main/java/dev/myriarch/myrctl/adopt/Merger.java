package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.adopt.CommentedNode.Noted;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds what similar configurations have in common. Values that differ become parameters, parts
 * that only some have become fragments. Lists and kinds of values that cannot be merged are
 * replaced as a whole, as the rendering does. Confined to one merge.
 */
final class Merger {
    private static final String SERVICE = "service";

    private final Names names = new Names();
    private final Map<Set<Integer>, CommentedNode.Group> layers = new LinkedHashMap<>();
    private final List<ExtractedParameter> settings = new ArrayList<>();

    /**
     * @param layers by the numbers of the configurations that have them, those of more first, so
     *     that a part of few wins over one of many
     * @param names those that are taken
     */
    record Merged(
            Map<Set<Integer>, CommentedNode.Group> layers,
            List<ExtractedParameter> settings,
            Names names) {}

    static Merged merge(List<CommentedNode.Group> configurations) {
        Merger merger = new Merger();
        Map<Integer, Noted> variants = new TreeMap<>();
        for (CommentedNode.Group each : configurations) {
            variants.put(variants.size(), Noted.of(each));
        }
        merger.layers.put(Set.copyOf(variants.keySet()), CommentedNode.Group.EMPTY);
        merger.place(List.of(), variants);
        Map<Set<Integer>, CommentedNode.Group> ordered = new LinkedHashMap<>();
        merger.layers.entrySet().stream()
                .sorted((one, other) -> other.getKey().size() - one.getKey().size())
                .forEach(entry -> ordered.put(entry.getKey(), entry.getValue()));
        return new Merged(ordered, merger.settings, merger.names);
    }

    /**
     * Puts what stands at a path into the layers.
     *
     * @param variants by the number of the configuration, of those that have the path
     */
    private void place(List<String> path, Map<Integer, Noted> variants) {
        Noted first = variants.values().iterator().next();
        if (!path.isEmpty() && isSame(variants)) {
            put(variants.keySet(), path, first);
        } else if (all(variants, CommentedNode.Group.class)) {
            if (!path.isEmpty()) {
                put(variants.keySet(), path, first.with(CommentedNode.Group.EMPTY));
            }
            placeEntries(path, variants);
        } else {
            Optional<Noted> common = common(path, variants);
            if (common.isPresent()) {
                put(variants.keySet(), path, common.get());
            } else {
                placeByStructure(path, variants);
            }
        }
    }

    /** Holds two values at a time: a copy of every configuration would double the memory. */
    private static boolean isSame(Map<Integer, Noted> variants) {
        Value first = variants.values().iterator().next().value();
        return variants.values().stream().allMatch(each -> each.value().equals(first));
    }

    /** One host with a longer list must not cost each of the other hosts a fragment. */
    private void placeByStructure(List<String> path, Map<Integer, Noted> variants) {
        long distinct = variants.values().stream().map(Noted::value).distinct().count();
        Map<Object, Map<Integer, Noted>> byStructure = new LinkedHashMap<>();
        variants.forEach((number, each) ->
                byStructure
                        .computeIfAbsent(
                                each.part() instanceof CommentedNode.Group
                                        ? "map"
                                        : structure(each.part()),
                                _ -> new TreeMap<>())
                        .put(number, each));
        if (isWiring(path) || byStructure.size() == 1 || byStructure.size() == distinct) {
            placeWhole(path, variants);
        } else {
            byStructure.values().forEach(each -> place(path, each));
        }
    }

    /** Equal for nodes that differ only in what a parameter can hold. */
    private static Object structure(CommentedNode node) {
        return switch (node) {
            case CommentedNode.Group(var entries) -> {
                Map<String, Object> structures = new TreeMap<>();
                entries.forEach((key, each) -> structures.put(key, structure(each.part())));
                yield structures;
            }
            case CommentedNode.Items items when !items.isScalars() ->
                    items.elements().stream().map(each -> structure(each.part())).toList();
            case CommentedNode.Items _, CommentedNode.Leaf _, CommentedNode.Use _ ->
                    node.toValue().typeName();
        };
    }

    /** Lists of pipelines and extensions stay readable: a fragment names them as a whole. */
    private static boolean isWiring(List<String> path) {
        return path.getFirst().equals(SERVICE) && !path.contains("telemetry");
    }

    private void placeEntries(List<String> path, Map<Integer, Noted> variants) {
        Map<String, Map<Integer, Noted>> byKey = new LinkedHashMap<>();
        variants.forEach((number, each) ->
                ((CommentedNode.Group) each.part())
                        .entries()
                        .forEach((key, value) ->
                                byKey.computeIfAbsent(key, _ -> new TreeMap<>())
                                        .put(number, value)));
        byKey.forEach((key, each) -> place(Names.join(path, key), each));
    }

    /** Each configuration its own value; where they can replace each other, the usual one below. */
    private void placeWhole(List<String> path, Map<Integer, Noted> variants) {
        Map<Value, Map<Integer, Noted>> byValue = new LinkedHashMap<>();
        variants.forEach((number, each) ->
                byValue.computeIfAbsent(each.value(), _ -> new TreeMap<>()).put(number, each));
        boolean replaceable = byValue.keySet().stream().noneMatch(Value.Mapping.class::isInstance);
        Map<Integer, Noted> usual = usual(byValue);
        if (replaceable) {
            put(variants.keySet(), path, usual.values().iterator().next());
        }
        for (Map<Integer, Noted> each : byValue.values()) {
            if (!replaceable || !each.equals(usual)) {
                put(each.keySet(), path, each.values().iterator().next());
            }
        }
    }

    /**
     * The value for the base: a list that all others only add to, so that nothing is named there
     * that only a fragment defines, else the one that most have.
     */
    private static Map<Integer, Noted> usual(Map<Value, Map<Integer, Noted>> byValue) {
        for (Map.Entry<Value, Map<Integer, Noted>> each : byValue.entrySet()) {
            if (each.getKey() instanceof Value.Sequence(var elements)
                    && byValue.keySet().stream()
                            .allMatch(other ->
                                    other instanceof Value.Sequence(var more)
                                            && new HashSet<>(more).containsAll(elements))) {
                return each.getValue();
            }
        }
        return byValue.values().stream()
                .reduce((one, other) -> other.size() > one.size() ? other : one)
                .orElseThrow();
    }

    /** One part for all that differs only in parameters; empty when there is none. */
    private Optional<Noted> common(List<String> path, Map<Integer, Noted> variants) {
        return isCommon(path, variants)
                ? Optional.of(withParameters(path, variants))
                : Optional.empty();
    }

    private static boolean isCommon(List<String> path, Map<Integer, Noted> variants) {
        Noted first = variants.values().iterator().next();
        if (isSame(variants)) {
            return true;
        }
        if (all(variants, CommentedNode.Leaf.class) || isListParameter(path, variants)) {
            return variants.values().stream()
                                    .map(each -> ExtractedParameter.type(each.value()))
                                    .distinct()
                                    .count()
                            == 1
                    && ExtractedParameter.type(first.value()).isPresent();
        }
        if (isWiring(path)) {
            return false;
        }
        return switch (first.part()) {
            case CommentedNode.Items(_, var elements) -> {
                boolean sameLength =
                        all(variants, CommentedNode.Items.class)
                                && variants.values().stream()
                                        .allMatch(each -> elements(each).size() == elements.size());
                boolean alike = sameLength;
                for (int at = 0; alike && at < elements.size(); at++) {
                    alike = isCommon(path, elementsAt(variants, at));
                }
                yield alike;
            }
            case CommentedNode.Group(var entries) ->
                    all(variants, CommentedNode.Group.class)
                            && variants.values().stream()
                                    .allMatch(
                                            each -> entries(each).keySet().equals(entries.keySet()))
                            && entries.keySet().stream()
                                    .allMatch(key ->
                                            isCommon(
                                                    Names.join(path, key),
                                                    entriesAt(variants, key)));
            case CommentedNode.Leaf _, CommentedNode.Use _ -> false;
        };
    }

    private static boolean isListParameter(List<String> path, Map<Integer, Noted> variants) {
        return !isWiring(path)
                && variants.values().stream()
                        .allMatch(each ->
                                each.part() instanceof CommentedNode.Items items
                                        && items.isScalars());
    }

    private Noted withParameters(List<String> path, Map<Integer, Noted> variants) {
        Noted first = variants.values().iterator().next();
        if (isSame(variants)) {
            return first;
        }
        if (all(variants, CommentedNode.Leaf.class) || isListParameter(path, variants)) {
            return first.with(new CommentedNode.Use(parameter(path, variants)));
        }
        return switch (first.part()) {
            case CommentedNode.Items(boolean flow, var elements) -> {
                List<Noted> common = new ArrayList<>();
                for (int at = 0; at < elements.size(); at++) {
                    Map<Integer, Noted> each = elementsAt(variants, at);
                    common.add(withParameters(Names.ofElement(path, each.values()), each));
                }
                yield first.with(new CommentedNode.Items(flow, common));
            }
            case CommentedNode.Group(var entries) -> {
                Map<String, Noted> common = new LinkedHashMap<>();
                entries.keySet()
                        .forEach(key ->
                                common.put(
                                        key,
                                        withParameters(
                                                Names.join(path, key), entriesAt(variants, key))));
                yield first.with(new CommentedNode.Group(common));
            }
            case CommentedNode.Leaf _, CommentedNode.Use _ ->
                    throw new IllegalStateException("isCommon was not asked");
        };
    }

    /** The same parameter for texts that differ alike in several places, such as a region. */
    private String parameter(List<String> path, Map<Integer, Noted> variants) {
        Map<Integer, Value> values = new TreeMap<>();
        variants.forEach((number, each) -> values.put(number, each.value()));
        if (Names.isTelling(values.values())) {
            for (ExtractedParameter each : settings) {
                if (each.values().equals(values)) {
                    return each.name();
                }
            }
        }
        ExtractedParameter setting =
                new ExtractedParameter(
                        names.parameter(path),
                        String.join("::", path),
                        values,
                        layers.keySet().iterator().next().equals(values.keySet()));
        settings.add(setting);
        return setting.name();
    }

    private void put(Set<Integer> owners, List<String> path, Noted part) {
        layers.merge(
                Set.copyOf(owners),
                put(CommentedNode.Group.EMPTY, path, part),
                (before, _) -> put(before, path, part));
    }

    private static CommentedNode.Group put(
            CommentedNode.Group group, List<String> path, Noted part) {
        Map<String, Noted> entries = new LinkedHashMap<>(group.entries());
        String key = path.getFirst();
        Noted before = entries.getOrDefault(key, Noted.of(CommentedNode.Group.EMPTY));
        if (path.size() == 1) {
            entries.put(key, part);
        } else {
            CommentedNode.Group inner =
                    before.part() instanceof CommentedNode.Group found
                            ? found
                            : CommentedNode.Group.EMPTY;
            entries.put(key, before.with(put(inner, path.subList(1, path.size()), part)));
        }
        return new CommentedNode.Group(entries);
    }

    private static boolean all(Map<Integer, Noted> variants, Class<? extends CommentedNode> type) {
        return variants.values().stream().allMatch(each -> type.isInstance(each.part()));
    }

    private static List<Noted> elements(Noted list) {
        return ((CommentedNode.Items) list.part()).elements();
    }

    private static Map<String, Noted> entries(Noted group) {
        return ((CommentedNode.Group) group.part()).entries();
    }

    private static Map<Integer, Noted> elementsAt(Map<Integer, Noted> variants, int at) {
        Map<Integer, Noted> found = new TreeMap<>();
        variants.forEach((number, each) -> found.put(number, elements(each).get(at)));
        return found;
    }

    private static Map<Integer, Noted> entriesAt(Map<Integer, Noted> variants, String key) {
        Map<Integer, Noted> found = new TreeMap<>();
        variants.forEach((number, each) -> {
            Noted entry = entries(each).get(key);
            if (entry != null) {
                found.put(number, entry);
            }
        });
        return found;
    }
}
