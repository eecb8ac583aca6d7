package dev.myriarch.myrctl.pipeline;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a value that a processor has only rewritten: in another case, with other punctuation, or
 * JSON-escaped, URL-encoded, in base64 or in hex. It compares whole words.
 */
final class LooseSearch {
    /** Shorter values occur by chance. */
    private static final int MIN_LENGTH = 4;

    /** A shorter value that is split elsewhere is often a time, a version or other words. */
    private static final int MIN_REGROUPED_LENGTH = 9;

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|[bfnrt])");
    private static final Pattern URL_ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/_-]{6,}");
    private static final Pattern HEX = Pattern.compile("\\p{XDigit}{8,}");

    private LooseSearch() {}

    static boolean occurs(String value, String text) {
        String wanted = words(value);
        return wanted.strip().length() >= MIN_LENGTH
                && decodings(text)
                        .map(LooseSearch::words)
                        .anyMatch(each -> each.contains(wanted) || isRegrouped(wanted, each));
    }

    /** Whether consecutive words spell the value, as the groups of a card number do. */
    private static boolean isRegrouped(String wanted, String words) {
        String value = wanted.replace(" ", "");
        if (value.length() < MIN_REGROUPED_LENGTH) {
            return false;
        }
        StringBuilder joined = new StringBuilder();
        BitSet boundaries = new BitSet();
        for (int index = 0; index < words.length(); index++) {
            char character = words.charAt(index);
            if (character == ' ') {
                boundaries.set(joined.length());
            } else {
                joined.append(character);
            }
        }
        String text = joined.toString();
        return boundaries.stream()
                .anyMatch(at -> boundaries.get(at + value.length()) && text.startsWith(value, at));
    }

    private static String words(String text) {
        String folded = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return PUNCTUATION.matcher(" " + folded + " ").replaceAll(" ");
    }

    private static Stream<String> decodings(String text) {
        Stream<String> unescaped =
                Stream.of(
                        text,
                        JSON_ESCAPE.matcher(text).replaceAll(LooseSearch::fromJson),
                        URL_ESCAPES.matcher(text).replaceAll(LooseSearch::fromUrl));
        Stream<String> base64 =
                BASE64.matcher(text)
                        .results()
                        .map(each -> each.group().replace('-', '+').replace('_', '/'))
                        .flatMap(each -> CapturedData.fromBase64(each).stream());
        Stream<String> hex =
                HEX.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .filter(each -> each.length() % 2 == 0)
                        .map(each ->
                                new String(HexFormat.of().parseHex(each), StandardCharsets.UTF_8));
        return Stream.concat(unescaped, Stream.concat(base64, hex));
    }

    private static String fromJson(MatchResult escape) {
        return escape.group(1) == null
                ? " "
                : Matcher.quoteReplacement(
                        Character.toString(HexFormat.fromHexDigits(escape.group(1))));
    }

    private static String fromUrl(MatchResult escapes) {
        return Matcher.quoteReplacement(URLDecoder.decode(escapes.group(), StandardCharsets.UTF_8));
    }
}
