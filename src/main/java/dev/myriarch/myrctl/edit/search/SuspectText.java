package dev.myriarch.myrctl.edit.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the possible secrets in one key or value, which is what a pattern of the step {@code mask}
 * sees. Every offered pattern is valid in RE2, and matches the whole find. Pure; confined to one
 * text.
 */
final class SuspectText {
    static final String PASSWORD = "a password";
    private static final String TOKEN = "a token or key";
    private static final String RANDOM = "a long random string";

    private static final String TOKEN_CHARACTER = "[\\w+/.%~=-]";
    private static final Pattern TOKENS =
            Pattern.compile("[\\w+/.%~-]{" + RandomStrings.MIN_OPAQUE_LENGTH + ",}+=*+");

    private static final Pattern HOST =
            Pattern.compile("//((?:[a-z-]{1,30}+\\d{0,2}+\\.){1,6}+[a-z]{2,20}+/)");

    /** What separates a name from its value, and not two parts of a password. */
    private static final Pattern SEPARATOR = Pattern.compile("[=:]|.*[\\s\"'>].*|\\(");

    /** What can precede a name. */
    private static final String BEFORE_NAME = " \t\r\n\"'?&;,/([{<";

    /** A file, by its directory or its extension. */
    private static final Pattern FILE =
            Pattern.compile(
                    "/{1,3}(?:var|tmp|usr|home|opt|etc|proc|run|mnt|srv|nix|data|private|Users|Library|System)/.*|.*\\.[a-z]{2,5}");

    /** The word before a token, its number, and the punctuation between it and the token. */
    private static final Pattern LABEL =
            Pattern.compile(
                    "(?<![A-Za-z_.-])([A-Za-z_.-]{1,40}+)(\\d{0,20}+)([^\\w*\\r\\n]{1,6}+(?:b')?+)$");

    private static final int LABEL_LENGTH = 70;

    private static final Pattern AFTER_PASSWORD =
            Pattern.compile(
                    "((?i:passw(?:or)?d|passphrase|identified by))"
                            + "([\\\\\"']{0,4}+(?: is|[,:=>]{1,2})?+ {0,3}+(?:[bE](?=')|\\[(?=['\"]))?+[\\\\\"']{0,4}+)"
                            + "([^\\s\\\\\"',;&]++)");

    /** Credentials that only their place identifies. Each pattern is also the offer. */
    private static final List<Place> PLACES =
            List.of(
                    new Place("@", "://[^\\s/:@\"]*:", "[^\\s/@\"]+", "@"),
                    new Place("@tcp(", ":", "[^\\s:]+", "@tcp\\("),
                    new Place("jdbc:oracle", "jdbc:oracle:\\w+:\\w+/", "[^\\s@]+", "@"),
                    new Place("mysql", "mysql\\w* (?:\\S+ ){0,8}?-p", "\\S+", ""),
                    new Place("curl ", "(?:-u|--user) ['\"]?[^\\s:]+:", "\\S+", ""),
                    new Place("login ", "login (?:\\S+ ){0,8}?-p ", "\\S+", ""),
                    new Place("sshpass", "sshpass -p ?", "\\S+", ""),
                    new Place("redis-cli", "redis-cli (?:\\S+ ){0,8}?-a ", "\\S+", ""));

    private final String text;
    private final List<Find> finds = new ArrayList<>();
    private final BitSet found = new BitSet();

    /**
     * @param noun with its article
     */
    record Find(int start, int end, String noun, MaskOffer offer) {}

    /**
     * @param hint a text without it is not searched
     */
    private record Place(String hint, Pattern search, MaskOffer offer) {
        /** The search limits each repetition, because Java's expressions backtrack. */
        Place(String hint, String before, String value, String after) {
            this(
                    hint,
                    Pattern.compile(
                            (before + "(" + value + ")" + after)
                                    .replaceAll("(\\]|\\\\[Sw])\\+", "$1{1,200}")
                                    .replaceAll("(\\]|\\\\[Sw])\\*", "$1{0,200}")),
                    MaskOffer.pattern(before + value + after));
        }
    }

    private SuspectText(String text) {
        this.text = text;
    }

    /**
     * @param name of the text as a whole; empty if it has none
     */
    static List<Find> in(String text, String name) {
        var search = new SuspectText(text);
        PLACES.forEach(search::searchPlace);
        search.searchPasswords();
        search.searchTokens(name);
        return search.finds;
    }

    private void add(int start, int end, String noun, MaskOffer offer) {
        if (found.get(start, end).isEmpty()) {
            found.set(start, end);
            finds.add(new Find(start, end, noun, offer));
        }
    }

    private void searchPlace(Place place) {
        if (text.contains(place.hint())) {
            place.search()
                    .matcher(text)
                    .results()
                    .filter(each -> ValueNames.mayBePassword(each.group(1), true))
                    .forEach(each -> add(each.start(1), each.end(1), PASSWORD, place.offer()));
        }
    }

