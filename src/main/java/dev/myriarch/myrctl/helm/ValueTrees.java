package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.AmbiguousScalars;
import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.Entry;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reads and changes Helm values without losing their places in the file. Pure. */
final class ValueTrees {
    private ValueTrees() {}

    static MappingNode empty(Position position) {
        return new MappingNode(position, true, List.of());
    }

    /** The field if it is a map. Anything else that is set adds a gap. */
    static MappingNode of(Field field, String name, List<String> gaps) {
        if (field.node() instanceof MappingNode map) {
            return map;
        }
        if (field.isSet()) {
            gaps.add(field.says(name + " is not a map of Helm values"));
        }
        return empty(field.position());
    }

    /** Keys and values. */
    static List<ScalarNode> scalars(YamlNode node) {
        List<ScalarNode> found = new ArrayList<>();
        AmbiguousScalars.forEachScalar(node, "", (_, scalar) -> found.add(scalar));
        return found;
    }

    /** Changes every place, and every text including the keys. */
    static YamlNode map(YamlNode node, UnaryOperator<Position> move, UnaryOperator<String> change) {
        Position position = move.apply(node.position());
        return switch (node) {
            case MappingNode(_, boolean flow, var entries) ->
                    new MappingNode(
                            position,
                            flow,
                            entries.stream()
                                    .map(each ->
                                            new Entry(
                                                    (ScalarNode) map(each.key(), move, change),
                                                    map(each.value(), move, change)))
                                    .toList());
            case SequenceNode(_, boolean flow, var elements) ->
                    new SequenceNode(
                            position,
                            flow,
                            elements.stream().map(each -> map(each, move, change)).toList());
            case ScalarNode(_, String text, Value value, var style) ->
                    new ScalarNode(
                            position,
                            change.apply(text),
                            value instanceof Value.Text(String old)
                                    ? Value.of(change.apply(old))
                                    : value,
                            style);
        };
    }

    /** The number of its maps, lists and scalar values. */
    static int size(YamlNode node) {
        return switch (node) {
            case MappingNode map ->
                    1 + map.entries().stream().mapToInt(each -> size(each.value())).sum();
            case SequenceNode list -> 1 + list.elements().stream().mapToInt(ValueTrees::size).sum();
            case ScalarNode _ -> 1;
        };
    }
}
