package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.List;
import java.util.Optional;

/** A field of a Kubernetes object. One that is absent is null, at the place of its parent. */
record Field(YamlNode node) {
    private static final int MAX_SHOWN = 200;

    Field at(String... path) {
        YamlNode found = node;
        for (String key : path) {
            YamlNode absent =
                    new YamlNode.ScalarNode(
                            found.position(), "", Value.ofNull(), YamlNode.Style.PLAIN);
            found =
                    found instanceof YamlNode.MappingNode map
                            ? map.get(key).orElse(absent)
                            : absent;
        }
        return new Field(found);
    }

    Field or(Field other) {
        return isSet() ? this : other;
    }

    /** Whether it is neither null, nor an empty text, nor an empty list. */
    boolean isSet() {
        return node instanceof YamlNode.MappingNode || !text().isEmpty() || !elements().isEmpty();
    }

    /** A scalar as written; empty for anything else. */
    String text() {
        return node instanceof YamlNode.ScalarNode scalar && !scalar.isNull() ? scalar.text() : "";
    }

    Optional<String> matching(String pattern) {
        return Optional.of(text())
                .filter(each -> each.length() <= MAX_SHOWN && each.matches(pattern));
    }

    /** The text for a message, without the credentials that a URL may have. */
    String shown() {
        String text = text();
        if (text.length() > MAX_SHOWN) {
            return "(more than %d characters)".formatted(MAX_SHOWN);
        }
        return SecretRedactor.withoutHashes()
                .redactMessage(
                        text.replaceFirst("(?s)://.*@", "://")
                                .replaceFirst("(?s)(://[^?]*)\\?.*", "$1"))
                .replaceAll("\\p{Cc}", "?");
    }

    /** The items of a list. Anything else that is set counts as a list of one. */
    List<Field> items() {
        if (node instanceof YamlNode.SequenceNode) {
            return elements().stream().map(Field::new).toList();
        }
        return isSet() ? List.of(this) : List.of();
    }

    private List<YamlNode> elements() {
        return node instanceof YamlNode.SequenceNode list ? list.elements() : List.of();
    }

    Position position() {
        return node.position();
    }

    /** A statement about this field, with its line. */
    String says(String statement) {
        return "line %d: %s".formatted(position().line(), statement);
    }
}
