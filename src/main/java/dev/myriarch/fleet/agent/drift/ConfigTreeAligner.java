package dev.myriarch.fleet.agent.drift;

import dev.myriarch.fleet.agent.drift.ConfigComparison.Kind;
import dev.myriarch.fleet.agent.drift.ConfigRowWriter.Node;
import dev.myriarch.lib.base.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lays out two configurations side by side, with keys sorted. With findings it does not compare
 * values: a row is a difference only if {@link EffectiveConfigComparator} found one at its path.
 * Without findings, any unequal value is a difference. Confined to one comparison.
 */
final class ConfigTreeAligner {
    private final ConfigRowWriter rows = new ConfigRowWriter();
    private final Optional<DriftFindings> findings;

    /**
     * @param inherited the match of an enclosing value that only one side has, or of a list entry
     */
    private record Location(ConfigPath path, int depth, Optional<ValueMatch> inherited) {
        Location at(ConfigPath other) {
            return new Location(other, depth, inherited);
        }

        Location indented() {
            return new Location(path, depth + 1, inherited);
        }

        Location marked(ValueMatch match) {
            return new Location(path, depth, Optional.of(match));
        }
    }

    private ConfigTreeAligner(Optional<DriftFindings> findings) {
        this.findings = findings;
    }

    static ConfigComparison align(
            Value.Mapping left, Value.Mapping right, Optional<DriftFindings> findings) {
        ConfigTreeAligner aligner = new ConfigTreeAligner(findings);
        aligner.children(left, right, new Location(new ConfigPath(List.of()), 0, Optional.empty()));
        return aligner.rows.result(findings);
    }

    private void pair(@Nullable Node left, @Nullable Node right, Location at) {
        Node leftLine = left != null && left.hasLine() ? left : null;
        Node rightLine = right != null && right.hasLine() ? right : null;
        if (leftLine != null || rightLine != null) {
            rows.write(kind(leftLine, rightLine, at), leftLine, rightLine, at.path(), at.depth());
        }
        boolean keyed =
                (left != null && left.key() != null) || (right != null && right.key() != null);
        Location below = keyed ? at.indented() : at;
        if ((left == null || right == null) && match(at) != ValueMatch.SAME) {
            below = below.marked(match(at));
        }
        children(
                left == null ? Value.ofNull() : left.value(),
                right == null ? Value.ofNull() : right.value(),
                below);
    }

    private ValueMatch match(Location at) {
        return at.inherited()
                .or(() -> findings.map(found -> found.at(at.path())))
                .orElse(ValueMatch.SAME);
    }

    private Kind kind(@Nullable Node left, @Nullable Node right, Location at) {
        ValueMatch match = match(at);
        boolean exact = findings.isEmpty();
        if (left == null) {
            return exact || match == ValueMatch.DIFFERENT ? Kind.ADDED : Kind.EXTRA;
        }
        if (right == null) {
            if (exact || match == ValueMatch.DIFFERENT) {
                return Kind.REMOVED;
            }
            return match == ValueMatch.UNSURE ? Kind.UNCERTAIN : Kind.OMITTED;
        }
        if (exact) {
            boolean same =
                    (left.isLeaf() || right.isLeaf())
                            ? left.value().equals(right.value())
                            : left.value().getClass() == right.value().getClass();
            return same ? Kind.SAME : Kind.CHANGED;
        }
        if (!left.isLeaf()) {
            return Kind.SAME;
        }
        return switch (match) {
            case DIFFERENT -> Kind.CHANGED;
            case UNSURE -> Kind.UNCERTAIN;
            case SAME -> findings.get().leftOut().contains(at.path()) ? Kind.OMITTED : Kind.SAME;
        };
    }

    private void children(Value left, Value right, Location at) {
        if (findings.isPresent() && NameValuePairs.apply(left, left, right)) {
            nameValuePairs(left, right, at);
            return;
        }
        mapping(entries(left), entries(right), at, at.path()::with, false);
        List<Value> lefts = left.elementsOrEmpty();
        List<Value> rights = right.elementsOrEmpty();
        ScalarListMatcher.Pairing pairing =
                findings.map(found -> found.lists().get(at.path())).orElse(null);
        if (findings.isEmpty()) {
            exactList(lefts, rights, at);
        } else if (pairing != null && pairing.positions().size() == lefts.size()) {
            scalarList(lefts, rights, pairing, at);
        } else {
            byPosition(lefts, 0, lefts.size(), rights, 0, rights.size(), at);
        }
    }

    private void mapping(
            Map<String, Value> offered,
            Map<String, Value> right,
            Location at,
            Function<String, ConfigPath> paths,
            boolean ignoreCase) {
        Map<String, Value> left = findings.isPresent() ? nested(offered, right) : offered;
        Map<String, String> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (ignoreCase) {
            right.keySet().forEach(key -> anyCase.put(key, key));
        }
        Map<String, String> partners = new HashMap<>();
        for (String key : left.keySet()) {
            String other = findings.isPresent() && at.path().isSection() ? ConfigPath.id(key) : key;
            partners.put(key, right.containsKey(key) ? key : anyCase.getOrDefault(key, other));
        }
        Set<String> keys = new TreeSet<>(right.keySet());
        partners.values().forEach(keys::remove);
        keys.addAll(left.keySet());
        for (String key : keys) {
            pair(
                    node(key, left),
                    node(partners.getOrDefault(key, key), right),
                    at.at(paths.apply(key)));
        }
    }

