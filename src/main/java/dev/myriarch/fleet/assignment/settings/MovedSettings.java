package dev.myriarch.fleet.assignment.settings;

import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds values of a reverted change that a later configuration has at a new path.
 *
 * <p>An equal value alone proves little: {@code 30s} is everywhere. It takes two of these signs:
 * the same key; the same component type; a distinctive value, such as a URL or an expression; and
 * an old path that is gone, although a {@code git revert} would have kept it. Pure.
 */
final class MovedSettings {
    /** Words, durations, sizes and component IDs. */
    private static final Pattern COMMON_TEXT = Pattern.compile("[\\w-]+(/[\\w-]+)?|.{0,5}");

    private MovedSettings() {}

    /**
     * @param key empty for any
     * @param type empty for any
     */
    private record Match(Value value, List<String> key, List<String> type) {}

    /** Returns paths of {@code later}. */
    static List<List<String>> find(Value good, Value bad, Value later) {
        Set<ConfigLeaf> before = leaves(good);
        Set<ConfigLeaf> reverted = leaves(bad);
        Set<ConfigLeaf> after = leaves(later);
        Set<List<String>> gone =
                before.stream()
                        .map(ConfigLeaf::path)
                        .collect(Collectors.toCollection(HashSet::new));
        after.forEach(leaf -> gone.remove(leaf.path()));
        Set<Match> suspect = new HashSet<>();
        for (ConfigLeaf leaf : reverted) {
            if (!before.contains(leaf)) {
                int signs =
                        (gone.contains(leaf.path()) ? 1 : 0)
                                + (isDistinctive(leaf.value()) ? 1 : 0);
                suspect.addAll(matches(leaf, signs));
            }
        }
        return after.stream()
                .filter(leaf -> !before.contains(leaf) && !reverted.contains(leaf))
                .filter(leaf -> matches(leaf, 2).stream().anyMatch(suspect::contains))
                .map(ConfigLeaf::path)
                .toList();
    }

    /** What another leaf needs in common with this one, given the signs that are already known. */
    private static List<Match> matches(ConfigLeaf leaf, int signs) {
        List<String> path = leaf.path();
        List<String> type = type(path);
        // "enabled: true" has a meaning only with its parent.
        int keys = path.getLast().equals("enabled") && path.size() > 3 ? 2 : 1;
        List<String> key = path.size() == 2 ? type : path.subList(path.size() - keys, path.size());
        List<Match> matches = new ArrayList<>(List.of(new Match(leaf.value(), key, type)));
        if (signs >= 1) {
            matches.add(new Match(leaf.value(), key, List.of()));
            matches.add(new Match(leaf.value(), List.of(), type));
        }
        if (signs >= 2) {
            matches.add(new Match(leaf.value(), List.of(), List.of()));
        }
        return matches;
    }

    /** The section and the type of a component, or the signal of a pipeline. */
    private static List<String> type(List<String> path) {
        int section = path.indexOf(ComponentRenames.PIPELINES) == 1 ? 1 : 0;
        return path.size() < section + 2
                ? path
                : List.of(
                        path.get(section),
                        ComponentRenames.type(path.get(section), path.get(section + 1)));
    }

    /** A whole component counts as one value too: its copy also lacks what the change removed. */
    private static Set<ConfigLeaf> leaves(Value config) {
        Set<ConfigLeaf> leaves = new HashSet<>(ConfigLeaf.below(config));
        for (ComponentKind kind : ComponentKind.values()) {
            ComponentRenames.section(config, kind.plural())
                    .forEach((id, body) ->
                            leaves.add(new ConfigLeaf(List.of(kind.plural(), id), body)));
        }
        return leaves;
    }

    private static boolean isDistinctive(Value value) {
        return value instanceof Value.Text(String text) && !COMMON_TEXT.matcher(text).matches();
    }
}
