package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.delivery.rollout.backlog.ExporterConnection;
import dev.myriarch.delivery.rollout.graph.GraphChange.Kind;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Matches the paths of two configurations, whatever their parts are named. Not thread-safe. */
final class PathComparison {
    private static final Set<String> LOG_SINKS = Set.of("debug", "logging");

    private final Side before;
    private final Side after;
    private final Map<List<ComponentRef>, Boolean> continued = new HashMap<>();

    /** One configuration with its paths. */
    static final class Side {
        private final Topology config;
        private final List<DataPath> paths;
        private final Set<ComponentRef> used = new HashSet<>();
        private final Map<ComponentRef, ExporterConnection> connections = new HashMap<>();

        Side(Topology config, List<DataPath> paths) {
            this.config = config;
            this.paths =
                    paths.stream()
                            .filter(each -> !Topology.type(each.end().id()).equals("nop"))
                            .toList();
            config.pipelines().forEach(each -> used.addAll(each.members()));
        }

        private ExporterConnection destination(DataPath path) {
            return connections.computeIfAbsent(
                    path.end(), exporter -> ExporterConnection.of(config.config(), exporter.id()));
        }

        /** Equal for paths that take the same items to one destination. */
        private Object delivery(DataPath path) {
            ComponentRef receiver = path.source().component();
            Value settings = config.settings(receiver);
            Object input =
                    settings.at("include") instanceof Value.Sequence files
                            ? List.of(Topology.presentType(receiver), files, settings.at("exclude"))
                            : receiver;
            return List.of(
                    input,
                    path.source().signal(),
                    path.converters(),
                    path.signal(),
                    destination(path));
        }

        private boolean logsRecords(ComponentRef exporter) {
            return config.settings(exporter).at("verbosity") instanceof Value.Text(String level)
                    && !level.equalsIgnoreCase("basic");
        }
    }

    private PathComparison(Side before, Side after) {
        this.before = before;
        this.after = after;
    }

    /** Empty if a configuration has too many paths. */
    static Optional<PathComparison> of(Topology before, Topology after) {
        return side(before).flatMap(old -> side(after).map(next -> new PathComparison(old, next)));
    }

    private static Optional<Side> side(Topology config) {
        return DataPath.all(config).map(paths -> new Side(config, paths));
    }

    List<GraphChange> changes() {
        List<GraphChange> changes = new ArrayList<>();
        DataPath.groups(after.paths, after::delivery)
                .forEach(paths -> {
                    List<DataPath> earlier = earlier(paths);
                    secondPath(earlier, paths).ifPresent(changes::add);
                    for (DataPath path : paths) {
                        skipped(earlier, path).forEach(each -> changes.add(bypassed(each, path)));
                        localSink(earlier, path).ifPresent(changes::add);
                    }
                });
        return changes;
    }

    private List<DataPath> earlier(List<DataPath> paths) {
        return before.paths.stream()
                .filter(old -> paths.stream().anyMatch(path -> hasSameEnds(old, path)))
                .toList();
    }

    private boolean hasSameEnds(DataPath old, DataPath path) {
        return hasSameSource(old, path)
                && old.signal() == path.signal()
                && (isSame(old.end(), path.end())
                        || before.destination(old).equals(after.destination(path)));
    }

    /** A new receiver continues a removed one of its type, whatever its settings. */
    private boolean hasSameSource(DataPath old, DataPath path) {
        ComponentRef earlier = old.source().component();
        ComponentRef later = path.source().component();
        boolean replaces =
                !after.used.contains(earlier)
                        && !before.used.contains(later)
                        && Topology.presentType(earlier).equals(Topology.presentType(later));
        return old.source().signal() == path.source().signal()
                && (earlier.equals(later) || replaces);
    }

    private boolean isSame(ComponentRef old, ComponentRef next) {
        return old.equals(next) || (!after.used.contains(old) && continuesAs(old, next));
    }

    private boolean continuesAs(ComponentRef old, ComponentRef next) {
        return continued.computeIfAbsent(
                List.of(old, next), _ -> before.config.continuesAs(old, after.config, next));
    }

