package dev.myriarch.lib.base.names;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The pipelines that count a {@link ContentCheck} on a sample of the exported logs.
 *
 * <pre>
 * processors ─┬─&gt; exporters
 *             └─&gt; INPUT ─┬─&gt; SAMPLER ─&gt; SAMPLE ─&gt; one pipeline for each check ─&gt; nop
 *                        └─&gt; nop
 * </pre>
 *
 * <p>The second pipeline of {@link #INPUT} only reads, so the collector gives the sampler a copy.
 * Otherwise the sampler could thin the very batch that a receiver retries; see {@link RetryCopy}.
 */
public final class ContentBranch {
    /** The only ID of the branch that other pipelines list, as an exporter. */
    public static final String INPUT = "forward/" + ContentCheck.NAME;

    public static final String EXPORTER = "nop/" + ContentCheck.NAME;
    public static final String SAMPLE = INPUT + ".sample";

    /** The sections in which the branch defines components. */
    public static final List<String> SECTIONS = List.of("processors", "exporters", "connectors");

    private static final String PIPELINE = "logs/" + ContentCheck.NAME;

    private ContentBranch() {}

    /** By their IDs. */
    public static Map<String, Value> pipelines() {
        Map<String, Value> pipelines = new LinkedHashMap<>();
        pipelines.put(PIPELINE, pipeline(INPUT, List.of(ContentCheck.SAMPLER), SAMPLE));
        pipelines.put(PIPELINE + ".keep-original", pipeline(INPUT, List.of(), EXPORTER));
        // In one pipeline, each filter would hide the records that it drops from the next.
        for (ContentCheck check : ContentCheck.values()) {
            pipelines.put(
                    check.processorId().replace("filter/", "logs/"),
                    pipeline(SAMPLE, List.of(check.processorId()), EXPORTER));
        }
        return pipelines;
    }

    private static Value pipeline(String receiver, List<String> processors, String exporter) {
        Map<String, Value> lists = new LinkedHashMap<>();
        lists.put("receivers", Value.ofTexts(List.of(receiver)));
        if (!processors.isEmpty()) {
            lists.put("processors", Value.ofTexts(processors));
        }
        lists.put("exporters", Value.ofTexts(List.of(exporter)));
        return new Value.Mapping(lists);
    }

    /**
     * Whether the branch is there, delivers nothing and fails no request. A name alone hides no
     * pipeline, because a blueprint can give any name to one that exports data.
     */
    public static boolean isIn(Value config) {
        Map<String, Value> pipelines = config.at("service").at("pipelines").entriesOrEmpty();
        return pipelines.containsKey(PIPELINE)
                && pipelines.entrySet().stream()
                        .allMatch(each ->
                                ContentCheck.isBranchId(each.getKey())
                                        ? staysInside(each.getValue(), config.at("processors"))
                                        : onlyFeeds(each.getValue()));
    }

    private static boolean staysInside(Value pipeline, Value processors) {
        Predicate<String> isFilter =
                id ->
                        id.startsWith("filter/")
                                && ContentCheck.isBranchId(id)
                                && isSilent(processors.at(id));
        return (pipeline.at("processors") instanceof Value.Null
                        || listsOnly(pipeline.at("processors"), isFilter))
                && listsOnly(pipeline.at("receivers"), List.of(INPUT, SAMPLE)::contains)
                && listsOnly(pipeline.at("exporters"), List.of(SAMPLE, EXPORTER)::contains);
    }

    /** With another error mode, a filter fails the real request or logs the record. */
    private static boolean isSilent(Value filter) {
        return filter.at("error_mode").equals(Value.of("silent"));
    }

    private static boolean listsOnly(Value list, Predicate<String> isAllowed) {
        return list instanceof Value.Sequence && list.textsOrEmpty().stream().allMatch(isAllowed);
    }

    private static boolean onlyFeeds(Value pipeline) {
        return Stream.of(
                        pipeline.at("receivers").textsOrEmpty().stream(),
                        pipeline.at("processors").textsOrEmpty().stream(),
                        pipeline.at("exporters").textsOrEmpty().stream()
                                .filter(id -> !id.equals(INPUT)))
                .flatMap(ids -> ids)
                .noneMatch(ContentCheck::isBranchId);
    }

    /** The pipelines and components as they are without {@code selfTelemetry.contents}. */
    public static Value without(Value config) {
        if (!isIn(config)) {
            return config;
        }
        Map<String, Value> sections = new LinkedHashMap<>(config.entriesOrEmpty());
        for (String section : SECTIONS) {
            if (sections.get(section) instanceof Value.Mapping components) {
                Map<String, Value> others = others(components);
                sections.compute(
                        section, (_, _) -> others.isEmpty() ? null : new Value.Mapping(others));
            }
        }
        sections.put(
                "service",
                changed(config.at("service"), "pipelines", ContentBranch::otherPipelines));
        return new Value.Mapping(sections);
    }

    private static Value otherPipelines(Value all) {
        Map<String, Value> others = others(all);
        others.replaceAll((_, each) -> changed(each, "exporters", ContentBranch::withoutInput));
        return new Value.Mapping(others);
    }

    private static Value withoutInput(Value exporters) {
        return exporters instanceof Value.Sequence(List<Value> ids)
                ? new Value.Sequence(
                        ids.stream().filter(id -> !id.equals(Value.of(INPUT))).toList())
                : exporters;
    }

    private static Map<String, Value> others(Value byId) {
        Map<String, Value> entries = new LinkedHashMap<>(byId.entriesOrEmpty());
        entries.keySet().removeIf(ContentCheck::isBranchId);
        return entries;
    }

    private static Value changed(Value map, String key, UnaryOperator<Value> change) {
        if (!map.entriesOrEmpty().containsKey(key)) {
            return map;
        }
        Map<String, Value> entries = new LinkedHashMap<>(map.entriesOrEmpty());
        entries.put(key, change.apply(map.at(key)));
        return new Value.Mapping(entries);
    }
}
