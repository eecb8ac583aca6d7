package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.Glob;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which counters show the input of a configuration's exporters, which collectors do not count. An
 * exporter whose input cannot be derived is absent.
 */
public record ExporterFeeds(Map<ComponentSignal, Feed> byExporter) {
    public static final ExporterFeeds NONE = new ExporterFeeds(Map.of());

    private static final int MAX_PIPELINES = 100;
    private static final String EXPORTER_METER =
            "go.opentelemetry.io/collector/exporter/exporterhelper";
    private static final List<String> NEEDED_METRICS =
            Stream.concat(
                            Stream.of("queue_size", "in_flight_requests"),
                            Stream.of("sent_", "send_failed_", "enqueue_failed_")
                                    .flatMap(outcome ->
                                            Stream.of(
                                                            "log_records",
                                                            "metric_points",
                                                            "spans",
                                                            "profile_samples")
                                                    .map(outcome::concat)))
                    .map("otelcol_exporter_"::concat)
                    .toList();

    public ExporterFeeds {
        byExporter = Map.copyOf(byExporter);
    }

    /** What a queue counts. */
    public enum Unit {
        REQUESTS,
        ITEMS,
        BYTES
    }

    /**
     * @param counters receivers and processors whose whole output reaches the exporter
     * @param delay how long batch processors may hold items after them
     * @param flushTimeout how long the exporter's own batch may wait in its queue
     * @param fanOut the exporter, and the others that are given the same items in turn
     * @param waiting those of them whose queue can make the pipeline wait
     */
    public record Feed(
            Set<ComponentSignal> counters,
            Duration delay,
            Duration flushTimeout,
            Unit unit,
            Set<ComponentSignal> fanOut,
            Set<ComponentSignal> waiting) {
        public Feed {
            counters = Set.copyOf(counters);
            fanOut = Set.copyOf(fanOut);
            waiting = Set.copyOf(waiting);
        }

        double input(FlowFigures counts) {
            return counters.stream()
                    .mapToDouble(key ->
                            key.component().kind() == FlowComponentKind.RECEIVER
                                    ? counts.of(key).accepted()
                                    : counts.of(key).sent())
                    .sum();
        }

        /**
         * An exporter without a queue retries inside the pipeline, where no gauge shows the items.
         */
        boolean mayBeBlocked(FlowFigures counts) {
            return fanOut.stream().anyMatch(key -> counts.of(key).queueCapacity() == 0)
                    || waiting.stream().anyMatch(key -> counts.of(key).queueSize() > 0);
        }
    }

    /**
     * @param config the effective configuration, which includes the host's local files
     * @param offered the rendered one, for the units of queues, which collectors report as empty
     */
    public static ExporterFeeds of(Value config, Value offered) {
        Value service = config.at("service");
        if (ContentBranch.without(config).at("service").at("pipelines").entriesOrEmpty().size()
                        > MAX_PIPELINES
                || !hasPipelinesOf(config, offered)
                || service.at("telemetry").at("metrics").at("views").elementsOrEmpty().stream()
                        .anyMatch(ExporterFeeds::hidesOutput)) {
            return NONE;
        }
        return new ExporterFeeds(new FeedReader(config, offered).feeds());
    }

    /** Otherwise the effective configuration may be that of the process before. */
    private static boolean hasPipelinesOf(Value config, Value offered) {
        Pipelines running = Pipelines.withGenerated(config);
        return Pipelines.withGenerated(offered).stream()
                .allMatch(each -> each.equals(running.get(each.id())));
    }

    /** Whether a view may drop or rename what an exporter accounts for its items with. */
    private static boolean hidesOutput(Value view) {
        Value selector = view.at("selector");
        boolean selects =
                !(selector.at("meter_name") instanceof Value.Text(String meter)
                                && !meter.isEmpty()
                                && !meter.equals(EXPORTER_METER))
                        && !(selector.at("instrument_name") instanceof Value.Text(String name)
                                && !name.isEmpty()
                                && Glob.isValid(name)
                                && NEEDED_METRICS.stream()
                                        .noneMatch(each -> Glob.matches(name, each)));
        Value stream = view.at("stream");
        List<String> excluded = stream.at("attribute_keys").at("excluded").textsOrEmpty();
        boolean onlyDropsErrorLabels =
                !excluded.isEmpty()
                        && excluded.stream().allMatch(each -> each.startsWith("error."))
                        && stream.at("attribute_keys").at("included").textsOrEmpty().isEmpty()
                        && stream.at("aggregation").entriesOrEmpty().isEmpty()
                        && !(stream.at("name") instanceof Value.Text);
        return selects && !onlyDropsErrorLabels;
    }
}
