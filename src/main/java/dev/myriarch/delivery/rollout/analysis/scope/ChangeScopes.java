package dev.myriarch.delivery.rollout.analysis.scope;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Fate;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Kind;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Part;
import dev.myriarch.delivery.rollout.backlog.QueueContent;
import dev.myriarch.delivery.rollout.expectation.ConfigChange;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.delivery.rollout.graph.ReceiverAddress;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.delivery.rollout.graph.Topology.Pipeline;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Derives a {@link ChangeScope} from two configurations. Confined to that call. */
public final class ChangeScopes {
    /** Receivers that listen, or share partitions, without a setting that says so. */
    private static final Set<String> SHARED_TYPES =
            Set.of(
                    "kafka",
                    "zipkin",
                    "statsd",
                    "fluentforward",
                    "fluent_forward",
                    "splunk_hec",
                    "datadog");

    private final Topology before;
    private final Topology after;
    private final Kind kind;
    private final SortedSet<ComponentSignal> earlier;
    private final SortedSet<ComponentSignal> later;

    /** For each endpoint after the change, and each removed one: its name and those it replaces. */
    private final Map<ComponentSignal, Set<ComponentSignal>> names = new TreeMap<>();

    private ChangeScopes(Topology before, Topology after, Kind kind) {
        this.before = before;
        this.after = after;
        this.kind = kind;
        earlier = before.endpoints();
        later = after.endpoints();
    }

    /**
     * @param keepsConfiguration the change is a version or a restart
     */
    public static ChangeScope of(Topology before, Topology after, boolean keepsConfiguration) {
        Kind kind;
        if (keepsConfiguration) {
            kind = Kind.PROCESS;
        } else if (before.pipelines().isEmpty()) {
            kind = Kind.FIRST;
        } else {
            boolean isOwnTelemetry =
                    differences(before, after).keySet().stream()
                            .allMatch(ChangeScopes::isTelemetry);
            kind = isOwnTelemetry ? Kind.TELEMETRY : Kind.CONFIGURATION;
        }
        return new ChangeScopes(before, after, kind).scope();
    }

    /**
     * The names of the pipelines that have other members or settings than before, and of those that
     * they feed through connectors. A pipeline of an unknown signal counts as changed.
     *
     * @return empty if {@code after} is no configuration
     */
    public static Optional<Set<String>> changedPipelines(byte[] before, byte[] after) {
        var change = new ChangeScopes(Topology.of(before), Topology.of(after), Kind.CONFIGURATION);
        List<Pipeline> kept = new ArrayList<>(change.after.pipelines());
        kept.retainAll(change.before.pipelines());
        kept.removeIf(each -> each.members().stream().anyMatch(one -> change.differs(one, one)));
        Set<ComponentRef> fed = new HashSet<>();
        do {
            change.after.pipelines().stream()
                    .filter(each -> !kept.contains(each))
                    .forEach(each -> fed.addAll(each.outputs()));
        } while (kept.removeIf(each -> !Collections.disjoint(each.inputs(), fed)));
        Set<String> names = new HashSet<>(Pipelines.of(change.after.config()).ids());
        kept.forEach(each -> names.remove(each.name()));
        return change.after.pipelines().isEmpty() ? Optional.empty() : Optional.of(names);
    }

    static boolean isTelemetry(String path) {
        return path.startsWith("::service::telemetry");
    }

    /** The new value of each setting that differs; null for a removed one. */
    static Map<String, Value> differences(Topology before, Topology after) {
        Map<String, Value> old = Topology.leaves(before.config());
        Map<String, Value> next = Topology.leaves(after.config());
        Map<String, Value> differences = new TreeMap<>(next);
        differences.entrySet().removeIf(each -> each.getValue().equals(old.get(each.getKey())));
        old.keySet().stream()
                .filter(path -> !next.containsKey(path))
                .forEach(path -> differences.put(path, Value.ofNull()));
        return differences;
    }

    private ChangeScope scope() {
        pairNames();
        pairMovedSources();
        List<ChangeScope.Filter> filters = new ArrayList<>();
        Set<ComponentRef> affected = new HashSet<>();
        Map<String, Part> parts = new TreeMap<>();
        for (Pipeline pipeline : after.pipelines()) {
            List<Part> own = parts(pipeline);
            own.forEach(part -> parts.putIfAbsent(part.name(), part));
            if (!own.isEmpty()) {
                filters.addAll(filters(pipeline, own));
                for (ComponentRef member : pipeline.members()) {
                    affected.add(member);
                    affected.addAll(after.extensionsOf(member));
                }
            }
        }
        Predicate<ComponentRef> isChanged = each -> kind == Kind.PROCESS || differs(each, each);
        return new ChangeScope(
                kind,
                names.keySet().stream().map(this::endpoint).toList(),
                affected,
                parts.isEmpty() ? List.of(Part.ANY) : List.copyOf(parts.values()),
                List.copyOf(filters),
                ChangedPaths.of(before, after, names, isChanged),
                GraphDiff.of(before, after),
                ConfigChange.knownEffects(before, after),
                CountedChange.of(before, after, isChanged));
    }

