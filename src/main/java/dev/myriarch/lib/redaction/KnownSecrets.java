package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Values that are known to be secret. Removes them from any text, also URL-encoded, escaped or in
 * base64. A value that could be an ordinary word is left out: removing the password {@code
 * postgres} everywhere would damage other texts and reveal the password. Immutable.
 */
public final class KnownSecrets {
    public static final KnownSecrets NONE = new KnownSecrets(List.of(), List.of(), 0, true, false);

    /** Of all values and their encodings, which then take about 20 MB. */
    static final int MAX_CHARACTERS = 8 << 20;

    /** Of one value. Longer ones are keys in PEM, which are recognized by their form. */
    private static final int MAX_LENGTH = 4096;

    /** A word, two lower-case words, or a number, date or address. */
    private static final Pattern ORDINARY =
            Pattern.compile(
                    "[A-Z]?[a-z]{1,15}|[A-Z]{1,15}|(?=.{1,19}$)[a-z]++[-_. ][a-z]++"
                            + "|\\d{1,11}|(?=.{1,21}$)\\d++(?:[-.:]\\d++)++");

    private final List<TextIndex> indexes;
    private final List<String> values;
    private final long checksum;
    private final boolean isComplete;
    private final boolean removesCutCopies;

    private KnownSecrets(
            List<TextIndex> indexes,
            List<String> values,
            long checksum,
            boolean isComplete,
            boolean removesCutCopies) {
        this.indexes = indexes;
        this.values = values;
        this.checksum = checksum;
        this.isComplete = isComplete;
        this.removesCutCopies = removesCutCopies;
    }

    /** Of the distinctive ones among {@code secrets}. At the limit, encodings are dropped first. */
    public static KnownSecrets of(Collection<String> secrets) {
        List<String> values = new ArrayList<>();
        long room = MAX_CHARACTERS;
        for (String secret : new LinkedHashSet<>(secrets)) {
            if (isDistinctive(secret) && (room -= secret.length()) >= 0) {
                values.add(secret);
            }
        }
        Set<String> forms = new HashSet<>(values);
        for (int index = 0; index < values.size() && room >= 0; index++) {
            for (String form : SecretEncodings.of(values.get(index))) {
                room -= forms.add(form) ? form.length() : 0;
            }
        }
        return values.isEmpty()
                ? NONE
                : new KnownSecrets(
                        List.of(new TextIndex(forms)),
                        List.copyOf(values),
                        forms.hashCode(),
                        room >= 0,
                        false);
    }

    /**
     * Of the confirmed ones among {@code found}.
     *
     * @param names identifiers that other texts refer to; a secret that is part of one is left out
     */
    public static KnownSecrets of(Collection<FoundSecret> found, Stream<String> names) {
        return ofValues(
                found.stream()
                        .filter(FoundSecret::isConfirmed)
                        .flatMap(each -> each.values().stream())
                        .toList(),
                names);
    }

    /** Of the distinctive ones among {@code secrets} that are not part of one of the names. */
    public static KnownSecrets ofValues(Collection<String> secrets, Stream<String> names) {
        KnownSecrets all = of(secrets);
        if (all.isEmpty()) {
            return all;
        }
        Set<String> named = new HashSet<>();
        names.forEach(name ->
                all.removeFrom(
                        name,
                        secret -> {
                            named.add(secret);
                            return secret;
                        }));
        return named.isEmpty()
                ? all
                : of(all.values.stream().filter(value -> !named.contains(value)).toList());
    }

    /** Whether a text that contains {@code value} almost certainly quotes it. */
    static boolean isDistinctive(String value) {
        return value.length() >= TextIndex.MIN_LENGTH
                && value.length() <= MAX_LENGTH
                && !value.contains("REDACTED")
                && value.chars().distinct().count() > 2
                && !ORDINARY.matcher(value).matches();
    }

    /** Also removes those of {@code other}. Shares the memory of both. */
    public KnownSecrets and(KnownSecrets other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        return new KnownSecrets(
                Stream.concat(indexes.stream(), other.indexes.stream()).toList(),
                values,
                checksum + other.checksum,
                isComplete && other.isComplete,
                removesCutCopies);
    }

    /**
     * Also removes the start of a secret that an ellipsis cuts off. Never use it for a text that a
     * viewer can both choose and read: they could extend a known start letter by letter.
     */
    public KnownSecrets withCutCopies() {
        return new KnownSecrets(indexes, values, checksum, isComplete, true);
    }

    /** Equal in every process that has the same secrets, in any order. */
    long checksum() {
        return checksum;
    }

    public boolean isEmpty() {
        return indexes.isEmpty();
    }

    /** False if values or encodings were dropped at the limit. */
    public boolean isComplete() {
        return isComplete;
    }

    /** The secrets in plain text, without those that {@link #and} added. */
    public List<String> reveal() {
        return values;
    }

    /** With {@code [REDACTED]} in place of each secret; the same instance if there is none. */
    public String removeFrom(String text) {
        return removeFrom(text, _ -> SecretRedactor.HIDDEN);
    }

    /** The same for every text in a tree. Keys stay. */
    public Value removeFrom(Value tree) {
        return removeFrom(tree, _ -> SecretRedactor.HIDDEN);
    }

    /** The same for a response or a report, whose {@link IdentifyingFields} stay. */
    public Value removeFromFields(Value document) {
        return mapTexts("", document, this::removeFromField);
    }

    /** The same for the value of one field. */
    public String removeFromField(String field, String text) {
        String redacted = removeFrom(text);
        return redacted.equals(text) || IdentifyingFields.contain(field, text) ? text : redacted;
    }

    Value removeFrom(Value tree, UnaryOperator<String> marker) {
        return mapTexts("", tree, (_, text) -> removeFrom(text, marker));
    }

    /**
     * @param change gets the key of a text, which is empty in a list, and the text
     */
    private Value mapTexts(String field, Value tree, BinaryOperator<String> change) {
        if (isEmpty()) {
            return tree;
        }
        return switch (tree) {
            case Value.Text(String text) -> Value.of(change.apply(field, text));
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(
                            elements.stream().map(each -> mapTexts("", each, change)).toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> cleaned = new LinkedHashMap<>();
                entries.forEach((key, entry) -> cleaned.put(key, mapTexts(key, entry, change)));
                yield new Value.Mapping(cleaned);
            }
            case Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> tree;
        };
    }

    /** Secrets that overlap become one marker. */
    String removeFrom(String text, UnaryOperator<String> marker) {
        if (isEmpty()) {
            return text;
        }
        StringBuilder out = new StringBuilder(0);
        int copied = 0;
        int start = 0;
        while (start + TextIndex.MIN_LENGTH <= text.length()) {
            int end = start + lengthAt(text, start);
            for (int inside = start + 1; inside < end; inside++) {
                end = Math.max(end, inside + lengthAt(text, inside));
            }
            if (end > start) {
                out.append(text, copied, start).append(marker.apply(text.substring(start, end)));
                copied = end;
            }
            start = Math.max(end, start + 1);
        }
        return copied == 0 ? text : out.append(text, copied, text.length()).toString();
    }

    private int lengthAt(String text, int at) {
        int longest = 0;
        for (int index = 0; index < indexes.size(); index++) {
            longest = Math.max(longest, indexes.get(index).lengthAt(text, at, removesCutCopies));
        }
        return longest;
    }

    @Override
    public String toString() {
        return values.size() + " secrets";
    }
}
