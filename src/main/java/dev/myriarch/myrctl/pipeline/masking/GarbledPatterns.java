package dev.myriarch.myrctl.pipeline.masking;

import dev.myriarch.fleet.blueprint.collector.MaskingProcessor;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds escapes of a regular expression that YAML or OTTL has read as a control character. Others,
 * such as {@code \t} and {@code \x1b}, mean the same character to all three.
 */
public final class GarbledPatterns {
    private static final Pattern OTTL_BACKSPACE = Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*+\\\\b");
    private static final Pattern OTTL_CALL =
            Pattern.compile("(?:replace_\\w{1,16}|IsMatch|Patterns|matching_keys)\\(");

    /** A backspace, unless it ends a range of control characters. */
    private static final Pattern BACKSPACE = Pattern.compile("(?<![\\x00-\\x07]-)\\x08");

    private GarbledPatterns() {}

    /** Each fault with its repair. It quotes no pattern, because one can contain a value. */
    public static List<String> in(Value settings) {
        return MaskingProcessor.texts(settings)
                .flatMap(each -> fault(each).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> fault(String text) {
        boolean isOttl = OTTL_CALL.matcher(text).find();
        String repair =
                "write it in single quotes in YAML"
                        + (isOttl
                                ? ", and double the backslash only inside an OTTL statement"
                                : "");
        if (BACKSPACE.matcher(text).find() || (isOttl && OTTL_BACKSPACE.matcher(text).find())) {
            return Optional.of(
                    "a pattern has a backspace in place of the word boundary \\b; " + repair);
        }
        return text.contains("\u2029{")
                ? Optional.of("a pattern has a paragraph separator in place of \\P; " + repair)
                : Optional.empty();
    }
}
