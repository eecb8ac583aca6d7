package dev.myriarch.lib.base.names;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The pipeline that keeps a log receiver's batch unchanged for a retry.
 *
 * <p>A receiver with {@code retry_on_failure} sends the same object again after an error. The
 * collector passes that object to one of the receiver's pipelines, whose processors change it,
 * unless the receiver also has a pipeline that only reads. Then all others get copies. This is such
 * a pipeline: it has no processor, ends in {@code nop}, and delivers nothing.
 */
public final class RetryCopy {
    /** A blueprint that defines it gets the {@link #PIPELINE} from the renderer. */
    public static final String EXPORTER = "nop/copy-for-retry";

    public static final String PIPELINE = "logs/copy-for-retry";

    private RetryCopy() {}

    /** The receivers in log pipelines that retry, or whose host decides that; sorted. */
    public static List<String> receivers(Value config) {
        return without(config).at("service").at("pipelines").entriesOrEmpty().entrySet().stream()
                .filter(each -> each.getKey().split("/", 2)[0].equals("logs"))
                .flatMap(each -> each.getValue().at("receivers").textsOrEmpty().stream())
                .filter(id -> mayRetry(config.at("receivers").at(id)))
                .distinct()
                .sorted()
                .toList();
    }

    /** A text in place of a map is a reference, or a template. */
    public static boolean mayRetry(Value receiver) {
        Value retry = receiver.at("retry_on_failure");
        Value enabled = retry.at("enabled");
        return receiver instanceof Value.Text
                || retry instanceof Value.Text
                || enabled instanceof Value.Text
                || enabled.equals(Value.of(true))
                // receiver_creator starts receivers from templates, and from annotations of pods.
                || receiver.at("discovery").at("enabled").equals(Value.of(true))
                || receiver.at("receivers").entriesOrEmpty().values().stream()
                        .anyMatch(each -> mayRetry(each.at("config")));
    }

    /** The value of {@link #PIPELINE}. */
    public static Value pipeline(List<String> receivers) {
        Map<String, Value> lists = new LinkedHashMap<>();
        lists.put("receivers", Value.ofTexts(receivers));
        lists.put("exporters", Value.ofTexts(List.of(EXPORTER)));
        return new Value.Mapping(lists);
    }

    /** Whether the pipeline is there, and does nothing but cause the copies. */
    public static boolean isIn(Value config) {
        Value pipeline = config.at("service").at("pipelines").at(PIPELINE);
        return pipeline.at("exporters").equals(Value.ofTexts(List.of(EXPORTER)))
                && pipeline.at("processors").elementsOrEmpty().isEmpty();
    }

    /** The configuration for code that follows data to its destinations. */
    public static Value without(Value config) {
        return isIn(config)
                ? remove(
                        remove(config, List.of("service", "pipelines", PIPELINE)),
                        List.of("exporters", EXPORTER))
                : config;
    }

    private static Value remove(Value tree, List<String> path) {
        if (!tree.entriesOrEmpty().containsKey(path.getFirst())) {
            return tree;
        }
        Map<String, Value> entries = new LinkedHashMap<>(tree.entriesOrEmpty());
        entries.compute(
                path.getFirst(),
                (key, _) ->
                        path.size() == 1
                                ? null
                                : remove(tree.at(key), path.subList(1, path.size())));
        return new Value.Mapping(entries);
    }
}
