package dev.myriarch.lib.yaml;

import dev.myriarch.lib.base.TextFaults;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Warnings for scalars that are valid YAML and probably not what their author meant. */
public final class AmbiguousScalars {
    static final String BACKSLASH =
            "in double quotes a backslash starts an escape such as \\t; put a Windows path or a"
                    + " regular expression in single quotes";

    private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0[0-9_]+");

    /** What a backslash and the first letter of a file name become. */
    private static final String ESCAPED = "[\\x00\\x07-\\x0D\\x1B\\x85\\xA0\\u2028\\u2029]";

    /** After a drive, a UNC server or a %VARIABLE%; or a bell, which no other text has. */
    private static final Pattern WINDOWS_PATH =
            Pattern.compile(
                    "(?:(?:^|[= ])[A-Z]:|^[a-z]:|^\\\\[\\w.-]{2,63}|%\\w{2,63}%)(?:\\\\[^\\n]{0,260}?)?"
                            + ESCAPED
                            + "\\w|[\\x07\\x08\\x0B\\x0C]\\w");

    private AmbiguousScalars() {}

    /** Visits every key and scalar value with its path, such as {@code spec.waves[0].name}. */
    public static void forEachScalar(
            YamlNode node, String path, BiConsumer<String, ScalarNode> visitor) {
        switch (node) {
            case ScalarNode scalar -> visitor.accept(path, scalar);
            case SequenceNode list -> {
                for (int i = 0; i < list.elements().size(); i++) {
                    forEachScalar(list.elements().get(i), path + "[" + i + "]", visitor);
                }
            }
            case MappingNode map -> {
                for (YamlNode.Entry entry : map.entries()) {
                    String child = path.isEmpty() ? entry.name() : path + "." + entry.name();
                    visitor.accept(child, entry.key());
                    forEachScalar(entry.value(), child, visitor);
                }
            }
        }
    }

    /** For a number with a leading zero; the warning quotes it. */
    public static Optional<String> number(ScalarNode scalar) {
        if (!scalar.value().equals(Value.of(scalar.text()))
                && LEADING_ZERO.matcher(scalar.text()).matches()) {
            String read =
                    switch (scalar.value()) {
                        case Value.Int(var number) -> number + " (octal)";
                        case Value.Decimal(double number) -> number + " (a float)";
                        case Value _ -> "a number";
                    };
            return Optional.of(
                    "%s is read as %s; remove the leading zero, or put it in quotes if it is text"
                            .formatted(YamlText.shown(scalar.text(), 40), read));
        }
        return Optional.empty();
    }

    /** For a regular expression whose word boundary YAML has read as a backspace. */
    public static Optional<String> backspace(ScalarNode scalar) {
        return scalar.style() == YamlNode.Style.DOUBLE_QUOTED && scalar.text().indexOf('\b') >= 0
                ? Optional.of("\\b is a backspace here, not a word boundary: " + BACKSLASH)
                : Optional.empty();
    }

    /**
     * For a Windows path, an invisible character or curly quotes; the warning never quotes the
     * text.
     */
    public static Optional<String> text(ScalarNode scalar) {
        String text = scalar.text();
        if (scalar.style() == YamlNode.Style.DOUBLE_QUOTED && WINDOWS_PATH.matcher(text).find()) {
            return Optional.of("this Windows path contains a control character: " + BACKSLASH);
        }
        if (text.chars().allMatch(c -> c <= 0x7F)) {
            return Optional.empty();
        }
        if (scalar.style() == YamlNode.Style.PLAIN && text.matches("(?s)[“„‘].*[”“’]")) {
            return Optional.of("the curly quotes are part of the text; use straight quotes");
        }
        return TextFaults.strayInvisible(text).stream()
                .mapToObj(index ->
                        "the text contains the invisible character %s; retype it"
                                .formatted(TextFaults.name(text.charAt(index))))
                .findFirst();
    }
}
