package dev.myriarch.myrctl.collector;

import dev.myriarch.lib.base.names.ReferenceSyntax;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A <code>${…}</code> that the collector resolves on its host.
 *
 * @param uri such as {@code env:NAME} or {@code file:/etc/token}, without the default
 * @param fallback what follows {@code :-} of an environment variable
 * @param before the text in front of it
 * @param after the text behind it
 */
public record HostReference(String uri, Optional<String> fallback, String before, String after) {
    private static final Pattern VARIABLE =
            Pattern.compile("(?s)(?:env:)?([A-Za-z_]\\w*)(?::-(.*))?");
    private static final Pattern URI = Pattern.compile("(?s)(?!env:)[A-Za-z][A-Za-z0-9+.-]+:.*");

    /** Only then does the collector give the value a type other than text. */
    public boolean isWholeValue() {
        return before.isEmpty() && after.isEmpty();
    }

    /**
     * Replaces the references in a text. Escaped and malformed ones stay, so that the collector
     * judges them.
     *
     * @param replacement empty keeps the reference
     */
    public static String replaceAll(
            String text, Function<HostReference, Optional<String>> replacement) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        int start = ReferenceSyntax.start(text, 0);
        while (start >= 0) {
            int end = ReferenceSyntax.closingBrace(text, start);
            Optional<String> replaced =
                    end < 0 ? Optional.empty() : parse(text, start, end).flatMap(replacement);
            if (replaced.isPresent()) {
                result.append(text, copied, start).append(replaced.get());
                copied = end + 1;
            }
            start = ReferenceSyntax.start(text, Math.max(start, end) + 1);
        }
        return result.append(text, copied, text.length()).toString();
    }

    private static Optional<HostReference> parse(String text, int start, int end) {
        String content = text.substring(start + 2, end);
        String before = text.substring(0, start);
        String after = text.substring(end + 1);
        Matcher variable = VARIABLE.matcher(content);
        if (variable.matches()) {
            // A default with a reference of its own depends on the host, too.
            Optional<String> fallback =
                    Optional.ofNullable(variable.group(2)).filter(each -> !each.contains("${"));
            return Optional.of(
                    new HostReference("env:" + variable.group(1), fallback, before, after));
        }
        return URI.matcher(content).matches() || content.contains("${")
                ? Optional.of(new HostReference(content, Optional.empty(), before, after))
                : Optional.empty();
    }
}
