package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows each exporter's pipelines back to the nearest counters. A path that it cannot follow adds
 * nothing, so the input is never too high. Immutable.
 */
final class FeedReader {
    /** They count exactly what they pass on; others count messages, or before they aggregate. */
    private static final Set<String> EXACT_RECEIVERS =
            Set.of(
                    "otlp",
                    "filelog",
                    "journald",
                    "syslog",
                    "tcplog",
                    "udplog",
                    "windowseventlog",
                    "hostmetrics",
                    "kubeletstats");

    /** They pass on every item. */
    private static final Set<String> LOSSLESS =
            Set.of("batch", "resource", "attributes", "resourcedetection");

    /** Exporters that have no backend to wait for. */
    private static final Set<String> LOCAL =
            Set.of("debug", "logging", "nop", "file", "prometheus");

    private static final int MAX_MEMBERS = 1_000;
    private static final Duration DEFAULT_BATCH_TIMEOUT = Duration.ofMillis(200);
    private static final Duration UNKNOWN_TIMEOUT = Duration.ofDays(1);

    private final Value config;
    private final Value offered;
    private final Pipelines pipelines;

    FeedReader(Value config, Value offered) {
        this.pipelines = Pipelines.of(config).only(each -> signal(each).isPresent());
        this.config = pipelines.config();
        this.offered = offered;
    }

    Map<ComponentSignal, ExporterFeeds.Feed> feeds() {
        Map<ComponentSignal, ExporterFeeds.Feed> feeds = new HashMap<>();
        long members =
                pipelines.stream()
                        .mapToLong(each ->
                                (long) each.receivers().size()
                                        + each.processors().size()
                                        + each.exporters().size())
                        .sum();
        if (members <= MAX_MEMBERS) {
            exporters(pipelines.stream()).forEach(key -> feeds.put(key, feed(key)));
        }
        feeds.values().removeIf(each -> each.counters().isEmpty());
        return feeds;
    }

    private ExporterFeeds.Feed feed(ComponentSignal exporter) {
        List<Pipeline> path =
                Pipelines.reach(
                        into(exporter.component().id(), exporter.signal()), this::forwarding);
        Set<ComponentSignal> fanOut =
                exporters(Pipelines.reach(path.stream(), pipelines::next).stream());
        return new ExporterFeeds.Feed(
                path.stream().flatMap(each -> counters(each, path)).collect(Collectors.toSet()),
                path.stream()
                        .flatMap(each -> each.processors().stream())
                        .filter(id -> type(id).equals("batch"))
                        .map(id -> timeout(config.at("processors").at(id).at("timeout")))
                        .reduce(Duration.ZERO, Duration::plus),
                timeout(queue(exporter).at("batch").at("flush_timeout")),
                unit(exporter),
                fanOut,
                fanOut.stream().filter(this::waits).collect(Collectors.toSet()));
    }

    /**
     * A processor has one counter for all pipelines of a signal, so all of them must end here with
     * it.
     */
    private Stream<ComponentSignal> counters(Pipeline pipeline, List<Pipeline> path) {
        Optional<String> last = lastCounted(pipeline);
        if (last.isPresent()
                && pipelines.stream()
                        .filter(each ->
                                signal(each).equals(signal(pipeline))
                                        && each.processors().contains(last.get()))
                        .allMatch(each -> path.contains(each) && lastCounted(each).equals(last))) {
            return Stream.of(key(pipeline, FlowComponentKind.PROCESSOR, last.get()));
        }
        return pipeline.receivers().stream()
                .filter(id -> isLossless(pipeline) && EXACT_RECEIVERS.contains(type(id)))
                .map(id -> key(pipeline, FlowComponentKind.RECEIVER, id));
    }

    /** The pipelines that forward to one that has no counter of its own. */
    private Stream<Pipeline> forwarding(Pipeline pipeline) {
        return pipeline.receivers().stream()
                .filter(id -> type(id).equals("forward") && lastCounted(pipeline).isEmpty())
                .flatMap(id -> into(id, signal(pipeline).orElseThrow()));
    }

    private Stream<Pipeline> into(String exporter, FlowSignal signal) {
        return pipelines.exportingTo(exporter).filter(each -> signal(each).orElseThrow() == signal);
    }

    /** A batch processor counts no items. */
    private static Optional<String> lastCounted(Pipeline pipeline) {
        return pipeline.processors().reversed().stream()
                .filter(id -> !type(id).equals("batch"))
                .findFirst();
    }

    /** What a leading memory limiter refuses, the receiver does not count as accepted. */
    private static boolean isLossless(Pipeline pipeline) {
        return pipeline.processors().stream()
                .dropWhile(id -> type(id).equals("memorylimiter"))
                .allMatch(id -> LOSSLESS.contains(type(id)));
    }

    private static ComponentSignal key(Pipeline pipeline, FlowComponentKind kind, String id) {
        return new ComponentSignal(new ComponentRef(kind, id), signal(pipeline).orElseThrow());
    }

    private static Optional<FlowSignal> signal(Pipeline pipeline) {
        return FlowSignal.parse(type(pipeline.id()));
    }

    private Set<ComponentSignal> exporters(Stream<Pipeline> some) {
        return some.flatMap(each ->
                        each.exporters().stream()
                                .filter(id ->
                                        !pipelines.isConnector(id) && !LOCAL.contains(type(id)))
                                .map(id -> key(each, FlowComponentKind.EXPORTER, id)))
                .filter(key -> !key.component().isTemporary())
                .collect(Collectors.toSet());
    }

    /** Some collectors report a duration in nanoseconds. */
    private static Duration timeout(Value timeout) {
        if (timeout instanceof Value.Text(String text)) {
            return GoDuration.parse(text).map(GoDuration::toDuration).orElse(UNKNOWN_TIMEOUT);
        }
        return timeout instanceof Value.Int nanos
                ? Duration.ofNanos(nanos.value().longValue())
                : DEFAULT_BATCH_TIMEOUT;
    }

    /** Requests allow for the most items, so they also stand for a unit that is not reported. */
    private ExporterFeeds.Unit unit(ComponentSignal exporter) {
        Value declared = offered.at("exporters").at(exporter.component().id()).at("sending_queue");
        // With another size, a local file has replaced the queue's settings.
        Value sizer =
                (declared.at("queue_size").equals(queue(exporter).at("queue_size"))
                                ? declared
                                : queue(exporter))
                        .at("sizer");
        if (sizer.equals(Value.of("items"))) {
            return ExporterFeeds.Unit.ITEMS;
        }
        return sizer.equals(Value.of("bytes"))
                ? ExporterFeeds.Unit.BYTES
                : ExporterFeeds.Unit.REQUESTS;
    }

    private boolean waits(ComponentSignal exporter) {
        return Stream.of("block_on_overflow", "wait_for_result")
                .map(queue(exporter)::at)
                .anyMatch(each ->
                        !(each instanceof Value.Null) && !each.equals(new Value.Bool(false)));
    }

    private Value queue(ComponentSignal exporter) {
        return config.at("exporters").at(exporter.component().id()).at("sending_queue");
    }

    /** Without underscores, which newer releases have added to many types. */
    private static String type(String id) {
        return id.split("/", 2)[0].replace("_", "");
    }
}
