package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.fleet.masking.MaskingOutline;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link Pipelines} of known signals, in the terms of the data flow reports. Immutable. */
public final class Topology {
    public static final Topology EMPTY = new Topology(Value.emptyMapping());

    /** Processors that discard items at once, so that their counts show how many. */
    private static final Set<String> FILTERS = Set.of("filter", "probabilistic_sampler");

    /** Settings with which a component holds items back, besides the batch processor's timeout. */
    private static final Set<String> DELAYS =
            Set.of(
                    "flush_timeout",
                    "decision_wait",
                    "wait_duration",
                    "metrics_flush_interval",
                    "interval");

    private static final Duration MAX_DELAY = Duration.ofMinutes(10);

    private final Value config;
    private final MaskSteps masks;
    private final Pipelines view;
    private final Map<String, Pipeline> byName = new TreeMap<>();
    private final List<Pipeline> pipelines;

    /** Connectors stand among its receivers and exporters, with their own kind. */
    public record Pipeline(
            String name,
            FlowSignal signal,
            List<ComponentRef> inputs,
            List<ComponentRef> processors,
            List<ComponentRef> outputs) {
        public List<ComponentRef> members() {
            return Stream.of(inputs, processors, outputs).flatMap(List::stream).toList();
        }

        public List<ComponentSignal> filters() {
            return processors.stream()
                    .filter(each -> FILTERS.contains(type(each.id())))
                    .map(each -> new ComponentSignal(each, signal))
                    .toList();
        }
    }

    public Topology(Value rendered) {
        this(
                Pipelines.of(rendered).only(each -> FlowSignal.parse(each.signal()).isPresent()),
                MaskSteps.NONE);
    }

    private Topology(Pipelines view, MaskSteps masks) {
        this.view = view;
        this.config = view.config();
        this.masks = masks;
        view.stream().forEach(each -> byName.put(each.id(), withKinds(each)));
        this.pipelines = List.copyOf(byName.values());
    }

    /** {@link #EMPTY} for a text that is no configuration. */
    public static Topology of(byte[] text) {
        try {
            List<YamlNode> documents = YamlReader.read(text, YamlLimits.defaults());
            return documents.isEmpty() ? EMPTY : new Topology(documents.getFirst().toValue());
        } catch (YamlException _) {
            return EMPTY;
        }
    }

    public static Topology of(RenderResult.Rendered rendered) {
        return of(rendered.body()).withMasks(MaskSteps.of(rendered.steps()));
    }

    /** Without its steps, an edited mask only counts as altered; see {@link MaskingDiff}. */
    public Topology withMasks(MaskSteps steps) {
        return new Topology(view, steps);
    }

    public MaskingOutline masking() {
        return MaskingOutline.of(config, masks);
    }

    /**
     * Whether a change leaves these exporters and all that feeds them as they are, apart from
     * removing sources.
     */
    public static boolean keepsPathTo(Set<ComponentSignal> exporters, byte[] before, byte[] after) {
        Set<PathMember> path = of(after).pathTo(exporters);
        return !path.isEmpty() && of(before).pathTo(exporters).containsAll(path);
    }

    /** A component in one pipeline, with all that decides what it does there. */
    private record PathMember(
            String pipeline,
            List<ComponentRef> processors,
            ComponentRef component,
            Value settings,
            List<Value> extensionSettings) {}

    private Set<PathMember> pathTo(Set<ComponentSignal> exporters) {
        Set<PathMember> path = new HashSet<>();
        for (Pipeline pipeline : upstream(exporters)) {
            for (ComponentRef member : pipeline.members()) {
                if (member.kind() != FlowComponentKind.EXPORTER
                        || exporters.contains(new ComponentSignal(member, pipeline.signal()))) {
                    path.add(
                            new PathMember(
                                    pipeline.name(),
                                    pipeline.processors(),
                                    member,
                                    settings(member),
                                    extensionsOf(member).stream().map(this::settings).toList()));
                }
            }
        }
        return path;
    }

