package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.catalogue.MaskingProcessor;
import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the masking that a fleet loses with another configuration. Pure. */
public final class LostMasking {
    private LostMasking() {}

    /**
     * The IDs of the masking processors that a pipeline loses. One with other settings counts as
     * lost, because the server cannot tell whether another pattern masks less.
     */
    public static Set<String> between(Value before, Value after) {
        Set<String> lost = new TreeSet<>();
        pipelines(before)
                .forEach((name, pipeline) -> {
                    for (String id : pipeline.at("processors").textsOrEmpty()) {
                        Value settings = settings(before, id);
                        if (successors(name, after)
                                        .anyMatch(next -> !has(after, next, id, settings))
                                && MaskingProcessor.of(id, settings).isPresent()) {
                            lost.add(id);
                        }
                    }
                });
        return lost;
    }

    /**
     * The pipeline of this name or, if it was removed, all pipelines of its signal, any of which
     * may now get its data.
     */
    private static Stream<Value> successors(String name, Value config) {
        Map<String, Value> all = pipelines(config);
        return all.entrySet().stream()
                .filter(each ->
                        all.containsKey(name)
                                ? each.getKey().equals(name)
                                : type(each.getKey()).equals(type(name)))
                .map(Map.Entry::getValue);
    }

    private static boolean has(Value config, Value pipeline, String id, Value settings) {
        return pipeline.at("processors").textsOrEmpty().stream()
                .anyMatch(each ->
                        type(each).equals(type(id)) && settings(config, each).equals(settings));
    }

    private static Map<String, Value> pipelines(Value config) {
        return config.at("service").at("pipelines").entriesOrEmpty();
    }

    private static Value settings(Value config, String id) {
        return config.at("processors").entriesOrEmpty().getOrDefault(id, Value.emptyMapping());
    }

    private static String type(String id) {
        return id.split("/", 2)[0];
    }
}
