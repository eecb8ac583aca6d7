package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.MaskMatcher;
import dev.myriarch.fleet.blueprint.entry.MaskScope;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the values in records that the entry {@code mask} would mask, with that entry's rules.
 * Pure; an instance is confined to one search for one kind.
 */
public final class SensitiveValues {
    /** For one kind, in characters of text times characters of patterns. */
    private static final long MAX_COST = 600_000_000;

    private static final int MAX_HIDDEN_LENGTH = 3_000;
    private static final int MAX_NAME_LENGTH = 200;

    /** As long as the longest value that a rule for a name requires. */
    private static final String LONG_VALUE = "a".repeat(20);

    /** The fields of {@link MaskScope}, as a flattened record names them. */
    private static final List<String> SEARCHED =
            List.of(
                    "resource",
                    "scopeAttributes",
                    "attributes",
                    "eventName",
                    "severityText",
                    "status",
                    "traceState",
                    "events");

    private final MaskMatcher matcher;
    private final Map<String, Boolean> texts = new HashMap<>();
    private final Map<String, Boolean> keys = new HashMap<>();
    private final Map<String, Boolean> hiddenKeys = new HashMap<>();
    private final Set<String> fields = new TreeSet<>();
    private long remainingCost = MAX_COST;
    private boolean isFound;
    private boolean isIncomplete;

    /**
     * @param kind as in {@code find=emails}
     * @param fields sorted; a key with a value of any kind is written as stars
     * @param unsearched further records, which exceeded the limit of the search
     * @param firstIndex of the first record that has such a value; -1 if none has
     */
    public record Found(
            String kind, List<String> fields, int records, int unsearched, int firstIndex) {
        /** In the plural. */
        public String noun() {
            return switch (kind) {
                case "emails" -> "email addresses";
                case "cards" -> "card numbers";
                case "ipv4" -> "IPv4 addresses";
                case "ipv6" -> "IPv6 addresses";
                default -> kind;
            };
        }
    }

    private static final class LimitExceededException extends RuntimeException {
        LimitExceededException() {
            super(null, null, false, false);
        }
    }

    private SensitiveValues(MaskMatcher matcher) {
        this.matcher = matcher;
    }

    /**
     * The kinds that the records have, or for which not all of them could be searched.
     *
     * @param records as {@code OtlpRecords} flattens them
     */
    public static List<Found> in(List<Value> records) {
        List<Value> bodies = records.stream().map(each -> parsed(each.at("body"))).toList();
        return MaskMatcher.ALL.stream()
                .map(each -> new SensitiveValues(each).searchAll(records, bodies))
                .filter(each -> each.records() + each.unsearched() > 0)
                .toList();
    }

    /** A message with stars for the values of all kinds. A long one is cut between two words. */
    public static String hide(String message) {
        String result =
                message.length() <= MAX_HIDDEN_LENGTH
                        ? message
                        : message.substring(0, message.lastIndexOf(' ', MAX_HIDDEN_LENGTH) + 1)
                                + "…";
        for (MaskMatcher matcher : MaskMatcher.ALL) {
            result = matcher.mask(result);
        }
        return result;
    }

    /** Whether the entry searches a top-level field of a flattened record. */
    public static boolean isSearched(String signal, String field) {
        return SEARCHED.contains(field)
                || field.equals("body")
                || (field.equals("name") && signal.equals("traces"));
    }

    /** The choice of {@code find} that masks this whole part of a text; empty for a long text. */
    public static Optional<String> kindAt(String text, int start, int end) {
        if (text.length() > MAX_HIDDEN_LENGTH) {
            return Optional.empty();
        }
        String masked = text.substring(0, start) + MaskMatcher.STARS + text.substring(end);
        return MaskMatcher.ALL.stream()
                .filter(each -> each.mask(text).equals(each.mask(masked)))
                .map(MaskMatcher::kind)
                .findFirst();
    }

    /**
     * Parses a line of JSON, because the mask checks each key and value separately. The result is
     * wrapped in a list, so that its keys are not reported as field names.
     */
    private static Value parsed(Value body) {
        if (body instanceof Value.Text(String line)
                && (line.stripLeading().startsWith("{") || line.stripLeading().startsWith("["))) {
            try {
                return new Value.Sequence(List.of(Json.read(line)));
            } catch (JsonException e) {
                return body;
            }
        }
        return body;
    }

