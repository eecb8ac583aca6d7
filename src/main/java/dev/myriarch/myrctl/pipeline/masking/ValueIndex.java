package dev.myriarch.myrctl.pipeline.masking;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds many values in a text, as whole words: 10.0.0.1 is not in 10.0.0.12. A word of the text
 * costs one comparison of hashes for each length of the values that start with it. Immutable.
 */
public final class ValueIndex {
    private static final int HASH_FACTOR = 31;
    private static final Pattern ESCAPE =
            Pattern.compile(
                    "%\\p{XDigit}{2}|\\\\(?:[nrt]|x\\p{XDigit}{2}|u\\p{XDigit}{4})|\\e\\[[\\d;]{0,16}m");
    private static final Pattern DECIMAL =
            Pattern.compile("(?<![\\w.])-?\\d++\\.\\d++(?:[eE][+-]?\\d++)?+(?!\\w|\\.\\d)");

    private final Map<String, String> valuesBySpelling = new HashMap<>();
    private final Map<String, Set<Integer>> lengthsByFirstWord = new HashMap<>();
    private final Set<Integer> hashes = new HashSet<>();

    /** The text has a spelling of {@code value} from {@code start} to before {@code end}. */
    public record Match(int start, int end, String value) {}

    public ValueIndex(Collection<String> values) {
        for (String value : values) {
            for (String spelling : ValueRules.spellings(value)) {
                if (!spelling.isEmpty() && valuesBySpelling.putIfAbsent(spelling, value) == null) {
                    hashes.add(spelling.hashCode());
                    lengthsByFirstWord
                            .computeIfAbsent(
                                    spelling.substring(0, endOfWord(spelling, 0)),
                                    _ -> new TreeSet<>(Comparator.reverseOrder()))
                            .add(spelling.length());
                }
            }
        }
    }

    /** In any order. They can overlap. */
    public List<Match> find(String text) {
        List<Match> matches = new ArrayList<>();
        int[] prefixHashes = new int[text.length() + 1];
        for (int at = 0; at < text.length(); at++) {
            prefixHashes[at + 1] = prefixHashes[at] * HASH_FACTOR + text.charAt(at);
        }
        int endOfEscape = 0;
        for (int start = 0; start < text.length(); start++) {
            if (start == endOfEscape || isBoundary(text, start)) {
                addMatches(text, start, prefixHashes, matches);
            }
            if ("%\\\033".indexOf(text.charAt(start)) >= 0) {
                Matcher escape = ESCAPE.matcher(text).region(start, text.length());
                endOfEscape = escape.lookingAt() ? escape.end() : 0;
            }
        }
        addDecimals(text, matches);
        return matches;
    }

    /** A line has 5200.50 where the parsed field that a mask replaced has 5200.5. */
    private void addDecimals(String text, List<Match> matches) {
        Matcher number = DECIMAL.matcher(text);
        while (number.find()) {
            String parsed = RecordTexts.text(new Value.Decimal(Double.parseDouble(number.group())));
            String value = valuesBySpelling.get(parsed);
            if (value != null) {
                matches.add(new Match(number.start(), number.end(), value));
            }
        }
    }

    private void addMatches(String text, int start, int[] prefixHashes, List<Match> matches) {
        for (int length :
                lengthsByFirstWord.getOrDefault(
                        text.substring(start, endOfWord(text, start)), Set.of())) {
            int end = start + length;
            if (end <= text.length()
                    && isBoundary(text, end)
                    && hashes.contains(prefixHashes[end] - prefixHashes[start] * power(length))) {
                String value = valuesBySpelling.get(text.substring(start, end));
                if (value != null) {
                    matches.add(new Match(start, end, value));
                }
            }
        }
    }

    /** The factor of {@link String#hashCode} to this power, with the same overflow. */
    private static int power(int exponent) {
        if (exponent == 0) {
            return 1;
        }
        int root = power(exponent / 2);
        return root * root * (exponent % 2 == 0 ? 1 : HASH_FACTOR);
    }

    private static int endOfWord(String text, int start) {
        int end = start + 1;
        while (!isBoundary(text, end)) {
            end++;
        }
        return end;
    }

    private static boolean isBoundary(String text, int at) {
        return !isWordAt(text, at - 1) || !isWordAt(text, at);
    }

    /** Only ASCII, because some scripts have no spaces around a value. */
    static boolean isWordAt(String text, int at) {
        return at >= 0
                && at < text.length()
                && text.charAt(at) < 128
                && Character.isLetterOrDigit(text.charAt(at));
    }
}
