package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sorts a receiver's settings by what they cannot alter. A setting that is not listed may alter
 * both the contents and the number of items. Pure.
 */
public final class ReceiverSettings {
    /** How the receiver connects, waits and keeps its state. A fault in these is never intended. */
    private static final Set<String> TRANSPORT =
            names(
                    """
                    endpoint listen_address transport protocols grpc http brokers tls tls_config auth auth_type
                    authorization basic_auth username password insecure_skip_verify timeout scrape_timeout
                    initial_delay retry_on_failure storage start_at poll_interval max_concurrent_files
                    """);

    /** These change the fields of items, and not their number. */
    private static final Set<String> LABELS =
            names(
                    """
                    attributes resource resource_attributes labels external_labels add_attributes location
                    include_file_name include_file_path include_file_name_resolved include_file_path_resolved
                    preserve_leading_whitespaces preserve_trailing_whitespaces
                    """);

    /** The paths of settings that change the number of items, and not their fields. */
    private static final Pattern SELECTION =
            Pattern.compile(
                    """
                    ::(include|exclude|exclude_older_than|collection_interval|units|priority|metric_groups)(::.*)?
                    | ::scrapers::\\w+(::(include|exclude)\\w*(::.*)?)?
                    | (::scrapers::\\w+)?::metrics::[^:]+::enabled
                    | ::config::global::scrape_interval
                    """,
                    Pattern.COMMENTS);

    /** The operators that pass on one record for each that they get. */
    private static final Pattern EDITING_OPERATOR =
            Pattern.compile(
                    "\\w+_parser|add|copy|move|remove|retain|flatten|noop|router|unquote|regex_replace");

    private ReceiverSettings() {}

    private static Set<String> names(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }

    /** The settings that can alter what items contain, by their path. */
    static Map<String, Value> affectingContents(Value settings) {
        Map<String, Value> leaves = Topology.leaves(settings);
        leaves.keySet()
                .removeIf(path ->
                        path.isEmpty() || SELECTION.matcher(path).matches() || isTransport(path));
        return leaves;
    }

    /** Ignores the keys below {@link #LABELS}, where an attribute can be named like a setting. */
    private static boolean isTransport(String path) {
        return Stream.of(path.split("::", -1))
                .takeWhile(each -> !LABELS.contains(each))
                .anyMatch(TRANSPORT::contains);
    }

    /**
     * The settings that can alter the number of items. A key without a value is an empty mapping.
     */
    public static Value affectingVolume(Value settings) {
        if (settings instanceof Value.Sequence(var elements)) {
            return new Value.Sequence(
                    elements.stream().map(ReceiverSettings::affectingVolume).toList());
        }
        if (!(settings instanceof Value.Mapping || settings instanceof Value.Null)) {
            return settings;
        }
        Map<String, Value> rest = new TreeMap<>(settings.entriesOrEmpty());
        rest.keySet()
                .removeIf(key ->
                        TRANSPORT.contains(key) || LABELS.contains(key) || key.startsWith("mute_"));
        rest.computeIfPresent(
                "operators",
                (_, all) ->
                        new Value.Sequence(
                                all.elementsOrEmpty().stream()
                                        .filter(each -> !onlyEdits(each))
                                        .toList()));
        rest.values().removeIf(Value.emptySequence()::equals);
        rest.replaceAll((_, each) -> affectingVolume(each));
        return new Value.Mapping(rest);
    }

    private static boolean onlyEdits(Value operator) {
        return operator.at("type") instanceof Value.Text(String type)
                && EDITING_OPERATOR.matcher(type).matches()
                && !(operator.at("on_error") instanceof Value.Text(String action)
                        && action.startsWith("drop"));
    }
}