    private Found searchAll(List<Value> records, List<Value> bodies) {
        int found = 0;
        int unsearched = 0;
        int firstIndex = -1;
        for (int index = 0; index < records.size(); index++) {
            Value record = records.get(index);
            isFound = false;
            isIncomplete = false;
            SEARCHED.forEach(name -> search(name, true, record.at(name)));
            search("body", true, bodies.get(index));
            if (record.at("signal").equals(Value.of("traces"))) {
                search("name", true, record.at("name"));
            }
            if (isFound && found == 0) {
                firstIndex = index;
            }
            found += isFound ? 1 : 0;
            unsearched += !isFound && isIncomplete ? 1 : 0;
        }
        return new Found(matcher.kind(), List.copyOf(fields), found, unsearched, firstIndex);
    }

    /**
     * @param namesKeys whether the keys inside the value are part of a field's name
     */
    private void search(String field, boolean namesKeys, Value value) {
        switch (value) {
            case Value.Mapping(Map<String, Value> entries) -> {
                entries.forEach((key, each) -> searchEntry(field, namesKeys, key, each));
                if (entries.keySet().stream().anyMatch(key -> key.endsWith("alue"))) {
                    searchNeighbours(field, value, entries.values());
                }
            }
            case Value.Sequence(List<Value> elements) -> {
                elements.forEach(each -> search(field, false, each));
                searchNeighbours(field, value, elements);
            }
            case Value.Text(String text) -> reportIf(hasValue(text), field);
            case Value.Int(var number) -> reportIf(hasValue(number.toString()), field);
            case Value.Decimal(double number) ->
                    reportIf(hasValue(Long.toString((long) number)), field);
            case Value.Bool _, Value.Null _ -> {}
        }
    }

    private void searchEntry(String parent, boolean namesKeys, String key, Value value) {
        boolean isNamed = namesKeys && parent.length() + key.length() < MAX_NAME_LENGTH;
        String field = isNamed ? parent + "." + shownKey(key) : parent;
        reportIf(hasValue(key), field);
        if (masksValueOf(key, value)) {
            reportIf(isReadable(value), field);
        } else {
            search(field, isNamed, value);
        }
    }

    /** Some names, such as auth, are a secret's only before a long value. */
    private boolean masksValueOf(String key, Value value) {
        String start =
                value instanceof Value.Text(String text)
                        ? text.substring(0, Math.min(text.length(), LONG_VALUE.length()))
                        : "x";
        return Stream.of(LONG_VALUE, start)
                .allMatch(each ->
                        test(
                                keys,
                                key + "=" + each,
                                _ -> matcher.masksValueOf(key, each, this::spend)));
    }

    /**
     * Replaces a key with stars if it has a sensitive value. Keys are checked one by one, because
     * the email pattern would match across the dots of a whole field name.
     */
    private String shownKey(String key) {
        Predicate<String> hasAnyKind =
                text -> MaskMatcher.ALL.stream().anyMatch(each -> each.matches(text, this::spend));
        return test(hiddenKeys, key, hasAnyKind) ? MaskMatcher.STARS : key;
    }

    /** One text can name the next, as in a command's arguments or in {"name": …, "value": …}. */
    private void searchNeighbours(String field, Value whole, Collection<Value> members) {
        boolean isReported = fields.stream().anyMatch(each -> each.startsWith(field + "."));
        if (!(isFound && isReported)
                && members.stream().filter(Value.Text.class::isInstance).count() > 1) {
            reportIf(hasValue(Json.write(whole)), field);
        }
    }

    private static boolean isReadable(Value value) {
        return switch (value) {
            case Value.Mapping(Map<String, Value> entries) ->
                    entries.values().stream().anyMatch(SensitiveValues::isReadable);
            case Value.Sequence(List<Value> elements) ->
                    elements.stream().anyMatch(SensitiveValues::isReadable);
            case Value.Text(String text) -> !text.isEmpty() && !MaskMatcher.isPlaceholder(text);
            case Value.Int _, Value.Decimal _ -> true;
            case Value.Bool _, Value.Null _ -> false;
        };
    }

    private boolean hasValue(String text) {
        return test(texts, text, each -> matcher.matches(each, this::spend));
    }

    private boolean test(Map<String, Boolean> known, String text, Predicate<String> rule) {
        try {
            return known.computeIfAbsent(text, rule::test);
        } catch (LimitExceededException e) {
            isIncomplete = true;
            return false;
        }
    }

    /** One search may use a tenth of the remaining budget, so a long text cannot use it all up. */
    private void spend(long cost) {
        if (cost > remainingCost / 10) {
            throw new LimitExceededException();
        }
        remainingCost -= cost;
    }

    private void reportIf(boolean isSensitive, String field) {
        if (isSensitive) {
            isFound = true;
            fields.add(field);
        }
    }
}
