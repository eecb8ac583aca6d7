package dev.myriarch.fleet.agent.drift;

import dev.myriarch.fleet.agent.drift.ConfigComparison.Change;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Counts;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Kind;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Mode;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Row;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes pairs of values as rows of YAML, and counts them. Confined to one comparison. */
final class ConfigRowWriter {
    private final List<Row> rows = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();

    /** The levels of indentation at which the next line of each side starts a list entry. */
    private final BitSet leftDashes = new BitSet();

    private final BitSet rightDashes = new BitSet();

    private int changed;
    private int removed;
    private int added;

    /**
     * A value on one side.
     *
     * @param key null for a list entry and for the root
     */
    record Node(@Nullable String key, Value value) {
        boolean isLeaf() {
            return switch (value) {
                case Value.Mapping(Map<String, Value> entries) -> entries.isEmpty();
                case Value.Sequence(List<Value> elements) -> elements.isEmpty();
                case Value.Text _, Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> true;
            };
        }

        /** A list entry with children has no line: its first child follows the dash. */
        boolean hasLine() {
            return key != null || isLeaf();
        }
    }

    void startListEntry(boolean left, boolean right, int depth) {
        leftDashes.set(depth, left);
        rightDashes.set(depth, right);
    }

    void write(Kind kind, @Nullable Node left, @Nullable Node right, ConfigPath path, int depth) {
        rows.add(new Row(kind, line(left, leftDashes, depth), line(right, rightDashes, depth)));
        if (kind == Kind.CHANGED && left != null && right != null) {
            changed++;
            if (changes.size() < ConfigComparison.MAX_CHANGES) {
                changes.add(
                        new Change(ConfigProofBuilder.cut(path.text()), brief(left), brief(right)));
            }
        } else if (kind == Kind.REMOVED || kind == Kind.OMITTED) {
            removed += left != null && left.isLeaf() ? 1 : 0;
        } else if (kind == Kind.ADDED || kind == Kind.EXTRA) {
            added += right != null && right.isLeaf() ? 1 : 0;
        }
    }

    ConfigComparison result(Optional<DriftFindings> findings) {
        return new ConfigComparison(
                findings.isPresent() ? Mode.DRIFT : Mode.EXACT,
                findings.map(DriftFindings::proof),
                List.copyOf(rows),
                new Counts(changed, removed, added),
                findings.isPresent() ? List.of() : List.copyOf(changes));
    }

    private static String brief(Node node) {
        return ConfigProofBuilder.cut(
                node.isLeaf() ? inline(node.value()) : ScalarComparator.text(node.value()));
    }

    private static Optional<String> line(@Nullable Node node, BitSet dashes, int depth) {
        if (node == null) {
            return Optional.empty();
        }
        StringBuilder line = new StringBuilder();
        for (int level = 0; level < depth; level++) {
            line.append(dashes.get(level) ? "- " : "  ");
        }
        dashes.clear();
        String key = node.key();
        if (key != null) {
            line.append(inline(Value.of(key))).append(node.isLeaf() ? ": " : ":");
        }
        return Optional.of(line.append(node.isLeaf() ? inline(node.value()) : "").toString());
    }

    /** Canonical YAML; a JSON string where that would take several lines. */
    private static String inline(Value leaf) {
        String yaml = new String(CanonicalYaml.write(leaf), StandardCharsets.UTF_8);
        return yaml.indexOf('\n') == yaml.length() - 1 ? yaml.stripTrailing() : Json.write(leaf);
    }
}
