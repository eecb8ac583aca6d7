package dev.myriarch.myrctl.pipeline.masking;

import dev.myriarch.delivery.catalogue.SensitiveValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Chooses the parameters with which the catalogue entry {@code mask} also masks the copies of
 * masked values. Confined to one finding.
 */
public final class MaskAdvice {
    /** The entry's rules are slow. The next run reports the copies that the advice has missed. */
    private static final int MAX_COPIES_PER_FIELD = 10;

    private static final int MAX_FIELDS = 20;

    /** Needs no quotes in a shell or a list. */
    private static final Pattern PLAIN_KEY =
            Pattern.compile("[\\w@-]{1,40}(?:\\.[\\w@-]{1,40}){0,4}");

    /** The fields whose keys users choose. Other keys, such as status.message, belong to OTLP. */
    private static final Pattern HAS_OWN_KEY =
            Pattern.compile("(?:body|attributes|resource|scopeAttributes|events\\.attributes)\\.");

    private final UnaryOperator<String> hide;
    private final Map<String, Integer> copiesByField = new HashMap<>();
    private final Set<String> kinds = new TreeSet<>();
    private final Set<String> keys = new TreeSet<>();
    private final Set<String> unsearched = new TreeSet<>();
    private boolean needsPattern;
    private boolean needsMetrics;

    /**
     * @param hide removes values and secrets from the name of a field
     */
    public MaskAdvice(UnaryOperator<String> hide) {
        this.hide = hide;
    }

    public void add(String signal, RecordTexts.Text text, ValueIndex.Match copy) {
        String place = text.field().split("\\.", 2)[0];
        if (!SensitiveValues.isSearched(signal, place)) {
            unsearched.add(place);
            return;
        }
        needsMetrics |= signal.equals("metrics");
        if ((copiesByField.size() == MAX_FIELDS && !copiesByField.containsKey(text.field()))
                || copiesByField.merge(text.field(), 1, Integer::sum) > MAX_COPIES_PER_FIELD) {
            return;
        }
        Optional<String> kind = SensitiveValues.kindAt(text.text(), copy.start(), copy.end());
        if (kind.isPresent()) {
            kinds.add(kind.get());
        } else if (copy.end() - copy.start() == text.text().length() && canNameKey(text)) {
            keys.add(text.key());
        } else {
            needsPattern = true;
        }
    }

    private boolean canNameKey(RecordTexts.Text text) {
        return !text.isKey()
                && HAS_OWN_KEY.matcher(text.field()).lookingAt()
                && PLAIN_KEY.matcher(text.key()).matches()
                && SensitiveValues.hide(hide.apply(text.field())).endsWith("." + text.key());
    }

    /** For at least one copy. It quotes no value. */
    public String text() {
        List<String> parameters = new ArrayList<>();
        if (!kinds.isEmpty()) {
            parameters.add("find=" + String.join(",", kinds));
        }
        if (!keys.isEmpty()) {
            parameters.add("fields=" + String.join(",", keys));
        }
        if (needsPattern) {
            parameters.add("patterns set to a regular expression for the value's format");
        }
        if (needsMetrics) {
            parameters.add("metrics=true, which needs a key on each host");
        }
        List<String> advice = new ArrayList<>();
        if (!parameters.isEmpty()) {
            advice.add(
                    "after the other steps, add the step mask with "
                            + String.join(" and ", parameters));
        }
        if (!unsearched.isEmpty()) {
            advice.add(
                    "the step mask does not search %s, so remove the value there in the application"
                            .formatted(String.join(", ", unsearched)));
        }
        return String.join("; ", advice);
    }
}
