package dev.myriarch.myrctl.pipeline.masking;

import dev.myriarch.fleet.blueprint.collector.MaskingProcessor;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which masked texts are worth a search, and in which spellings. */
public final class ValueRules {
    public static final int MIN_LENGTH = 4;

    /**
     * Email, IPv4 and IPv6 addresses, and card numbers. The catalogue's rules for them are too slow
     * for every text of a report, and also match the text before a value.
     */
    public static final List<Pattern> SHAPES =
            Stream.of(
                            "(?<![\\w\\p{IsLatin}.+-])[\\w\\p{IsLatin}.+-]++(?:@|%40)[\\w\\p{IsLatin}-]++(?:\\.[\\w\\p{IsLatin}-]++)++",
                            "(?<!\\d\\.?)\\d{1,3}(?:\\.\\d{1,3}){3}(?!\\d)",
                            "(?i)(?<![\\da-z])(?:(?:HEX:){7}|(?:(?:HEX:){1,6}|:):(?:HEX:){0,6})HEX(?:(?:\\.\\d{1,3}){3})?(?!\\w)"
                                    .replace("HEX", "[\\da-f]{1,4}+"),
                            "(?<!\\w)[2-6]\\d{3}(?:[ -]?\\d){10,12}(?!\\w)")
                    .map(Pattern::compile)
                    .toList();

    /** The length of the shortest IPv4 address. */
    private static final int MIN_DISTINCTIVE_LENGTH = 7;

    private static final Set<String> COMMON =
            Set.of(
                    "true false null none unknown undefined password secret token bearer basic 0.0.0.0 127.0.0.1 localhost"
                            .split(" "));
    private static final Pattern WORD_OR_NUMBER =
            Pattern.compile("\\p{Lu}?\\p{Ll}{1,11}|\\p{Lu}{1,12}|\\d{1,8}");

    /** A pattern often replaces the name or the scheme together with the value. */
    private static final Pattern NAMED =
            Pattern.compile(
                    "(?i)(?:(?:bearer|basic) ++|[a-z_-]++[\"']?(?: ?= ?|: |(?<=\"):)[\"']?)([^\"']++)[\"']?");

    private static final Pattern SAVED_SECRET = Pattern.compile("\\[?REDACTED[^\\]]*+]?");

    private ValueRules() {}

    /** Whether a copy in the same record is no coincidence. */
    public static boolean isSearched(String value) {
        return value.length() >= MIN_LENGTH
                && !COMMON.contains(value.toLowerCase(Locale.ROOT))
                && !value.contains("[REDACTED");
    }

    /** Whether a copy in any record is no coincidence. */
    public static boolean isDistinctive(String value) {
        return value.length() >= MIN_DISTINCTIVE_LENGTH
                && isSearched(value)
                && !WORD_OR_NUMBER.matcher(value).matches();
    }

    /** As itself, inside a string of JSON, and inside a URL. */
    static List<String> spellings(String value) {
        String json = Json.write(Value.of(value));
        String url = URLEncoder.encode(value, StandardCharsets.UTF_8);
        return List.of(value, json.substring(1, json.length() - 1), url, url.replace("+", "%20"));
    }

    /** Not a dash for a missing value, and not what an earlier mask has written. */
    static boolean isValue(String text) {
        return !text.isEmpty()
                && !text.equals("-")
                && !MaskingProcessor.USUAL.matcher(text).matches()
                && !SAVED_SECRET.matcher(text).matches();
    }

    /** The values inside a longer one, such as each address of X-Forwarded-For. */
    static Stream<String> parts(String value) {
        Matcher named = NAMED.matcher(value);
        return Stream.concat(
                named.matches() ? Stream.of(named.group(1)) : Stream.empty(),
                SHAPES.stream()
                        .flatMap(each -> each.matcher(value).results())
                        .map(MatchResult::group));
    }

    /**
     * Extends a replaced text back to the start of its value. A mask may replace only a part, such
     * as the last byte of an address.
     */
    static int startOfValue(String text, int start) {
        int from = start;
        while (from > 0 && continuesValue(text, from - 1, -1)) {
            from--;
        }
        return from;
    }

    static int endOfValue(String text, int end) {
        int to = end;
        while (to < text.length() && continuesValue(text, to, 1)) {
            to++;
        }
        return to;
    }

    private static boolean continuesValue(String text, int at, int direction) {
        return ValueIndex.isWordAt(text, at)
                || (".-@".indexOf(text.charAt(at)) >= 0
                        && ValueIndex.isWordAt(text, at + direction));
    }
}
