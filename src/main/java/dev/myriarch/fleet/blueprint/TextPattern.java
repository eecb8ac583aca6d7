package dev.myriarch.fleet.blueprint;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pattern from the repository, in RE2 syntax, so that matching takes time in proportion to the
 * size of the pattern and the length of the text. Both are bounded.
 */
public final class TextPattern {
    private static final int MAX_LENGTH = 1_000;

    /** Steps for each character of a text; about a tenth of a second. */
    private static final int MAX_WORK = 10_000_000;

    private final Pattern pattern;
    private final int longestText;

    private TextPattern(Pattern pattern, int steps) {
        this.pattern = pattern;
        this.longestText = MAX_WORK / Math.max(1, steps);
    }

    /**
     * @throws IllegalArgumentException when it is too long, too large or no RE2 pattern; the
     *     message says why
     */
    public static TextPattern compile(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a pattern has at most %d characters; use enum for a list of values"
                            .formatted(MAX_LENGTH));
        }
        int steps = PatternSize.of(text);
        try {
            return new TextPattern(Pattern.compile(text), steps);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("invalid RE2 pattern: " + problem(e), e);
        }
    }

    /** Explains lookaround itself, because RE2 reports a lookbehind as an invalid named group. */
    private static String problem(PatternSyntaxException e) {
        return Stream.of("(?<=", "(?<!", "(?=", "(?!").anyMatch(e.getPattern()::startsWith)
                ? "lookahead and lookbehind are not supported"
                : e.getDescription();
    }

    /** As it is written. */
    public String text() {
        return pattern.pattern();
    }

    /** The longest text that is held against the pattern, in characters. */
    public int longestText() {
        return longestText;
    }

    /** Whether the pattern covers the whole text, which is no longer than {@link #longestText}. */
    public boolean matches(String text) {
        return text.length() <= longestText && pattern.matches(text);
    }

    /**
     * @param groups the named ones, in the order of the pattern; empty for one that took no part
     */
    public record Match(int start, int end, Map<String, String> groups) {}

    /** The first match in a text that is no longer than {@link #longestText}. */
    public Optional<Match> find(String text) {
        Matcher matcher = pattern.matcher(text);
        if (text.length() > longestText || !matcher.find()) {
            return Optional.empty();
        }
        Map<String, String> groups = new LinkedHashMap<>();
        pattern.namedGroups().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(each ->
                        groups.put(
                                each.getKey(),
                                Objects.toString(matcher.group(each.getValue()), "")));
        return Optional.of(new Match(matcher.start(), matcher.end(), groups));
    }

    /** The pattern as it is written. */
    @Override
    public String toString() {
        return pattern.pattern();
    }
}