    /**
     * A new component replaces a removed one that it resembles. If others of one kind and signal
     * are left on both sides, the new ones together replace the removed ones.
     */
    private void pairNames() {
        later.forEach(key -> names.put(key, new TreeSet<>(Set.of(key))));
        List<ComponentSignal> added = new ArrayList<>(later);
        added.removeAll(earlier);
        List<ComponentSignal> left = new ArrayList<>();
        for (ComponentSignal old : earlier) {
            if (!later.contains(old)) {
                added.stream()
                        .filter(next ->
                                isAlike(old, next)
                                        && before.continuesAs(
                                                old.component(), after, next.component()))
                        .findFirst()
                        .ifPresentOrElse(
                                next -> {
                                    added.remove(next);
                                    keys(next).add(old);
                                },
                                () -> left.add(old));
            }
        }
        for (ComponentSignal old : left) {
            List<ComponentSignal> successors =
                    added.stream().filter(next -> isAlike(old, next)).toList();
            if (successors.isEmpty()) {
                names.put(old, new TreeSet<>(Set.of(old)));
            }
            for (ComponentSignal next : successors) {
                keys(next).add(old);
                keys(next).addAll(successors);
            }
        }
    }

    /** A new exporter that takes a source from one that stays is compared together with it. */
    private void pairMovedSources() {
        List<ComponentSignal> added =
                later.stream().filter(each -> fate(each) == Fate.ADDED).toList();
        for (ComponentSignal kept : earlier) {
            if (added.isEmpty() || !later.contains(kept)) {
                continue;
            }
            Set<ComponentSignal> moved = new HashSet<>(before.sources(Set.of(kept)));
            moved.removeAll(allKeys(after.sources(Set.of(kept))));
            for (ComponentSignal next : added) {
                if (isAlike(kept, next)
                        && !Collections.disjoint(moved, allKeys(after.sources(Set.of(next))))) {
                    keys(kept).add(next);
                    keys(next).add(kept);
                }
            }
        }
    }

    /** None if a source has got another pipeline: the filters may then route its items. */
    private List<ChangeScope.Filter> filters(Pipeline pipeline, List<Part> parts) {
        Optional<Pipeline> old = before.pipeline(pipeline.name());
        if (old.isEmpty()
                || !before.sharingInputs(old.get()).containsAll(after.sharingInputs(pipeline))) {
            return List.of();
        }
        return pipeline.filters().stream()
                .map(name ->
                        new ChangeScope.Filter(
                                name,
                                Set.copyOf(old.get().filters()),
                                allKeys(after.destinations(pipeline)),
                                parts.stream().map(Part::name).collect(Collectors.toSet())))
                .toList();
    }

    private Set<ComponentSignal> keys(ComponentSignal name) {
        return Objects.requireNonNull(names.get(name));
    }

    private Set<ComponentSignal> allKeys(Collection<ComponentSignal> all) {
        return all.stream().flatMap(each -> keys(each).stream()).collect(Collectors.toSet());
    }

    private static boolean isAlike(ComponentSignal one, ComponentSignal other) {
        return one.signal() == other.signal() && one.component().kind() == other.component().kind();
    }

    private Endpoint endpoint(ComponentSignal name) {
        Set<ComponentSignal> keys = Set.copyOf(keys(name));
        Fate fate = fate(name);
        if (name.component().kind() == FlowComponentKind.RECEIVER) {
            Set<ComponentSignal> newOfItsType =
                    later.stream()
                            .filter(each -> isAlike(name, each) && fate(each) == Fate.ADDED)
                            .filter(each ->
                                    Topology.presentType(each.component())
                                            .equals(Topology.presentType(name.component())))
                            .collect(Collectors.toSet());
            return new Endpoint(
                    name,
                    keys,
                    fate,
                    newOfItsType,
                    Set.of(),
                    Duration.ZERO,
                    Duration.ZERO,
                    isShared(name),
                    closesAddress(name),
                    false,
                    Optional.empty());
        }
        Set<ComponentSignal> inputs = new HashSet<>(before.sources(keys));
        Set<ComponentSignal> connected = allKeys(after.sources(keys));
        Set<ComponentSignal> disconnected =
                inputs.stream()
                        .filter(each -> fate != Fate.REMOVED && !connected.contains(each))
                        .filter(this::staysWithoutNewExporter)
                        .collect(Collectors.toSet());
        boolean hasNewSource =
                after.sources(keys).stream()
                        .anyMatch(each -> Collections.disjoint(keys(each), inputs));
        inputs.addAll(connected);
        Duration delay = Collections.max(List.of(before.delay(keys), after.delay(keys)));
        return new Endpoint(
                name,
                keys,
                fate,
                inputs,
                disconnected,
                delay,
                after.flushTimeout(name.component()),
                false,
                false,
                hasNewSource,
                Optional.of(QueueContent.Unit.ofExporter(after.settings(name.component()))));
    }

