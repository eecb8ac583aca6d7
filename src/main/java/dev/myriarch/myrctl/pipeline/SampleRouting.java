package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.SourceMark;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.otlp.OtlpItem;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Decides which pipelines the records of a tapped sample enter: all of their receiver. A record
 * shows its receiver by its log file or its scope. One that can be from several enters the
 * pipelines that have them all, and the tapped one. Confined to one thread.
 */
final class SampleRouting {
    /** A sample has a request for each resource, and each request is exported at every step. */
    private static final int MAX_REQUESTS = 10;

    private final Input.Tapped sample;
    private final Pipelines base;
    private final Map<String, String> references;
    private final boolean hasMarks;
    private final List<String> entries;
    private final Map<Evidence, List<String>> identified = new HashMap<>();

    /** What a record tells of its receiver; each text can be empty. */
    private record Evidence(String path, boolean hasFileName, String scope) {
        static Evidence of(OtlpItem item) {
            Value attributes = item.attributes();
            return new Evidence(
                    RecordPatterns.text(attributes.at("log.file.path")),
                    attributes.at("log.file.name") instanceof Value.Text,
                    RecordPatterns.text(item.scope().at("name")));
        }
    }

    /**
     * @param base the configuration that the sample comes from
     * @param references the test's values by URI
     */
    SampleRouting(Input.Tapped sample, Value base, Map<String, String> references) {
        this.sample = sample;
        this.base = Pipelines.forReplay(base);
        this.references = references;
        this.hasMarks = sample.requests().stream().anyMatch(SourceMarking::appearsIn);
        this.entries = receivers(this.base.get(sample.pipeline()).receivers(), this::isTransparent);
    }

    /** A sample from before the processors that has no marks has not passed a marking pipeline. */
    private boolean isTransparent(String pipeline) {
        return base.get(pipeline).processors().stream().allMatch(SampleReplay::isTransparent)
                || (!hasMarks
                        && !sample.isProcessed()
                        && new SourceMarking(base.config()).setBy(pipeline).isPresent());
    }

    /** Replaces a {@code forward} connector by what feeds it, if its pipelines can be crossed. */
    private List<String> receivers(List<String> start, Predicate<String> canCross) {
        List<String> found = new ArrayList<>();
        Set<String> seen = new HashSet<>(start);
        Deque<String> open = new ArrayDeque<>(start);
        while (!open.isEmpty()) {
            String id = open.remove();
            List<String> feeding = listing(base, "exporters", id);
            if (isForward(id) && feeding.stream().allMatch(canCross)) {
                feeding.stream()
                        .flatMap(each -> base.get(each).receivers().stream())
                        .filter(seen::add)
                        .forEach(open::add);
            } else {
                found.add(id);
            }
        }
        return found;
    }

    private static boolean isForward(String id) {
        return IsolationRules.type(id).equals("forward");
    }

    private List<String> listing(Pipelines topology, String key, String id) {
        return topology.ids().stream()
                .filter(each ->
                        OtlpSignal.ofPipeline(each)
                                .equals(OtlpSignal.ofPipeline(sample.pipeline())))
                .filter(each -> topology.get(each).listed(key).contains(id))
                .toList();
    }

    /** The receivers that the record shows signs of; none if it shows no sign. */
    List<String> receiversOf(OtlpItem item) {
        return identified.computeIfAbsent(
                Evidence.of(item),
                evidence ->
                        receivers(entries, _ -> true).stream()
                                .filter(id -> emits(id, evidence))
                                .toList());
    }

    private boolean emits(String receiver, Evidence evidence) {
        String type = IsolationRules.type(receiver);
        if (!type.equals("filelog")) {
            return evidence.scope().contains("/" + type + "receiver");
        }
        Value settings = base.config().at("receivers").at(receiver);
        return evidence.path().isEmpty()
                ? evidence.hasFileName()
                : !(FileSelection.of(settings, evidence.path(), references)
                        instanceof FileSelection.NotRead);
    }

    /**
     * A part of the sample for each pipeline of {@code config} that gets one.
     *
     * @param canRun whether a pipeline other than the tapped one may get records
     */
    List<Input.Tapped> inputs(Value config, Predicate<String> canRun) {
        return routes(config, canRun).entrySet().stream()
                .map(each -> part(each.getKey(), requests(config, each.getValue()::contains)))
                .toList();
    }

