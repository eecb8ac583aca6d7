package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.TextPattern;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the text of a parameter means, so that a value that would stop a collector or do nothing is
 * refused when it is typed.
 */
public enum ParameterSyntax {
    /** Copied into the configuration, where it may hold references. */
    SETTING,
    REGEX,
    REGEX_WITH_GROUPS,
    /** A literal text, or a regular expression if the parameter {@code match} says so. */
    SEARCH,
    TIME_FORMAT,
    TIME_ZONE,
    POSITIVE_DURATION,
    FIELD,
    FIELD_OR_BODY,
    /** Another field than the one in the parameter {@code field}. */
    OTHER_FIELD,
    FIELD_AND_VALUE,
    /** FIELD=PATTERN, where the field may be the body. */
    FIELD_AND_PATTERN,
    /** Decides which components are written. Its {@code enum} or {@code pattern} limits it. */
    LITERAL,
    SOURCE,
    /** A list of {@link MaskPatterns#KINDS}. */
    MASK_KINDS,
    /** A list of fields. */
    FIELDS,
    /** A list of regular expressions, each for one key or value. */
    VALUE_PATTERNS,
    /** Whether the entry handles the signal after which the parameter is named. */
    SIGNAL;

    private static final int MAX_FIELD_LENGTH = 256;
    private static final int MAX_FIELD_DEPTH = 10;
    private static final int MAX_FIELDS = 50;
    private static final Pattern NAMED_GROUP = Pattern.compile("(?<!\\\\)\\(\\?P?<\\w++>");

    private static final Pattern JSON_KEY = Pattern.compile("\\w\"(\\\\s[*?]| [*?])?:");

    /** The directives of the collector's strptime, which takes a digit for a Go layout. */
    private static final Pattern STRPTIME =
            Pattern.compile("(?:[.,]%[Lfs]|%[YymoqbhBdegaAHlIpPMSZzwijkDxFTXrRntc%]|[^%\\d])*+");

    /**
     * Whether the blueprint declares the parameter. If not, its value only decides which statements
     * are written.
     */
    public boolean isDeclared() {
        return switch (this) {
            case SETTING, REGEX, REGEX_WITH_GROUPS, SEARCH, TIME_FORMAT, TIME_ZONE -> true;
            case VALUE_PATTERNS, POSITIVE_DURATION -> true;
            case MASK_KINDS, FIELDS, SIGNAL -> false;
            case FIELD, FIELD_OR_BODY, OTHER_FIELD, FIELD_AND_VALUE, SOURCE -> false;
            case FIELD_AND_PATTERN, LITERAL -> false;
        };
    }

    /**
     * What is wrong with a value, as the end of a sentence.
     *
     * @param values those of all parameters of the entry
     */
    public Optional<String> problem(Value value, Map<String, Value> values) {
        String text = ParameterValues.text(value);
        List<String> list = value.textsOrEmpty();
        return switch (this) {
            case SETTING, SOURCE, SIGNAL -> Optional.empty();
            case MASK_KINDS ->
                    first(list, ParameterSyntax::maskKind)
                            .or(() ->
                                    unless(
                                            Stream.of("find", "fields", "patterns")
                                                    .map(values::get)
                                                    .anyMatch(each ->
                                                            !Value.emptySequence().equals(each)),
                                            "must not be empty unless fields or patterns name something to mask"));
            case FIELDS ->
                    unless(list.size() <= MAX_FIELDS, "must have at most " + MAX_FIELDS + " fields")
                            .or(() -> first(list, ParameterSyntax::field));
            case VALUE_PATTERNS -> first(list, ParameterSyntax::valuePattern);
            case REGEX -> regex(text);
            case REGEX_WITH_GROUPS ->
                    regex(text)
                            .or(() ->
                                    unless(
                                            NAMED_GROUP.matcher(text).find(),
                                            "needs a named group for each field, such as (?P<level>\\w+)"));
            case SEARCH ->
                    Value.of("regex").equals(values.get("match")) ? regex(text) : Optional.empty();
            case TIME_FORMAT ->
                    unless(
                            text.isEmpty()
                                    || (text.contains("%") && STRPTIME.matcher(text).matches()),
                            "must be a strptime format such as %d/%b/%Y:%H:%M:%S %z, or empty for ISO 8601 and Unix time");
            case TIME_ZONE -> timeZone(text);
            case POSITIVE_DURATION ->
                    unless(
                            GoDuration.parse(text).filter(each -> each.nanos() > 0).isPresent(),
                            "must be a duration greater than zero, such as 10s");
            case FIELD -> field(text);
            case FIELD_OR_BODY -> text.equals(RecordField.BODY) ? Optional.empty() : field(text);
            case OTHER_FIELD ->
                    field(text)
                            .or(() ->
                                    unless(
                                            !Value.of(text).equals(values.get("field")),
                                            "must differ from field"));
            case LITERAL -> Optional.empty();
            case FIELD_AND_PATTERN -> text.isEmpty() ? Optional.empty() : fieldAndPattern(text);
            case FIELD_AND_VALUE ->
                    text.isEmpty()
                            ? Optional.empty()
                            : unless(
                                            text.matches("(?s)[^=]*[^=!\\s]=(?![=~\\s]).*"),
                                            "must be FIELD=VALUE, such as service.name=checkout; there is no other operator")
                                    .or(() -> field(text.split("=", 2)[0]));
        };
    }

