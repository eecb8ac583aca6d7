package dev.myriarch.fleet.agent.drift;

import dev.myriarch.lib.base.GoFloat;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Compares an offered scalar with a reported one. Each collector component decodes and encodes its
 * own settings, so two texts are {@link ValueMatch#DIFFERENT} only where their meaning is known:
 * quantities, endpoints, keywords, secrets and settings that are reported verbatim.
 */
final class ScalarComparator {
    private static final Pattern MARKER = Pattern.compile("\\[REDACTED(?::[0-9a-f]++)?]");
    private static final Pattern PORT = Pattern.compile(":[1-9]\\d{0,4}");

    /** What collectors report in the place of a secret. */
    static final Set<String> MASKS = Set.of("[REDACTED]", "<secret>");

    /** The keywords of one set exclude each other. */
    private static final List<Set<String>> KEYWORDS =
            List.of(
                    Set.of("true", "false"),
                    Set.of("debug", "info", "warn", "error", "dpanic", "panic", "fatal"),
                    Set.of("none", "basic", "normal", "detailed"),
                    Set.of("none", "gzip", "zstd", "snappy", "lz4"),
                    Set.of("insert", "update", "upsert", "delete", "hash", "extract", "convert"),
                    Set.of("ignore", "silent", "propagate"),
                    Set.of("json", "proto", "console"),
                    Set.of("beginning", "end"));

    /** Searching one text in another takes quadratic time at worst. */
    private static final int MAX_SEARCHED = 4096;

    private ScalarComparator() {}

    /**
     * @param offered as it was rendered
     * @param hidden {@code offered} without secrets
     * @param reported without secrets
     */
    static ValueMatch compare(Value offered, Value hidden, Value reported, ConfigPath path) {
        String own = text(offered);
        String shown = text(hidden);
        String other = text(reported);
        if (own.equals(other) || shown.equals(other) || MASKS.contains(other)) {
            return ValueMatch.SAME;
        }
        InterpolatedText references = InterpolatedText.in(own);
        if (!references.isEmpty()) {
            return withReferences(references, shown, other);
        }
        String literal = references.resolved("");
        if (literal.equals(other)) {
            return ValueMatch.SAME;
        }
        return MARKER.matcher(other).find() || MARKER.matcher(shown).find()
                ? withSecrets(literal, shown, other)
                : literals(literal, other, path);
    }

    /** Text of a scalar; of null the empty text. */
    static String text(Value scalar) {
        return switch (scalar) {
            case Value.Text(String text) -> text;
            case Value.Int(var number) -> number.toString();
            case Value.Decimal(double number) -> GoFloat.shortest(number);
            case Value.Bool(boolean truth) -> String.valueOf(truth);
            case Value.Null _ -> "";
            case Value.Sequence _ -> "[…]";
            case Value.Mapping _ -> "{…}";
        };
    }

    private static ValueMatch withReferences(
            InterpolatedText references, String shown, String other) {
        if (references.resolved("").isEmpty() || MARKER.matcher(other).matches()) {
            return ValueMatch.SAME;
        }
        if (other.length() > MAX_SEARCHED) {
            return ValueMatch.UNSURE;
        }
        if (references.canResolveTo(other)
                || InterpolatedText.in(shown).canResolveTo(other)
                || QuantityComparator.hasUnitOf(references.resolved("1"), other)) {
            return ValueMatch.SAME;
        }
        String end = references.literals().getLast();
        boolean otherPort =
                PORT.matcher(end).matches()
                        && EndpointAddress.parse(other)
                                .map(EndpointAddress::port)
                                .filter(port -> !port.isEmpty() && !end.equals(":" + port))
                                .isPresent();
        return otherPort ? ValueMatch.DIFFERENT : ValueMatch.UNSURE;
    }

    /** Hashes show that two texts differ, which says nothing of a value with several spellings. */
    private static ValueMatch withSecrets(String own, String shown, String other) {
        String masked = MARKER.matcher(shown).replaceAll("[REDACTED]");
        if (masked.equals(other)) {
            return ValueMatch.SAME;
        }
        if (masked.equals(MARKER.matcher(other).replaceAll("[REDACTED]"))) {
            // Prometheus components report the password in a URL as "xxxxx".
            boolean url = shown.matches("(?s)(?:https?|socks5h?)://.*@.*");
            return url || QuantityComparator.isQuantity(own) || isKeyword(own)
                    ? ValueMatch.UNSURE
                    : ValueMatch.DIFFERENT;
        }
        return areOtherEndpoints(shown, other).orElse(false)
                ? ValueMatch.DIFFERENT
                : ValueMatch.UNSURE;
    }

    private static ValueMatch literals(String own, String other, ConfigPath path) {
        Optional<ValueMatch> quantities = QuantityComparator.compare(own, other);
        if (quantities.isPresent()) {
            return quantities.get();
        }
        String keyword = keyword(own);
        String otherKeyword = keyword(other);
        if (KEYWORDS.stream()
                .anyMatch(set -> set.contains(keyword) && set.contains(otherKeyword))) {
            return ValueMatch.sure(keyword.equals(otherKeyword));
        }
        if (path.isComponentList()) {
            return ValueMatch.sure(ConfigPath.id(own).equals(ConfigPath.id(other)));
        }
        if ((isWord(own) && own.equalsIgnoreCase(other)) || isSamePath(own, other)) {
            return ValueMatch.SAME;
        }
        boolean different =
                areOtherEndpoints(own, other)
                        .orElseGet(() -> path.isVerbatim() && !resembles(own, other));
        return different ? ValueMatch.DIFFERENT : ValueMatch.UNSURE;
    }

    /** Empty unless both are endpoints. */
    private static Optional<Boolean> areOtherEndpoints(String own, String other) {
        return EndpointAddress.parse(own)
                .flatMap(endpoint -> EndpointAddress.parse(other).map(endpoint::contradicts));
    }

    private static String keyword(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return lower.equals("warning") ? "warn" : lower;
    }

    private static boolean isKeyword(String text) {
        return KEYWORDS.stream().anyMatch(set -> set.contains(keyword(text)));
    }

    private static boolean isWord(String text) {
        return text.chars().allMatch(c -> c == '_' || c == '-' || Character.isLetter(c));
    }

    /** Components put a slash before a URL path, and remove the slashes that change nothing. */
    private static boolean isSamePath(String own, String other) {
        String cleaned = cleanPath(own);
        String otherCleaned = cleanPath(other);
        return !cleaned.isEmpty()
                && (otherCleaned.equals(cleaned) || otherCleaned.equals("/" + cleaned));
    }

    private static String cleanPath(String path) {
        return path.replaceAll("/(?:\\.?/)++", "/").replaceAll("^\\./|/$", "");
    }

    /** Whether one text is part of the other, apart from case and punctuation. */
    static boolean resembles(String one, String other) {
        if (one.length() > MAX_SEARCHED || other.length() > MAX_SEARCHED || one.contains("../")) {
            return true;
        }
        String letters = lettersAndDigits(one);
        String otherLetters = lettersAndDigits(other);
        return letters.contains(otherLetters) || otherLetters.contains(letters);
    }

    private static String lettersAndDigits(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]++", "");
    }
}