    private void searchPasswords() {
        Matcher match = AFTER_PASSWORD.matcher(text);
        while (match.find()) {
            String gap = match.group(2);
            boolean isQuoted = gap.endsWith("'") || gap.endsWith("\"");
            // After a comma, a quoted word is as likely the next name of a list.
            if (!gap.isEmpty()
                    && ValueNames.mayBePassword(
                            match.group(3), gap.equals("=") || (isQuoted && !gap.contains(",")))) {
                add(
                        match.start(3),
                        match.end(3),
                        PASSWORD,
                        MaskOffer.pattern(
                                match.group(1)
                                        + literal(gap)
                                        + (isQuoted ? "[^'\"]+" : "\\S{6,}")));
            }
        }
    }

    private void searchTokens(String nameOfText) {
        Matcher match = TOKENS.matcher(text);
        while (match.find()) {
            String token = match.group();
            boolean isRandom = RandomStrings.isRandom(token);
            if ((!isRandom && !RandomStrings.hasLetterAndDigit(token))
                    || FILE.matcher(token).matches()) {
                continue;
            }
            Optional<Label> label = label(match.start());
            String name = label.map(Label::phrase).orElse(match.start() == 0 ? nameOfText : "");
            if (ValueNames.namesSecret(name, token)) {
                add(match.start(), match.end(), TOKEN, offer(match.start(), token, label));
            } else if (isRandom && !ValueNames.isHarmless(name) && !startsAsHash(token)) {
                add(match.start(), match.end(), RANDOM, offer(match.start(), token, label));
            }
        }
    }

    private static boolean startsAsHash(String token) {
        return token.startsWith("sha256-")
                || token.startsWith("sha384-")
                || token.startsWith("sha512-");
    }

    /**
     * @param phrase the text up to the gap, for a name of two words
     * @param standsApart false if it may be the start of the value, as in {@code summer!TOKEN}
     */
    private record Label(
            String phrase, String word, String number, String gap, boolean standsApart) {
        String pattern() {
            return literal(word) + (number.isEmpty() ? "" : "\\d+") + literal(gap);
        }
    }

    /** Empty if the word before the token is itself a part of a generated string. */
    private Optional<Label> label(int end) {
        Matcher match =
                LABEL.matcher(text)
                        .region(Math.max(0, end - LABEL_LENGTH), end)
                        .useTransparentBounds(true);
        if (!match.find()
                || (match.start() > 0 && Character.isDigit(text.charAt(match.start() - 1)))
                || !found.get(match.start(), end).isEmpty()
                || RandomStrings.isWordless(match.group(1))) {
            return Optional.empty();
        }
        return Optional.of(
                new Label(
                        text.substring(match.regionStart(), match.start(3)),
                        match.group(1),
                        match.group(2),
                        match.group(3),
                        SEPARATOR.matcher(match.group(3)).matches()
                                && (match.start() == 0
                                        || BEFORE_NAME.indexOf(text.charAt(match.start() - 1))
                                                >= 0)));
    }

    /**
     * In this order: the name as a field, which costs least CPU; the host of a URL; the word before
     * the token; and its alphabet and length alone, which also masks harmless values. A token's own
     * first words are never copied, because a vendor's prefix looks like the start of a passphrase.
     */
    private MaskOffer offer(int start, String token, Optional<Label> found) {
        Optional<Label> label = found.filter(Label::standsApart);
        Matcher host = HOST.matcher(token);
        String rest = TOKEN_CHARACTER + "{" + RandomStrings.MIN_OPAQUE_LENGTH + ",}";
        if (text.startsWith(":", start - 1)
                && host.lookingAt()
                && token.length() - host.end() >= RandomStrings.MIN_OPAQUE_LENGTH) {
            return MaskOffer.pattern(literal(host.group(1)) + rest);
        }
        return label.filter(each -> each.gap().matches("=[\"']?") && !token.startsWith("/"))
                .flatMap(each -> MaskOffer.field(each.word() + each.number()))
                .or(() -> label.map(each -> MaskOffer.pattern(each.pattern() + rest)))
                .orElseGet(() -> MaskOffer.pattern(shape(token)));
    }

    private static String shape(String token) {
        return "%s{%d,}"
                .formatted(
                        token.chars().allMatch(Character::isLetterOrDigit)
                                ? "[A-Za-z0-9]"
                                : TOKEN_CHARACTER,
                        Math.min(token.length(), 100));
    }

    /**
     * The step rejects a pattern with a quote and a colon, so rarer punctuation becomes a class.
     */
    private static String literal(String plain) {
        return plain.replaceAll("[^\\w =:',>/.-]", "\\\\W").replace(".", "\\.");
    }
}