    private static Optional<String> first(
            List<String> elements, Function<String, Optional<String>> problem) {
        return elements.stream().map(problem).flatMap(Optional::stream).findFirst();
    }

    private static Optional<String> maskKind(String kind) {
        return unless(
                MaskPatterns.KINDS.contains(kind),
                "must list some of %s, not %s%s"
                        .formatted(
                                String.join(", ", MaskPatterns.KINDS),
                                Quote.of(kind),
                                Nearest.hint(kind, MaskPatterns.KINDS)));
    }

    private static Optional<String> valuePattern(String text) {
        return unless(
                        text.chars().noneMatch(Character::isISOControl),
                        "has a control character: in double quotes, \\b is a backspace; use single quotes")
                .or(() ->
                        unless(
                                !JSON_KEY.matcher(text).find(),
                                "spans a key of JSON and its value, but patterns see each alone; name the key in fields"))
                .or(() -> regex(text))
                .or(() ->
                        unless(
                                !TextPattern.compile(text).matches(""),
                                "has a pattern that matches the empty text, and so every value"));
    }

    private static Optional<String> field(String name) {
        return unless(
                !name.isBlank()
                        && !name.equals(RecordField.BODY)
                        && name.length() <= MAX_FIELD_LENGTH
                        && name.split("\\.", -1).length <= MAX_FIELD_DEPTH,
                "must name a field, such as user.email, with at most %d characters and %d levels"
                        .formatted(MAX_FIELD_LENGTH, MAX_FIELD_DEPTH));
    }

    private static Optional<String> fieldAndPattern(String text) {
        String[] parts = text.split("=", 2);
        return unless(
                        text.matches("(?s)[^=]*[^=!\\s]=(?![=~]).+"),
                        "must be FIELD=PATTERN, such as status=^5; there is no other operator")
                .or(() -> FIELD_OR_BODY.problem(Value.of(parts[0]), Map.of()))
                .or(() -> regex(parts[1]));
    }

    private static Optional<String> regex(String text) {
        try {
            TextPattern.compile(text);
            // Entries put it into a group, which an open \Q would never close.
            TextPattern.compile("(" + text + ")");
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of("must be a regular expression in Go's syntax: " + e.getMessage());
        }
    }

    private static Optional<String> timeZone(String text) {
        List<String> zones =
                ZoneId.getAvailableZoneIds().stream()
                        .filter(zone -> !zone.startsWith("SystemV/"))
                        .sorted()
                        .toList();
        return text.equals("Local") || zones.contains(text)
                ? Optional.empty()
                : Optional.of(
                        "must be Local or a zone such as UTC or Europe/Berlin"
                                + Nearest.hint(text, zones));
    }

    private static Optional<String> unless(boolean holds, String problem) {
        return holds ? Optional.empty() : Optional.of(problem);
    }
}