    private Pipeline withKinds(Pipelines.Pipeline pipeline) {
        return new Pipeline(
                pipeline.id(),
                FlowSignal.parse(pipeline.signal()).orElseThrow(),
                refs(pipeline.receivers(), FlowComponentKind.RECEIVER),
                refs(pipeline.processors(), FlowComponentKind.PROCESSOR),
                refs(pipeline.exporters(), FlowComponentKind.EXPORTER));
    }

    private List<ComponentRef> refs(List<String> ids, FlowComponentKind kind) {
        return ids.stream()
                .map(id ->
                        new ComponentRef(
                                kind != FlowComponentKind.PROCESSOR && view.isConnector(id)
                                        ? FlowComponentKind.CONNECTOR
                                        : kind,
                                id))
                .toList();
    }

    public static String type(String id) {
        int slash = id.indexOf('/');
        return slash < 0 ? id : id.substring(0, slash);
    }

    /** The type of a component under the name that current collectors use. */
    public static String presentType(ComponentRef component) {
        return ComponentAliases.presentName(
                ComponentKind.valueOf(component.kind().name()), type(component.id()));
    }

    /**
     * Whether a component of {@code after} has the type of this one, and its name or its settings.
     */
    public boolean continuesAs(ComponentRef old, Topology after, ComponentRef next) {
        return presentType(old).equals(presentType(next))
                && (instance(old).equals(instance(next))
                        || settings(old).equals(after.settings(next)));
    }

    private static String instance(ComponentRef component) {
        return component.id().substring(type(component.id()).length());
    }

    public Value config() {
        return config;
    }

    public List<Pipeline> pipelines() {
        return pipelines;
    }

