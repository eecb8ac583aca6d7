package dev.myriarch.app.alias.settings;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.Entry;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and changes a settings file by dotted paths. Nodes keep their positions. */
final class SettingsTree {
    private SettingsTree() {}

    static Optional<YamlNode> get(YamlNode root, String path) {
        Optional<YamlNode> node = Optional.of(root);
        for (String key : path.split("\\.")) {
            node =
                    node.flatMap(each ->
                            each instanceof MappingNode map ? map.get(key) : Optional.empty());
        }
        return node;
    }

    /** Also removes the sections that have no other key. */
    static MappingNode without(MappingNode root, String path) {
        String[] steps = path.split("\\.", 2);
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : root.entries()) {
            if (!entry.name().equals(steps[0])) {
                entries.add(entry);
            } else if (steps.length > 1 && entry.value() instanceof MappingNode section) {
                MappingNode rest = without(section, steps[1]);
                if (!rest.entries().isEmpty()) {
                    entries.add(new Entry(entry.key(), rest));
                }
            } else if (steps.length > 1 && !isNull(entry.value())) {
                entries.add(entry);
            }
        }
        return new MappingNode(root.position(), root.flow(), entries);
    }

    /** A section on the path that is not a map is left as it is, for the decoder to report. */
    static MappingNode with(MappingNode root, String path, YamlNode value) {
        String[] steps = path.split("\\.", 2);
        YamlNode child = value;
        if (steps.length > 1) {
            YamlNode section =
                    root.get(steps[0])
                            .filter(node -> !isNull(node))
                            .orElse(mapping(value.position(), List.of()));
            child = section instanceof MappingNode map ? with(map, steps[1], value) : section;
        }
        List<Entry> entries = new ArrayList<>(root.entries());
        entries.removeIf(entry -> entry.name().equals(steps[0]));
        entries.add(entry(steps[0], child));
        return new MappingNode(root.position(), root.flow(), entries);
    }

    static boolean isNull(YamlNode node) {
        return node instanceof ScalarNode scalar && scalar.isNull();
    }

    static Optional<String> textOf(YamlNode node) {
        return node.toValue() instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty();
    }

    static ScalarNode text(Position position, String text) {
        return new ScalarNode(position, text, Value.of(text), YamlNode.Style.DOUBLE_QUOTED);
    }

    static Entry entry(String key, YamlNode value) {
        return new Entry(text(value.position(), key), value);
    }

    static MappingNode mapping(Position position, List<Entry> entries) {
        return new MappingNode(position, false, entries);
    }

    static SequenceNode sequence(Position position, List<YamlNode> elements) {
        return new SequenceNode(position, false, elements);
    }
}
