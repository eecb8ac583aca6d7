package dev.myriarch.sim;

import dev.myriarch.sim.agent.Site;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names with gaps: {@code {site}} is the id of the site, {@code {town}} three letters of its town,
 * {@code {TOWN}} the same in capitals, {@code {country}} two letters, and {@code {n}} a number that
 * {@code {n:3}} fills up to three digits. As in printf, {@code %d} and {@code %03d} are the same
 * two.
 */
final class NamePattern {
    static final String EXPECTATION =
            "must be a name with {site}, {town}, {TOWN}, {country}, {n} or {n:3} in it";

    private static final Pattern GAP = Pattern.compile("\\{([^}]*)}");
    private static final Pattern KNOWN = Pattern.compile("site|town|TOWN|country|n(:[1-9])?");

    private static final Pattern PRINTF_NUMBER = Pattern.compile("%(?:0([1-9]))?d");

    private NamePattern() {}

    /** The pattern, with gaps for printf's numbers, when there is nothing unknown in it. */
    static Optional<String> checked(String text) {
        String pattern =
                PRINTF_NUMBER
                        .matcher(text)
                        .replaceAll(number -> number.group(1) == null ? "{n}" : "{n:$1}");
        boolean known =
                GAP.matcher(pattern)
                        .results()
                        .allMatch(gap -> KNOWN.matcher(gap.group(1)).matches());
        return known && !pattern.isBlank() ? Optional.of(pattern) : Optional.empty();
    }

    static String fill(String pattern, Site site, String town, int number) {
        return GAP.matcher(pattern)
                .replaceAll(gap ->
                        Matcher.quoteReplacement(
                                switch (gap.group(1)) {
                                    case "site" -> site.id();
                                    case "town" -> town;
                                    case "TOWN" -> town.toUpperCase(Locale.ROOT);
                                    case "country" -> site.country().toLowerCase(Locale.ROOT);
                                    case "n" -> Integer.toString(number);
                                    default -> padded(gap.group(1), number);
                                }));
    }

    private static String padded(String gap, int number) {
        int digits = gap.charAt(gap.length() - 1) - '0';
        return ("%0" + digits + "d").formatted(number);
    }
}