    public Optional<Pipeline> pipeline(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The names of the pipelines that get items from an input of this one, its own too. */
    public List<String> sharingInputs(Pipeline pipeline) {
        return pipelines.stream()
                .filter(each -> each.signal() == pipeline.signal())
                .filter(each -> !Collections.disjoint(each.inputs(), pipeline.inputs()))
                .map(Pipeline::name)
                .toList();
    }

    public Value settings(ComponentRef component) {
        return config.at(component.kind().text() + "s").at(component.id());
    }

    /**
     * The extensions that a component names, such as its authenticator, and those that they name.
     */
    public List<ComponentRef> extensionsOf(ComponentRef component) {
        List<ComponentRef> all = new ArrayList<>(namedExtensions(component));
        for (int index = 0; index < all.size(); index++) {
            for (ComponentRef further : namedExtensions(all.get(index))) {
                if (!all.contains(further)) {
                    all.add(further);
                }
            }
        }
        return all;
    }

    private List<ComponentRef> namedExtensions(ComponentRef component) {
        Set<String> known = config.at("extensions").entriesOrEmpty().keySet();
        return leaves(settings(component)).values().stream()
                .flatMap(each ->
                        each instanceof Value.Text(String id) && known.contains(id)
                                ? Stream.of(new ComponentRef(FlowComponentKind.EXTENSION, id))
                                : Stream.empty())
                .toList();
    }

    /** Every receiver and exporter with each of its signals. */
    public SortedSet<ComponentSignal> endpoints() {
        SortedSet<ComponentSignal> all = new TreeSet<>();
        for (Pipeline pipeline : pipelines) {
            all.addAll(endpoints(pipeline, pipeline.inputs()));
            all.addAll(endpoints(pipeline, pipeline.outputs()));
        }
        return all;
    }

    private static List<ComponentSignal> endpoints(Pipeline pipeline, List<ComponentRef> members) {
        return members.stream()
                .filter(each -> each.kind() != FlowComponentKind.CONNECTOR && !each.isInert())
                .map(each -> new ComponentSignal(each, pipeline.signal()))
                .toList();
    }

    /** The connectors that make one signal from another, each with the signal that it makes. */
    public SortedSet<ComponentSignal> converters() {
        SortedSet<ComponentSignal> made = connectors(Pipeline::inputs);
        made.removeAll(connectors(Pipeline::outputs));
        return made;
    }

    private SortedSet<ComponentSignal> connectors(Function<Pipeline, List<ComponentRef>> side) {
        return pipelines().stream()
                .flatMap(each ->
                        side.apply(each).stream()
                                .map(one -> new ComponentSignal(one, each.signal())))
                .filter(each -> each.component().kind() == FlowComponentKind.CONNECTOR)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The receivers whose items reach a pipeline. */
    public SortedSet<ComponentSignal> sources(Pipeline pipeline) {
        return endpoints(reach(Stream.of(pipeline), view::previous), Pipeline::inputs);
    }

    /** The exporters that the items of a pipeline reach. */
    public SortedSet<ComponentSignal> destinations(Pipeline pipeline) {
        return endpoints(reach(Stream.of(pipeline), view::next), Pipeline::outputs);
    }

    /** The receivers whose items reach one of these exporters. */
    public SortedSet<ComponentSignal> sources(Set<ComponentSignal> exporters) {
        return endpoints(upstream(exporters), Pipeline::inputs);
    }

    /** How long the components on the way to these exporters may hold items back. */
    public Duration delay(Set<ComponentSignal> exporters) {
        Duration longest = Duration.ZERO;
        for (Pipeline pipeline : upstream(exporters)) {
            for (ComponentRef member : pipeline.members()) {
                boolean isOnTheWay =
                        member.kind() == FlowComponentKind.EXPORTER
                                ? exporters.contains(new ComponentSignal(member, pipeline.signal()))
                                : member.kind() != FlowComponentKind.RECEIVER;
                if (isOnTheWay) {
                    longest = Collections.max(List.of(longest, delay(member)));
                }
            }
        }
        return Collections.min(List.of(longest, MAX_DELAY));
    }

    /** How long an exporter's own batch may wait in its queue. */
    public Duration flushTimeout(ComponentRef exporter) {
        return Collections.min(List.of(longest(exporter, "flush_timeout"::equals), MAX_DELAY));
    }

    private Duration delay(ComponentRef component) {
        return longest(
                component,
                key ->
                        DELAYS.contains(key)
                                || (key.equals("timeout") && type(component.id()).equals("batch")));
    }

    private Duration longest(ComponentRef component, Predicate<String> isSetting) {
        Duration longest = Duration.ZERO;
        for (Map.Entry<String, Value> leaf : leaves(settings(component)).entrySet()) {
            String key = leaf.getKey().substring(leaf.getKey().lastIndexOf(':') + 1);
            if (isSetting.test(key) && leaf.getValue() instanceof Value.Text(String text)) {
                Duration delay =
                        GoDuration.parse(text).map(GoDuration::toDuration).orElse(Duration.ZERO);
                longest = Collections.max(List.of(longest, delay));
            }
        }
        return longest;
    }

    private List<Pipeline> upstream(Set<ComponentSignal> exporters) {
        Stream<Pipeline> own =
                pipelines.stream()
                        .filter(each ->
                                !Collections.disjoint(endpoints(each, each.outputs()), exporters));
        return reach(own, view::previous);
    }

    private static SortedSet<ComponentSignal> endpoints(
            List<Pipeline> pipelines, Function<Pipeline, List<ComponentRef>> side) {
        SortedSet<ComponentSignal> all = new TreeSet<>();
        pipelines.forEach(each -> all.addAll(endpoints(each, side.apply(each))));
        return all;
    }

    private List<Pipeline> reach(
            Stream<Pipeline> start, Function<Pipelines.Pipeline, Stream<Pipelines.Pipeline>> step) {
        return Pipelines.reach(start.map(each -> view.get(each.name())), step).stream()
                .map(each -> byName.get(each.id()))
                .toList();
    }

    /** Scalars, lists and empty maps by their paths, such as {@code ::tls::insecure}. */
    public static Map<String, Value> leaves(Value root) {
        Map<String, Value> leaves = new TreeMap<>();
        addLeaves("", root, leaves);
        return leaves;
    }

    private static void addLeaves(String path, Value value, Map<String, Value> leaves) {
        if (value.entriesOrEmpty().isEmpty()) {
            leaves.put(path, value);
        }
        value.entriesOrEmpty().forEach((key, each) -> addLeaves(path + "::" + key, each, leaves));
    }
}
