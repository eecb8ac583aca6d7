package dev.myriarch.lib.base.pipelines;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.names.RetryCopy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pipelines of a collector configuration, in its order, and the connectors that join them. It
 * accepts any tree: a value of the wrong type counts as absent, and connectors may form cycles. A
 * connector joins pipelines of all signals. Immutable.
 */
public final class Pipelines {
    private final Value config;
    private final Map<String, Pipeline> byId = new LinkedHashMap<>();
    private final Map<String, List<Pipeline>> byReceiver = new HashMap<>();
    private final Map<String, List<Pipeline>> byExporter = new HashMap<>();

    /** Its lists are as written, so they include connectors and repeated IDs. */
    public record Pipeline(
            String id, List<String> receivers, List<String> processors, List<String> exporters) {
        public Pipeline {
            receivers = List.copyOf(receivers);
            processors = List.copyOf(processors);
            exporters = List.copyOf(exporters);
        }

        /** Such as {@code logs}; any text in an invalid configuration. */
        public String signal() {
            return id.split("/", 2)[0];
        }

        /** The list with this key, such as {@code receivers}; empty for any other section. */
        public List<String> listed(String section) {
            return switch (section) {
                case "receivers" -> receivers;
                case "processors" -> processors;
                case "exporters" -> exporters;
                default -> List.of();
            };
        }
    }

    private Pipelines(Value config, Stream<Pipeline> pipelines) {
        this.config = config;
        pipelines.forEach(each -> {
            byId.put(each.id, each);
            index(byReceiver, each.receivers, each);
            index(byExporter, each.exporters, each);
        });
    }

    private static void index(Map<String, List<Pipeline>> index, List<String> ids, Pipeline each) {
        new HashSet<>(ids)
                .forEach(id -> index.computeIfAbsent(id, _ -> new ArrayList<>()).add(each));
    }

    /**
     * Without the generated pipelines that deliver nothing: {@link RetryCopy} and {@link
     * ContentBranch}.
     */
    public static Pipelines of(Value config) {
        return withGenerated(withoutGenerated(config));
    }

    /** Every pipeline that the collector runs. */
    public static Pipelines withGenerated(Value config) {
        return read(config, Value::textsOrEmpty);
    }

    /** Like {@link #of}, and no list has {@link ExportNames#COPY_GUARD}, which repeats results. */
    public static Pipelines forReplay(Value config) {
        Predicate<String> isShown = id -> !id.equals(ExportNames.COPY_GUARD);
        return read(
                withoutGenerated(config),
                ids -> ids.textsOrEmpty().stream().filter(isShown).toList());
    }

    private static Value withoutGenerated(Value config) {
        return RetryCopy.without(ContentBranch.without(config));
    }

    private static Pipelines read(Value config, Function<Value, List<String>> ids) {
        Value all = config.at("service").at("pipelines");
        return new Pipelines(
                config,
                all.entriesOrEmpty().keySet().stream()
                        .map(id ->
                                new Pipeline(
                                        id,
                                        ids.apply(all.at(id).at("receivers")),
                                        ids.apply(all.at(id).at("processors")),
                                        ids.apply(all.at(id).at("exporters")))));
    }

    /** No walk of the result passes one of the other pipelines. */
    public Pipelines only(Predicate<Pipeline> isKept) {
        return new Pipelines(config, stream().filter(isKept));
    }

    /** The tree, without the generated pipelines that this view hides. */
    public Value config() {
        return config;
    }

    public Set<String> ids() {
        return Collections.unmodifiableSet(byId.keySet());
    }

    public Stream<Pipeline> stream() {
        return byId.values().stream();
    }

    /** A pipeline that does not exist has empty lists. */
    public Pipeline get(String id) {
        return byId.getOrDefault(id, new Pipeline(id, List.of(), List.of(), List.of()));
    }

    public boolean isConnector(String id) {
        return config.at("connectors").entriesOrEmpty().containsKey(id);
    }

    /** Whether an ID among a pipeline's exporters is neither a connector nor generated. */
    public boolean isDestination(String exporter) {
        return !isConnector(exporter)
                && !exporter.equals(RetryCopy.EXPORTER)
                && !exporter.equals(ContentBranch.EXPORTER);
    }

    /** The connectors at both ends of a pipeline. */
    public Stream<String> connectors(Pipeline pipeline) {
        return Stream.concat(pipeline.receivers.stream(), pipeline.exporters.stream())
                .filter(this::isConnector);
    }

    /** The components of a section, such as {@code connectors}, that any pipeline lists; sorted. */
    public Set<String> used(String section) {
        return sorted(
                section.equals("connectors")
                        ? stream().flatMap(this::connectors)
                        : stream()
                                .flatMap(each -> each.listed(section).stream())
                                .filter(id -> section.equals("processors") || !isConnector(id)));
    }

    public Stream<Pipeline> receivingFrom(String id) {
        return byReceiver.getOrDefault(id, List.of()).stream();
    }

    public Stream<Pipeline> exportingTo(String id) {
        return byExporter.getOrDefault(id, List.of()).stream();
    }

    /** The pipelines that one connector feeds from this one. */
    public Stream<Pipeline> next(Pipeline pipeline) {
        return pipeline.exporters.stream().filter(this::isConnector).flatMap(this::receivingFrom);
    }

    /** The pipelines that feed this one through one connector. */
    public Stream<Pipeline> previous(Pipeline pipeline) {
        return pipeline.receivers.stream().filter(this::isConnector).flatMap(this::exportingTo);
    }

    /** The IDs of the pipeline and of all that get its data; sorted. */
    public Set<String> downstream(String id) {
        return sorted(reach(Stream.of(get(id)), this::next).stream().map(Pipeline::id));
    }

    /** In both directions, because the collector rejects a connector that lacks an end; sorted. */
    public Set<String> connected(String id) {
        Function<String, Stream<Pipeline>> ends =
                each -> Stream.concat(receivingFrom(each), exportingTo(each));
        return sorted(
                reach(Stream.of(get(id)), each -> connectors(each).flatMap(ends)).stream()
                        .map(Pipeline::id));
    }

    /** The start and all that repeated steps, such as {@link #next}, lead to; each once. */
    public static List<Pipeline> reach(
            Stream<Pipeline> start, Function<Pipeline, Stream<Pipeline>> step) {
        Set<String> seen = new HashSet<>();
        List<Pipeline> reached = new ArrayList<>();
        start.filter(each -> seen.add(each.id)).forEach(reached::add);
        for (int next = 0; next < reached.size(); next++) {
            step.apply(reached.get(next)).filter(each -> seen.add(each.id)).forEach(reached::add);
        }
        return reached;
    }

    private static Set<String> sorted(Stream<String> ids) {
        return ids.collect(Collectors.toCollection(TreeSet::new));
    }
}
