package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.otlp.OtlpSignal;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the pipelines of a rendered configuration are connected. */
public record PipelineTopology(Value config) {
    public PipelineTopology {
        config = RetryCopy.without(config);
    }

    public Set<String> pipelines() {
        return config.at("service").at("pipelines").entriesOrEmpty().keySet();
    }

    /**
     * Without the {@link ExportNames#COPY_GUARD}, which would repeat every result of a test.
     *
     * @param key {@code receivers}, {@code processors} or {@code exporters}
     */
    public List<String> listed(String pipeline, String key) {
        return config.at("service").at("pipelines").at(pipeline).at(key).textsOrEmpty().stream()
                .filter(id -> !id.equals(ExportNames.COPY_GUARD))
                .toList();
    }

    /** The components of a section that any pipeline lists, sorted. */
    Set<String> used(String section) {
        return pipelines().stream()
                .flatMap(name ->
                        section.equals("connectors")
                                ? connectors(name).stream()
                                : listed(name, section).stream()
                                        .filter(id ->
                                                section.equals("processors") || !isConnector(id)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public boolean isConnector(String id) {
        return config.at("connectors").entriesOrEmpty().containsKey(id);
    }

    /** The pipeline, and those that get its data through connectors. */
    public Set<String> downstream(String pipeline) {
        return reachable(pipeline, this::feeds);
    }

    /** In both directions: the collector rejects a connector that lacks one of its ends. */
    Set<String> connected(String pipeline) {
        return reachable(
                pipeline,
                (one, other) -> !Collections.disjoint(connectors(one), connectors(other)));
    }

    /** Pipelines that add data of the same signal to what an exporter gets from this one. */
    List<String> sharing(String pipeline, String exporter) {
        Set<String> own = downstream(pipeline);
        return pipelines().stream()
                .filter(each -> !each.equals(pipeline))
                .filter(each -> OtlpSignal.ofPipeline(each).equals(OtlpSignal.ofPipeline(pipeline)))
                .filter(each -> reaches(each, exporter, pipeline))
                .filter(each ->
                        !own.contains(each)
                                || !listed(each, "receivers").stream().allMatch(this::isConnector))
                .sorted()
                .toList();
    }

    /** Whether data gets from a pipeline to an exporter without passing {@code avoided}. */
    private boolean reaches(String pipeline, String exporter, String avoided) {
        return reachable(pipeline, (from, to) -> !to.equals(avoided) && feeds(from, to)).stream()
                .anyMatch(each -> listed(each, "exporters").contains(exporter));
    }

    private boolean feeds(String from, String to) {
        return listed(from, "exporters").stream()
                .anyMatch(id -> isConnector(id) && listed(to, "receivers").contains(id));
    }

    List<String> connectors(String pipeline) {
        return Stream.of("receivers", "exporters")
                .flatMap(key -> listed(pipeline, key).stream())
                .filter(this::isConnector)
                .toList();
    }

    private Set<String> reachable(String start, BiPredicate<String, String> isLinked) {
        Set<String> reached = new TreeSet<>(Set.of(start));
        Deque<String> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            String from = open.remove();
            for (String to : pipelines()) {
                if (isLinked.test(from, to) && reached.add(to)) {
                    open.add(to);
                }
            }
        }
        return reached;
    }
}