    /** A receiver that is removed has a finding of its own. */
    private boolean staysWithoutNewExporter(ComponentSignal receiver) {
        List<ComponentSignal> successors =
                later.stream().filter(next -> keys(next).contains(receiver)).toList();
        return !successors.isEmpty() && successors.stream().noneMatch(this::feedsNewExporter);
    }

    private boolean feedsNewExporter(ComponentSignal receiver) {
        return later.stream()
                .map(this::keys)
                .anyMatch(keys ->
                        after.sources(keys).contains(receiver)
                                && Collections.disjoint(before.sources(keys), keys(receiver)));
    }

    private Fate fate(ComponentSignal name) {
        if (!later.contains(name)) {
            return Fate.REMOVED;
        }
        if (earlier.contains(name)) {
            return differs(name.component(), name.component()) ? Fate.CHANGED : Fate.KEPT;
        }
        if (keys(name).size() == 1) {
            return Fate.ADDED;
        }
        return isOnlyRenamedListener(name) ? Fate.KEPT : Fate.CHANGED;
    }

    /** Senders do not see a listener's name. Other components store their position under theirs. */
    private boolean isOnlyRenamedListener(ComponentSignal name) {
        return name.component().kind() == FlowComponentKind.RECEIVER
                && isShared(name)
                && keys(name).stream()
                        .filter(each -> !each.equals(name))
                        .map(ComponentSignal::component)
                        .allMatch(old ->
                                Topology.presentType(old)
                                                .equals(Topology.presentType(name.component()))
                                        && !differs(old, name.component()));
    }

    private boolean differs(ComponentRef old, ComponentRef next) {
        return !before.settings(old).equals(after.settings(next))
                || after.extensionsOf(next).stream()
                        .anyMatch(each -> !before.settings(each).equals(after.settings(each)));
    }

    private boolean isShared(ComponentSignal receiver) {
        return SHARED_TYPES.contains(Topology.type(receiver.component().id()))
                || Topology.leaves(after.settings(receiver.component())).keySet().stream()
                        .anyMatch(path ->
                                path.startsWith("::protocols")
                                        || path.endsWith("::listen_address"));
    }

    private boolean closesAddress(ComponentSignal receiver) {
        List<ReceiverAddress> kept = ReceiverAddress.of(after, receiver.component());
        return earlier.stream()
                .filter(keys(receiver)::contains)
                .flatMap(old -> ReceiverAddress.of(before, old.component()).stream())
                .anyMatch(each -> each.isClosedBy(kept));
    }

    /** The paths of a pipeline that the change touches. */
    private List<Part> parts(Pipeline pipeline) {
        Optional<Pipeline> old = before.pipeline(pipeline.name());
        List<ComponentRef> known = old.map(Pipeline::members).orElse(List.of());
        Predicate<ComponentRef> isTouched = each -> !known.contains(each) || differs(each, each);
        boolean isWhole =
                kind == Kind.PROCESS
                        || !old.map(Pipeline::processors).equals(Optional.of(pipeline.processors()))
                        || pipeline.members().stream()
                                .filter(each ->
                                        each.kind() == FlowComponentKind.PROCESSOR
                                                || each.kind() == FlowComponentKind.CONNECTOR)
                                .anyMatch(isTouched);
        List<Part> parts = new ArrayList<>();
        SortedSet<ComponentSignal> sources = after.sources(pipeline);
        for (ComponentSignal exporter : after.destinations(pipeline)) {
            if (isWhole
                    || (pipeline.outputs().contains(exporter.component())
                            && isTouched.test(exporter.component()))) {
                String name =
                        "pipeline %s to %s".formatted(pipeline.name(), exporter.component().id());
                parts.add(new Part(name, allKeys(sources), Set.copyOf(keys(exporter))));
            }
        }
        for (ComponentSignal receiver : sources) {
            if (pipeline.inputs().contains(receiver.component())
                    && (kind == Kind.PROCESS || isTouched.test(receiver.component()))) {
                String name =
                        "%s from %s".formatted(receiver.signal().text(), receiver.component().id());
                parts.add(new Part(name, Set.copyOf(keys(receiver)), Set.of()));
            }
        }
        return parts;
    }
}
