package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.RecordField.Location;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that one group of masking statements reads and writes.
 *
 * @param context of OTTL
 * @param attributes their path
 * @param records values that can have fields, or be a line of JSON
 * @param texts paths of values that are always strings
 * @param withResource whether the first scope of a resource also masks that resource's attributes
 */
public record MaskScope(
        String context,
        Optional<String> attributes,
        List<Location> records,
        List<String> texts,
        boolean withResource) {
    public static final MaskScope RESOURCE = of("resource");
    public static final MaskScope SCOPE = of("scope");

    /** OTTL has no functions of one's own, so each context needs its own copy of all rules. */
    static final MaskScope SCOPE_AND_RESOURCE =
            new MaskScope("scope", SCOPE.attributes(), List.of(), List.of(), true);

    static final MaskScope DATA_POINT = of("datapoint");
    static final MaskScope SPAN = of("span", "name", "status.message", "trace_state");
    static final MaskScope SPAN_EVENT = of("spanevent", "name");
    static final MaskScope LOG =
            new MaskScope(
                    "log",
                    Optional.of("log.attributes"),
                    new RecordField(RecordField.BODY).inRecord(),
                    List.of("log.event_name", "log.severity_text"),
                    false);

    /** In a statement, {@code @name} is an entry of the cache. */
    private static final Pattern CACHE_ENTRY = Pattern.compile("@(\\w+)");

    public MaskScope {
        records = List.copyOf(records);
        texts = List.copyOf(texts);
    }

    public static MaskScope of(RecordField field) {
        return new MaskScope("log", Optional.empty(), field.inRecord(), List.of(), false);
    }

    private static MaskScope of(String context, String... texts) {
        return new MaskScope(
                context,
                Optional.of(context + ".attributes"),
                List.of(),
                Stream.of(texts).map(each -> context + "." + each).toList(),
                false);
    }

    /**
     * Expands cache names before it inserts the arguments, whose user text must not be expanded.
     */
    @SuppressWarnings("AnnotateFormatMethod")
    String statement(String format, Object... arguments) {
        return CACHE_ENTRY
                .matcher(format)
                .replaceAll(match ->
                        Matcher.quoteReplacement(
                                "%s.cache[\"%s\"]".formatted(context, match.group(1))))
                .formatted(arguments);
    }

    /** The attributes, then the records, then the texts, then the copy of the resource. */
    List<String> paths() {
        return Stream.of(
                        attributes.stream(),
                        records.stream().map(Location::path),
                        texts.stream(),
                        Stream.of(statement("@resource")).filter(_ -> withResource))
                .flatMap(each -> each)
                .toList();
    }
}