    /** Rewrites the key {@code a::b} as {@code b} below {@code a} where the report has it there. */
    private static Map<String, Value> nested(Map<String, Value> left, Map<String, Value> right) {
        Map<String, Value> nested = new LinkedHashMap<>(left);
        left.forEach((key, value) -> {
            int split = key.indexOf("::");
            if (split < 0 || right.containsKey(key)) {
                return;
            }
            String head = key.substring(0, split);
            if (right.get(head) instanceof Value.Mapping) {
                Map<String, Value> below =
                        new LinkedHashMap<>(entries(nested.getOrDefault(head, Value.ofNull())));
                below.put(key.substring(split + 2), value);
                nested.remove(key);
                nested.put(head, new Value.Mapping(below));
            }
        });
        return nested;
    }

    /** A map and a list of pairs are both shown as maps; two lists stay lists. */
    private void nameValuePairs(Value left, Value right, Location at) {
        if (left instanceof Value.Mapping || right instanceof Value.Mapping) {
            mapping(NameValuePairs.of(left), NameValuePairs.of(right), at, at.path()::with, true);
            return;
        }
        Map<String, Value> unpaired = new LinkedHashMap<>();
        Map<String, String> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Value pair : right.elementsOrEmpty()) {
            unpaired.put(name(pair), pair);
            anyCase.put(name(pair), name(pair));
        }
        Map<String, Value> reported = Map.copyOf(unpaired);
        for (Value pair : left.elementsOrEmpty()) {
            String name = name(pair);
            String partner = reported.containsKey(name) ? name : anyCase.getOrDefault(name, name);
            ConfigPath path = at.path().with(name);
            Value other = reported.get(partner);
            unpaired.remove(partner);
            if (other == null) {
                entry(pair, null, at.at(path));
            } else {
                rows.startListEntry(true, true, at.depth());
                mapping(
                        entries(pair),
                        entries(other),
                        at.indented(),
                        field -> field.equals("value") ? path : path.with(field),
                        false);
            }
        }
        unpaired.values().forEach(pair -> entry(null, pair, at.marked(ValueMatch.SAME)));
    }

    /** Each side keeps its order, so an entry that has moved takes two rows. */
    private void scalarList(
            List<Value> left, List<Value> right, ScalarListMatcher.Pairing pairing, Location at) {
        boolean certain = match(at) == ValueMatch.DIFFERENT;
        boolean misordered = certain && !pairing.ordered() && at.path().isOrdered();
        Set<Integer> paired = pairing.positions().stream().collect(Collectors.toSet());
        int next = 0;
        for (int i = 0; i <= left.size(); i++) {
            int position = i < left.size() ? pairing.positions().get(i) : right.size();
            for (; next < position; next++) {
                if (paired.contains(next)) {
                    moved(null, right.get(next), misordered ? Kind.ADDED : Kind.SAME, at);
                } else {
                    entry(null, right.get(next), at.marked(ValueMatch.SAME));
                }
            }
            if (i == left.size()) {
                return;
            }
            if (position == next) {
                entry(left.get(i), right.get(next++), at.marked(ValueMatch.SAME));
            } else if (position >= 0) {
                moved(left.get(i), null, misordered ? Kind.REMOVED : Kind.SAME, at);
            } else {
                boolean missing = certain && pairing.unpaired().get(i) == ValueMatch.DIFFERENT;
                entry(
                        left.get(i),
                        null,
                        at.marked(missing ? ValueMatch.DIFFERENT : ValueMatch.UNSURE));
            }
        }
    }

    private void moved(@Nullable Value left, @Nullable Value right, Kind kind, Location at) {
        rows.startListEntry(left != null, right != null, at.depth());
        rows.write(kind, node(left), node(right), at.path(), at.depth() + 1);
    }

    /** Equal entries in the same order are anchors; the entries between them pair by position. */
    private void exactList(List<Value> left, List<Value> right, Location at) {
        Map<Value, Deque<Integer>> positions = new HashMap<>();
        for (int i = 0; i < right.size(); i++) {
            positions.computeIfAbsent(right.get(i), _ -> new ArrayDeque<>()).add(i);
        }
        int leftFrom = 0;
        int rightFrom = 0;
        for (int i = 0; i < left.size(); i++) {
            Deque<Integer> equal = positions.getOrDefault(left.get(i), new ArrayDeque<>());
            while (!equal.isEmpty() && equal.getFirst() < rightFrom) {
                equal.removeFirst();
            }
            if (!equal.isEmpty()) {
                int anchor = equal.removeFirst();
                byPosition(left, leftFrom, i, right, rightFrom, anchor, at);
                byPosition(left, i, i + 1, right, anchor, anchor + 1, at);
                leftFrom = i + 1;
                rightFrom = anchor + 1;
            }
        }
        byPosition(left, leftFrom, left.size(), right, rightFrom, right.size(), at);
    }

    private void byPosition(
            List<Value> left,
            int leftFrom,
            int leftTo,
            List<Value> right,
            int rightFrom,
            int rightTo,
            Location at) {
        for (int i = leftFrom, j = rightFrom; i < leftTo || j < rightTo; i++, j++) {
            entry(
                    i < leftTo ? left.get(i) : null,
                    j < rightTo ? right.get(j) : null,
                    at.at(at.path().with(String.valueOf(i))));
        }
    }

    private void entry(@Nullable Value left, @Nullable Value right, Location at) {
        rows.startListEntry(left != null, right != null, at.depth());
        pair(node(left), node(right), at.indented());
    }

    private static @Nullable Node node(@Nullable Value entry) {
        return entry == null ? null : new Node(null, entry);
    }

    private static @Nullable Node node(String key, Map<String, Value> entries) {
        Value value = entries.get(key);
        return value == null ? null : new Node(key, value);
    }

    private static String name(Value pair) {
        return ScalarComparator.text(pair.at("name"));
    }

    private static Map<String, Value> entries(Value value) {
        return value instanceof Value.Mapping(Map<String, Value> entries) ? entries : Map.of();
    }
}
