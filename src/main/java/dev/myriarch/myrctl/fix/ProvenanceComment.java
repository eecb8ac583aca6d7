package dev.myriarch.myrctl.fix;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The comment that names a fragment's entry, such as {@code From the catalogue entry mask-field
 * (field "user.email"), tested ...}.
 *
 * @param start the text before the words on how the entry is tested
 * @param values the arguments that no parameter of the blueprint holds
 */
public record ProvenanceComment(String start, String entry, Map<String, String> values) {
    private static final Pattern START =
            Pattern.compile("From the catalogue entry ([a-z0-9-]++)(?: \\(([^)]*+)\\))?, ");
    private static final Pattern VALUE = Pattern.compile("(\\w++) \"([^\"]*+)\"");

    /** The writer escapes quotes and parentheses, among others. */
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|U((?:000\\p{XDigit}|0010)\\p{XDigit}{4}))");

    public ProvenanceComment {
        values = Map.copyOf(values);
    }

    /**
     * @param comment without {@code #}, and on one line
     */
    static Optional<ProvenanceComment> parse(String comment) {
        Matcher start = START.matcher(comment);
        if (!start.lookingAt()) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        if (start.group(2) != null) {
            VALUE.matcher(start.group(2))
                    .results()
                    .forEach(each -> values.put(each.group(1), unescape(each.group(2))));
        }
        return Optional.of(new ProvenanceComment(start.group(), start.group(1), values));
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> {
                    String digits = escape.group(1) != null ? escape.group(1) : escape.group(2);
                    return Matcher.quoteReplacement(
                            Character.toString(Integer.parseInt(digits, 16)));
                });
    }
}
