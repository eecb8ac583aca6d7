package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.LineEnds;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads configurations of collectors as trees. Memory and time are granted to a message by its
 * size, so a tree has to be in proportion to its text: aliases, or deep brackets that become
 * indentation, make megabytes of some hundred bytes.
 */
public final class ConfigText {
    /** Without aliases, a text has one at most. */
    private static final int NODES_FOR_A_CHARACTER = 2;

    /** How many times longer a short text may get when it is written in block style. */
    private static final int GROWTH = 32;

    /** The same for what it has beyond {@link #SHORT}. */
    private static final int LATER_GROWTH = 4;

    private static final int SHORT = 8 << 10;

    private ConfigText() {}

    /** Empty when {@code text} is not one YAML mapping within the limits. */
    public static Optional<Value.Mapping> parse(String text) {
        return value(text)
                .flatMap(value ->
                        value instanceof Value.Mapping mapping
                                ? Optional.of(mapping)
                                : Optional.empty());
    }

    /** Empty when {@code text} is not one YAML document within the limits. */
    static Optional<Value> value(String text) {
        try {
            List<YamlNode> documents = YamlReader.read(text, limits(text));
            return documents.size() == 1
                    ? Optional.of(documents.getFirst().toValue())
                            .filter(tree -> roomLeft(tree, 0, room(text)) >= 0)
                    : Optional.empty();
        } catch (YamlException | IllegalArgumentException notOurYaml) {
            return Optional.empty();
        }
    }

    private static YamlLimits limits(String text) {
        YamlLimits most = YamlLimits.defaults();
        long nodes = NODES_FOR_A_CHARACTER * (text.length() + 1L);
        return new YamlLimits(
                most.maximumBytes(),
                most.maximumDepth(),
                (int) Math.min(nodes, most.maximumNodes()));
    }

    private static long room(String text) {
        long first = Math.min(text.length(), SHORT);
        return GROWTH * first + LATER_GROWTH * (text.length() - first);
    }

    /** About what remains of {@code room} characters once it is written; negative for none. */
    private static long roomLeft(Value value, int indent, long room) {
        if (room < 0) {
            return room;
        }
        long left = room - indent;
        if (value instanceof Value.Text(String text)) {
            left -= written(text, indent);
        } else if (value instanceof Value.Sequence(List<Value> elements)) {
            for (Value element : elements) {
                left = roomLeft(element, indent + 2, left);
            }
        } else if (value instanceof Value.Mapping(Map<String, Value> entries)) {
            for (Map.Entry<String, Value> entry : entries.entrySet()) {
                if (left < 0) {
                    break;
                }
                left =
                        roomLeft(
                                entry.getValue(),
                                indent + 2,
                                left - written(entry.getKey(), indent));
            }
        }
        return left;
    }

    /** Each of its lines is indented. */
    private static long written(String text, int indent) {
        long length = text.length();
        for (int at = 0; at < text.length(); at++) {
            if (LineEnds.isLineEnd(text.charAt(at))) {
                length += indent;
            }
        }
        return length;
    }
}