    /**
     * For a run of only the tapped pipeline: the sample with the marks that {@code config} sets on
     * its way there.
     */
    Input.Tapped withSourceMarks(Value config) {
        Pipelines topology = Pipelines.forReplay(config);
        Map<List<String>, String> marks = new HashMap<>();
        routes(config, _ -> true)
                .forEach((entered, kinds) ->
                        topology.downstream(entered).stream()
                                .filter(each ->
                                        topology.downstream(each).contains(sample.pipeline()))
                                .flatMap(each -> new SourceMarking(config).setBy(each).stream())
                                .forEach(mark -> kinds.forEach(kind -> marks.put(kind, mark))));
        if (marks.isEmpty() && !hasStaleMarks(config)) {
            return sample;
        }
        List<Value> all = new ArrayList<>(requests(config, kind -> !marks.containsKey(kind)));
        marks.forEach((kind, mark) ->
                all.addAll(marked(requests(config, kind::equals), Optional.of(mark))));
        return sample.with(sample.pipeline(), all);
    }

    /** Nothing in {@code config} would delete them. */
    private boolean hasStaleMarks(Value config) {
        return hasMarks && !SourceMarking.appearsIn(config.at("processors"));
    }

    private List<Value> requests(Value config, Predicate<List<String>> isWantedKind) {
        List<Value> requests = sample.only(item -> isWantedKind.test(receiversOf(item))).requests();
        return hasStaleMarks(config) ? marked(requests, Optional.empty()) : requests;
    }

    private static List<Value> marked(List<Value> requests, Optional<String> mark) {
        return requests.stream()
                .map(each -> OtlpItem.withResourceAttribute(each, SourceMark.ATTRIBUTE, mark))
                .toList();
    }

    /**
     * The kinds of records that enter each pipeline. A kind is a result of {@link #receiversOf}.
     */
    private Map<String, Set<List<String>>> routes(Value config, Predicate<String> canRun) {
        Set<List<String>> kinds =
                sample.requests().stream()
                        .flatMap(request -> OtlpItem.of(request).stream())
                        .map(this::receiversOf)
                        .collect(Collectors.toSet());
        Set<String> recognizable = kinds.stream().flatMap(List::stream).collect(Collectors.toSet());
        Map<String, Set<List<String>>> byPipeline = new TreeMap<>();
        for (List<String> kind : kinds) {
            // A receiver that shows in its records is not the source of those without a sign.
            Predicate<String> isSource =
                    kind.isEmpty() ? id -> !recognizable.contains(id) : kind::contains;
            List<String> possible =
                    entries.stream()
                            .filter(id ->
                                    receivers(List.of(id), _ -> true).stream().anyMatch(isSource))
                            .toList();
            for (String pipeline :
                    pipelines(
                            possible.isEmpty() ? entries : possible,
                            Pipelines.forReplay(config),
                            canRun)) {
                byPipeline.computeIfAbsent(pipeline, _ -> new HashSet<>()).add(kind);
            }
        }
        return byPipeline;
    }

    private Set<String> pipelines(
            List<String> possible, Pipelines topology, Predicate<String> canRun) {
        if (areRemoved(possible, topology)) {
            return Set.of();
        }
        // Any other connector chooses among its pipelines.
        List<List<String>> choices =
                possible.stream()
                        .map(id ->
                                base.isConnector(id) && !isForward(id)
                                        ? List.<String>of()
                                        : listing(topology, "receivers", id))
                        .distinct()
                        .toList();
        Set<String> common = new TreeSet<>(choices.isEmpty() ? List.of() : choices.getFirst());
        choices.forEach(common::retainAll);
        common.removeIf(each -> !each.equals(sample.pipeline()) && !canRun.test(each));
        boolean reachesTapped =
                common.stream()
                        .anyMatch(each -> topology.downstream(each).contains(sample.pipeline()));
        if (common.isEmpty() || (choices.size() > 1 && !reachesTapped)) {
            common.add(sample.pipeline());
        }
        return Collections.unmodifiableSet(common);
    }

    /** Whether no pipeline has these receivers any more, nor a new one that may replace them. */
    private boolean areRemoved(List<String> possible, Pipelines topology) {
        return topology.ids().contains(sample.pipeline())
                && !possible.isEmpty()
                && possible.stream().noneMatch(base::isConnector)
                && topology.used("receivers").stream()
                        .filter(id -> !listing(topology, "receivers", id).isEmpty())
                        .noneMatch(id ->
                                possible.contains(id) || listing(base, "receivers", id).isEmpty());
    }

    private Input.Tapped part(String pipeline, List<Value> requests) {
        OtlpSignal signal = OtlpSignal.ofPipeline(pipeline).orElseThrow();
        return sample.with(
                pipeline,
                requests.stream()
                        .gather(Gatherers.windowFixed(Math.ceilDiv(requests.size(), MAX_REQUESTS)))
                        .map(each -> OtlpItem.joined(signal, each))
                        .toList());
    }
}