    private Optional<GraphChange> secondPath(List<DataPath> earlier, List<DataPath> paths) {
        int copies = DataPath.copies(paths);
        int usual =
                DataPath.groups(earlier, before::delivery)
                        .mapToInt(DataPath::copies)
                        .max()
                        .orElse(1);
        DataPath added =
                paths.stream()
                        .filter(path ->
                                earlier.stream().noneMatch(old -> old.end().equals(path.end())))
                        .findFirst()
                        .orElse(paths.getLast());
        if (copies <= usual || added.end().isInert()) {
            return Optional.empty();
        }
        return Optional.of(
                new GraphChange(
                        Kind.SECOND_PATH,
                        added.end(),
                        Optional.of(added.signal()),
                        "%s reach the destination of %s on %d paths, so it can get duplicates"
                                .formatted(items(added), added.end().id(), copies)));
    }

    /** The processors that the items of a path no longer go through. */
    private List<ComponentSignal> skipped(List<DataPath> earlier, DataPath path) {
        return predecessor(earlier, path).map(old -> missing(old, path)).orElse(List.of());
    }

    /** Of several earlier paths that a path may continue, the one that it resembles most. */
    private Optional<DataPath> predecessor(List<DataPath> earlier, DataPath path) {
        List<DataPath> candidates =
                earlier.isEmpty()
                        ? before.paths.stream().filter(old -> isReplaced(old, path)).toList()
                        : earlier;
        return candidates.stream()
                .min(
                        Comparator.comparing(
                                        (DataPath old) -> !old.pipelines().equals(path.pipelines()))
                                .thenComparingInt(old -> missing(old, path).size()));
    }

    /** The change gives the same pipelines other ends, or the same source another exporter. */
    private boolean isReplaced(DataPath old, DataPath path) {
        return old.pipelines().equals(path.pipelines())
                || (!after.used.contains(old.end())
                        && old.signal() == path.signal()
                        && hasSameSource(old, path));
    }

    /** Batching changes no item, and exporters have their own. */
    private List<ComponentSignal> missing(DataPath old, DataPath path) {
        List<ComponentSignal> present = path.processors();
        return old.processors().stream()
                .filter(each ->
                        !Topology.type(each.component().id()).equals("batch")
                                && !present.contains(each))
                .filter(each ->
                        present.stream()
                                .noneMatch(next ->
                                        each.signal() == next.signal()
                                                && continuesAs(each.component(), next.component())))
                .toList();
    }

    private static GraphChange bypassed(ComponentSignal processor, DataPath path) {
        return new GraphChange(
                Kind.LEAVES_PATH,
                processor.component(),
                Optional.of(processor.signal()),
                "%s reach %s without the processor %s, which they went through before"
                        .formatted(items(path), path.end().id(), processor.component().id()));
    }

    /** A new source in a pipeline with such an exporter is no new sink. */
    private Optional<GraphChange> localSink(List<DataPath> earlier, DataPath path) {
        ComponentRef sink = path.end();
        String type = Topology.type(sink.id());
        if (!LOG_SINKS.contains(type) && !type.equals("file")) {
            return Optional.empty();
        }
        boolean isNewSource = before.paths.stream().noneMatch(old -> hasSameSource(old, path));
        boolean isKnown =
                (isNewSource
                                ? before.paths.stream().filter(old -> isSame(old.end(), sink))
                                : earlier.stream())
                        .anyMatch(old -> before.logsRecords(old.end()) || !after.logsRecords(sink));
        return isKnown
                ? Optional.empty()
                : Optional.of(
                        new GraphChange(
                                Kind.LOCAL_SINK,
                                sink,
                                Optional.of(path.signal()),
                                "the exporter %s begins to write %s to %s, which can fill the host's disk"
                                        .formatted(
                                                sink.id(),
                                                items(path),
                                                LOG_SINKS.contains(type)
                                                        ? "the collector's log"
                                                        : "a file")));
    }

    private static String items(DataPath path) {
        return path.source().signal().text() + " from " + path.source().component().id();
    }
}
