package dev.myriarch.fleet.assignment.settings;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Detects renamed components and pipelines as Git detects renamed files: it pairs the IDs that
 * disappeared with those that appeared, the most similar first. Pure.
 */
final class ComponentRenames {
    static final String PIPELINES = "pipelines";

    /** A section comes after those that it usually refers to. */
    static final List<String> SECTIONS =
            List.of("extensions", "receivers", "processors", "exporters", "connectors", PIPELINES);

    /** Per section. Pairing takes quadratic time. */
    private static final int MAX_PAIRS = 250_000;

    private static final Comparator<Pair> BEST_FIRST =
            Comparator.comparing(Pair::sameType)
                    .thenComparing(Pair::sameAsBad)
                    .thenComparingLong(Pair::similarity)
                    .reversed()
                    .thenComparing(Pair::from)
                    .thenComparing(Pair::to);

    private ComponentRenames() {}

    /** A configuration before and after the reverted change. */
    record Change(Value good, Value bad) {}

    private record Pair(
            String from, String to, boolean sameType, boolean sameAsBad, long similarity) {}

    /**
     * @param settings values with their paths
     * @param context the instance name, and the positions in pipelines
     */
    private record Instance(String type, Value body, Set<Object> settings, Set<Object> context) {
        long similarity(Instance other) {
            return common(settings, other.settings) + common(context, other.context);
        }
    }

    /** The sections with too many changed IDs for {@link #follow}. */
    static List<String> overLimit(Value earlier, Value later) {
        return SECTIONS.stream()
                .filter(name -> {
                    Set<String> before = section(earlier, name).keySet();
                    Set<String> after = section(later, name).keySet();
                    long kept = common(before, after);
                    return (before.size() - kept) * (after.size() - kept) > MAX_PAIRS;
                })
                .toList();
    }

    /** The same change, with the IDs that {@code later} uses. */
    static Change follow(Change change, Value later) {
        Value good = change.good();
        Value bad = change.bad();
        for (String section : SECTIONS) {
            Map<String, String> ids =
                    match(
                            instances(good, section),
                            instances(bad, section),
                            instances(later, section));
            if (!ids.isEmpty()) {
                good = rename(good, List.of(), section, id -> ids.getOrDefault(id, id));
                bad = rename(bad, List.of(), section, id -> ids.getOrDefault(id, id));
            }
        }
        return new Change(good, bad);
    }

    /** The components or pipelines of a section, by ID. */
    static Map<String, Value> section(Value config, String name) {
        return (name.equals(PIPELINES) ? config.at("service") : config).at(name).entriesOrEmpty();
    }

    /** The same for all aliases of a type. Most aliases, also future ones, only add underscores. */
    static String type(String section, String id) {
        String written = id.split("/", 2)[0];
        return ComponentKind.of(section)
                .map(kind -> ComponentAliases.presentName(kind, written))
                .orElse(written)
                .replace("_", "");
    }

    private static Map<String, String> match(
            Map<String, Instance> good, Map<String, Instance> bad, Map<String, Instance> later) {
        Map<String, Instance> gone = new HashMap<>(good);
        gone.putAll(bad);
        Map<String, Instance> appeared = new HashMap<>(later);
        appeared.keySet().removeAll(gone.keySet());
        gone.keySet().removeAll(later.keySet());
        List<Pair> pairs = new ArrayList<>();
        gone.forEach((from, old) ->
                appeared.forEach((to, next) -> {
                    if (mayBeRenamed(old, next, good.containsKey(from), bad.containsKey(from))) {
                        pairs.add(
                                new Pair(
                                        from,
                                        to,
                                        old.type().equals(next.type()),
                                        bad.containsKey(from) && old.body().equals(next.body()),
                                        next.similarity(old)
                                                + next.similarity(good.getOrDefault(from, old))));
                    }
                }));
        pairs.sort(BEST_FIRST);
        Map<String, String> ids = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (Pair pair : pairs) {
            if (!ids.containsKey(pair.from()) && taken.add(pair.to())) {
                ids.put(pair.from(), pair.to());
            }
        }
        return ids;
    }

    private static boolean mayBeRenamed(
            Instance old, Instance next, boolean inGood, boolean inBad) {
        boolean sameType = old.type().equals(next.type());
        boolean sameSettings = old.settings().equals(next.settings());
        if (!inBad) {
            // The change removed it. A match can end the pin, so it has to be exact.
            return sameType && sameSettings;
        }
        if (inGood) {
            return sameType || old.similarity(next) > 0;
        }
        // The change added it, so a git revert also makes it disappear.
        return old.settings().isEmpty()
                ? sameType
                : sameSettings || (sameType && common(old.settings(), next.settings()) > 0);
    }

    private static Map<String, Instance> instances(Value config, String section) {
        Map<String, Set<Object>> positions = positions(config);
        Map<String, Instance> instances = new HashMap<>();
        section(config, section)
                .forEach((id, body) -> {
                    Set<Object> settings = new HashSet<>(ConfigLeaf.below(body));
                    Set<Object> context = new HashSet<>(positions.getOrDefault(id, Set.of()));
                    if (id.contains("/")) {
                        context.add(id.substring(id.indexOf('/')));
                    }
                    instances.put(id, new Instance(type(section, id), body, settings, context));
                });
        return instances;
    }

    private static Map<String, Set<Object>> positions(Value config) {
        Map<String, Set<Object>> positions = new HashMap<>();
        section(config, PIPELINES)
                .forEach((pipeline, body) ->
                        body.entriesOrEmpty()
                                .forEach((role, list) -> {
                                    List<String> ids = list.textsOrEmpty();
                                    for (int index = 0; index < ids.size(); index++) {
                                        Set<Object> known =
                                                positions.computeIfAbsent(
                                                        ids.get(index), _ -> new HashSet<>());
                                        known.add(List.of(pipeline, role));
                                        known.add(List.of(type(PIPELINES, pipeline), role, index));
                                    }
                                }));
        return positions;
    }

    private static Value rename(
            Value value, List<String> path, String section, UnaryOperator<String> ids) {
        return switch (value) {
            case Value.Mapping(Map<String, Value> entries) -> {
                boolean defines =
                        path.equals(
                                section.equals(PIPELINES)
                                        ? List.of("service", section)
                                        : List.of(section));
                Map<String, Value> renamed = new HashMap<>();
                entries.forEach((key, entry) ->
                        renamed.put(
                                defines ? ids.apply(key) : key,
                                rename(entry, ConfigLeaf.append(path, key), section, ids)));
                yield new Value.Mapping(renamed);
            }
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(
                            elements.stream()
                                    .map(each -> rename(each, path, section, ids))
                                    .toList());
            case Value.Text(String text) when refersTo(section, path) -> Value.of(ids.apply(text));
            default -> value;
        };
    }

    /** Any setting can name an extension, and the settings of a connector can name a pipeline. */
    private static boolean refersTo(String section, List<String> path) {
        boolean inPipeline = path.size() == 4 && path.get(1).equals(PIPELINES);
        return switch (section) {
            case "extensions" -> !inPipeline;
            case PIPELINES -> path.indexOf("connectors") == 0;
            case "connectors" -> inPipeline && !path.getLast().equals("processors");
            default -> inPipeline && path.getLast().equals(section);
        };
    }

    private static <T> long common(Set<T> some, Set<T> others) {
        return some.stream().filter(others::contains).count();
    }
}
