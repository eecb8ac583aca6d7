package dev.myriarch.delivery.rollout.analysis.scope;

import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.backlog.QueueContent;
import dev.myriarch.delivery.rollout.expectation.ConfigChange;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a change touches on an agent, and so what there is to compare and to prove. Equal for agents
 * whose configurations differ only in values. {@link ChangeScopes} derives it.
 *
 * @param endpoints the receivers and exporters of both configurations
 * @param affected the members of the pipelines that change, and the extensions that change
 * @param parts what needs traffic to be proven; never empty
 * @param filters in the pipelines that change
 */
public record ChangeScope(
        Kind kind,
        List<Endpoint> endpoints,
        Set<ComponentRef> affected,
        List<Part> parts,
        List<Filter> filters,
        ChangedPaths paths,
        GraphDiff graph,
        ConfigChange.KnownEffects known,
        List<CountedChange> counted) {

    public enum Kind {
        /** The agent had no configuration, or it is not known. */
        FIRST,
        /** Only the collector's own telemetry changes. */
        TELEMETRY,
        CONFIGURATION,
        /** A version or a restart: the configuration stays, and any component may behave anew. */
        PROCESS
    }

    public enum Fate {
        KEPT,
        CHANGED,
        ADDED,
        REMOVED
    }

    /**
     * One receiver or exporter with one signal.
     *
     * @param name after the change; before it for a removed one
     * @param keys that name, and those of the components that it replaces
     * @param related of an exporter, the receivers that feed it before or after; of a receiver, new
     *     ones of its type, which may take its items over
     * @param disconnected receivers that no longer feed this exporter and feed no new one
     * @param delay how long processors and its queue may hold items back
     * @param flushTimeout how long an exporter's own batch may wait in its queue
     * @param isShared a receiver whose senders can move to another host
     * @param closesAddress a receiver that gives up an address on which it listened
     * @param hasNewSource an exporter that a receiver feeds only after the change
     * @param queueUnit what an exporter's queue counts after the change, if its settings are known
     */
    public record Endpoint(
            ComponentSignal name,
            Set<ComponentSignal> keys,
            Fate fate,
            Set<ComponentSignal> related,
            Set<ComponentSignal> disconnected,
            Duration delay,
            Duration flushTimeout,
            boolean isShared,
            boolean closesAddress,
            boolean hasNewSource,
            Optional<QueueContent.Unit> queueUnit) {
        public boolean isExporter() {
            return name.component().kind() == FlowComponentKind.EXPORTER;
        }
    }

    /**
     * A path that works if one of its receivers accepts items and its exporter delivers some. Both
     * sets hold old and new names. Without either, any exporter will do.
     *
     * @param name for people; equal on all agents
     */
    public record Part(
            String name, Set<ComponentSignal> receivers, Set<ComponentSignal> exporters) {
        public static final Part ANY = new Part("the export of any data", Set.of(), Set.of());
    }

    /**
     * A processor that discards items, in a pipeline that keeps its sources.
     *
     * @param earlier such processors of that pipeline before the change
     * @param exporters that the pipeline reaches, with their old and new names
     * @param parts the names of that pipeline's parts
     */
    public record Filter(
            ComponentSignal name,
            Set<ComponentSignal> earlier,
            Set<ComponentSignal> exporters,
            Set<String> parts) {}

    /**
     * With the receivers and exporters that an agent reported before the change and that neither
     * configuration has, such as those of a local file. Their settings are unknown, so such a
     * receiver may be a listener, and such an exporter may get the items of any receiver.
     */
    public ChangeScope withReported(AgentSeries before) {
        List<ComponentSignal> reported =
                before.endpoints().stream()
                        .filter(key -> !key.component().isInert())
                        .filter(key -> !key.component().isCreatedAtRuntime())
                        .toList();
        List<Endpoint> all = new ArrayList<>(endpoints);
        for (ComponentSignal key : reported) {
            if (endpoint(key).isEmpty()) {
                all.add(unrendered(key, reported));
            }
        }
        return all.size() == endpoints.size()
                ? this
                : new ChangeScope(
                        kind, all, affected, parts, filters, paths, graph, known, counted);
    }

    private static Endpoint unrendered(ComponentSignal key, List<ComponentSignal> reported) {
        boolean isReceiver = key.component().kind() == FlowComponentKind.RECEIVER;
        Set<ComponentSignal> inputs =
                reported.stream()
                        .filter(each -> !isReceiver && each.signal() == key.signal())
                        .filter(each -> each.component().kind() == FlowComponentKind.RECEIVER)
                        .collect(Collectors.toSet());
        return new Endpoint(
                key,
                Set.of(key),
                Fate.KEPT,
                inputs,
                Set.of(),
                Duration.ZERO,
                Duration.ZERO,
                isReceiver,
                false,
                false,
                Optional.empty());
    }

    public Optional<Endpoint> endpoint(ComponentSignal key) {
        return endpoints.stream().filter(each -> each.keys().contains(key)).findFirst();
    }

    /**
     * Whether a batch may explain that an exporter's queue has filled for this long. Collectors
     * before 0.152 do not report that a batch is still filling.
     */
    public boolean mayBeBatch(ComponentSignal exporter, Series.Period period, long interval) {
        long timeout = endpoint(exporter).map(each -> each.flushTimeout().toMillis()).orElse(0L);
        return timeout > interval && period.to() - period.from() < timeout + interval;
    }

    /** The names of a component before and after the change. */
    public Set<ComponentSignal> keys(ComponentSignal key) {
        return endpoint(key).map(Endpoint::keys).orElseGet(() -> Set.of(key));
    }

    /** All receivers, with their old and new names. */
    public Set<ComponentSignal> receivers() {
        return endpoints.stream()
                .filter(each -> !each.isExporter())
                .flatMap(each -> each.keys().stream())
                .collect(Collectors.toSet());
    }

    /** Whether the change alters the settings or the code of one of these components. */
    public boolean changes(Set<ComponentSignal> keys) {
        return kind == Kind.PROCESS
                || keys.stream()
                        .flatMap(key -> endpoint(key).stream())
                        .anyMatch(each -> each.fate() == Fate.CHANGED);
    }

    /** Whether the reports after the change show that a part works. */
    public boolean isShown(Part part, AgentSeries after) {
        if (part.exporters().isEmpty()) {
            return after.hasDelivered(
                    part.receivers().isEmpty() ? exporters(after) : part.receivers());
        }
        return after.hasDelivered(part.exporters()) && isFed(part, after);
    }

    /**
     * Whether an agent with these reports from before the change can be expected to show a part.
     */
    public boolean canShow(Part part, AgentSeries before) {
        if (part.exporters().isEmpty()) {
            return before.hasTraffic(
                    part.receivers().isEmpty() ? exporters(before) : part.receivers());
        }
        return isAdded(part.exporters())
                ? before.hasTraffic(part.receivers())
                : before.hasTraffic(part.exporters()) && isFed(part, before);
    }

    /** Whether all of these components are new, so that no earlier report can have them. */
    public boolean isAdded(Set<ComponentSignal> keys) {
        return !keys.isEmpty()
                && keys.stream()
                        .allMatch(key ->
                                endpoint(key)
                                        .filter(each -> each.fate() == Fate.ADDED)
                                        .isPresent());
    }

    /** Some receivers count nothing; then the exporter's items must have come from them. */
    private boolean isFed(Part part, AgentSeries reports) {
        return reports.hasTraffic(part.receivers())
                || part.exporters().stream()
                        .flatMap(key -> endpoint(key).stream())
                        .noneMatch(each -> reports.hasTraffic(each.related()));
    }

    public static List<ComponentSignal> exporters(AgentSeries reports) {
        return reports.endpoints().stream()
                .filter(key -> key.component().kind() == FlowComponentKind.EXPORTER)
                .filter(key -> !key.component().isInert())
                .toList();
    }
}
