package dev.myriarch.myrctl.edit.search;

import dev.myriarch.delivery.catalogue.SensitiveValues;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Searches records for possible secrets, more widely than the step {@code mask} can: a false alarm
 * costs the user a glance, but a false mask destroys data. Pure; confined to one search.
 */
public final class SuspectValues {
    private static final String STARS = "****";
    private static final int MAX_NAME_LENGTH = 200;
    private static final int EXCERPT_CONTEXT = 40;
    private static final int EXCERPT_OF_VALUE = 6;

    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,60}");

    /** The parts of a flattened record whose keys the user's data has, and not OTLP. */
    private static final Set<String> DATA =
            Set.of("body", "attributes", "resource", "scopeAttributes");

    /** Masking one of these fields would hide every message. */
    private static final Set<String> MESSAGES = Set.of("msg", "message", "MESSAGE", "log", "body");

    private final Map<MaskOffer, Group> groups = new LinkedHashMap<>();
    private int record;

    /**
     * The finds that one offer hides.
     *
     * @param noun with its article
     * @param fields sorted, with stars for a key that is a find itself
     * @param excerpt of the first find, with the start of its value; only for the user's own screen
     * @param isKnown whether a choice of {@code find} masks the first find too
     */
    public record Suspect(
            String noun,
            MaskOffer offer,
            List<String> fields,
            int records,
            String excerpt,
            boolean isKnown) {}

    /**
     * @param context the first find, with what the rules of the step need to recognize it
     */
    private record Group(
            String noun,
            String context,
            String value,
            String excerpt,
            Set<String> fields,
            BitSet records) {
        Suspect toSuspect(MaskOffer offer) {
            return new Suspect(
                    noun,
                    offer,
                    List.copyOf(fields),
                    records.cardinality(),
                    excerpt,
                    !SensitiveValues.hide(context).contains(value));
        }
    }

    /**
     * Where a value is.
     *
     * @param field as the page names it
     * @param key the nearest one around the value; empty if the data has none
     * @param name the key, or a neighbour that names the value
     */
    private record Position(String field, String key, String name, boolean isData) {
        Position named(String other) {
            return new Position(field, key, other, isData);
        }

        /** What hides the whole value. */
        Optional<MaskOffer> offer() {
            return MESSAGES.contains(key) ? Optional.empty() : MaskOffer.field(key);
        }
    }

    /**
     * @param most those in the most records first
     * @param omitted the number of further offers
     * @param records that have any find
     */
    public record Result(List<Suspect> most, int omitted, int records) {}

    private SuspectValues() {}

    /**
     * @param records as {@code OtlpRecords} flattens them
     * @param limit of the suspects to return
     */
    public static Result in(List<Value> records, int limit) {
        var search = new SuspectValues();
        records.forEach(search::searchRecord);
        BitSet any = new BitSet();
        search.groups.values().forEach(each -> any.or(each.records()));
        return new Result(
                search.groups.entrySet().stream()
                        .sorted(
                                Comparator.comparingInt(
                                        each -> -each.getValue().records().cardinality()))
                        .limit(limit)
                        .map(each -> each.getValue().toSuspect(each.getKey()))
                        .toList(),
                Math.max(0, search.groups.size() - limit),
                any.cardinality());
    }

    private void searchRecord(Value fields) {
        String signal = fields.at("signal") instanceof Value.Text(String text) ? text : "";
        fields.entriesOrEmpty()
                .forEach((name, value) -> {
                    if (SensitiveValues.isSearched(signal, name)) {
                        search(
                                new Position(name, "", "", DATA.contains(name)),
                                name.equals("body") ? parsed(value) : value);
                    }
                });
        record++;
    }

    /** The step sees each key and value of a line of JSON alone. */
    private static Value parsed(Value body) {
        if (body instanceof Value.Text(String line)
                && (line.stripLeading().startsWith("{") || line.stripLeading().startsWith("["))) {
            try {
                // In a list, so that its keys are not reported as fields of the record.
                return new Value.Sequence(List.of(Json.read(line)));
            } catch (JsonException _) {
                return body;
            }
        }
        return body;
    }

    private void search(Position position, Value value) {
        switch (value) {
            case Value.Mapping mapping -> searchMap(position, mapping);
            case Value.Sequence(List<Value> elements) -> searchList(position, elements);
            case Value.Text(String text) -> searchText(position, text);
            case Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> {}
        }
    }

    private void searchMap(Position parent, Value.Mapping map) {
        Optional<String> pairName =
                nameIn(map.at("name"))
                        .or(() -> nameIn(map.at("key")))
                        .or(() -> nameIn(map.at("Name")));
        map.entries()
                .forEach((key, value) -> {
                    boolean isFind = searchText(new Position(parent.field(), "", "", true), key);
                    String field =
                            parent.field().length() + key.length() < MAX_NAME_LENGTH
                                    ? parent.field() + "." + (isFind ? STARS : key)
                                    : parent.field();
                    String name = pairName.filter(_ -> key.equalsIgnoreCase("value")).orElse(key);
                    search(
                            parent.isData()
                                    ? new Position(field, key, name, true)
                                    : new Position(field, "", "", key.equals("attributes")),
                            value);
                });
    }

    /** In a list of headers or arguments, an element names the next one. */
    private void searchList(Position position, List<Value> elements) {
        Optional<String> previous = Optional.empty();
        for (Value element : elements) {
            search(previous.map(position::named).orElse(position), element);
            previous = nameIn(element);
        }
    }

    private static Optional<String> nameIn(Value value) {
        return value instanceof Value.Text(String text)
                        && NAME.matcher(text).matches()
                        && ValueNames.isSensitive(text)
                ? Optional.of(text)
                : Optional.empty();
    }

    /** Returns whether the text has a find. */
    private boolean searchText(Position position, String text) {
        if (text.length() < ValueNames.MIN_PASSWORD_LENGTH) {
            return false;
        }
        boolean isPassword =
                ValueNames.isPassword(position.name())
                        && !text.contains(" ")
                        && ValueNames.mayBePassword(text, false);
        List<SuspectText.Find> finds =
                Optional.of(position)
                        .filter(_ -> isPassword)
                        .flatMap(Position::offer)
                        .map(each ->
                                List.of(
                                        new SuspectText.Find(
                                                0, text.length(), SuspectText.PASSWORD, each)))
                        .orElseGet(() -> SuspectText.in(text, position.name()));
        for (SuspectText.Find find : finds) {
            boolean isWhole = find.start() == 0 && find.end() == text.length();
            Group group =
                    groups.computeIfAbsent(
                            position.offer().filter(_ -> isWhole).orElse(find.offer()),
                            _ -> group(position, text, find));
            group.fields().add(position.field());
            group.records().set(record);
        }
        return !finds.isEmpty();
    }

    private static Group group(Position position, String text, SuspectText.Find find) {
        String before = text.substring(Math.max(0, find.start() - EXCERPT_CONTEXT), find.start());
        String value =
                text.substring(find.start(), Math.min(find.end(), find.start() + MAX_NAME_LENGTH));
        String after =
                text.substring(find.end(), Math.min(text.length(), find.end() + EXCERPT_CONTEXT));
        boolean isAtStart = find.start() == 0 && !position.key().isEmpty();
        return new Group(
                find.noun(),
                (isAtStart ? position.key() + "=" : before) + value + after,
                value,
                (isAtStart
                                ? position.name() + ": "
                                : find.start() > EXCERPT_CONTEXT ? "…" + before : before)
                        + Ellipsis.prefix(value, Math.min(EXCERPT_OF_VALUE, value.length() / 2))
                        + "…",
                new TreeSet<>(),
                new BitSet());
    }
}
