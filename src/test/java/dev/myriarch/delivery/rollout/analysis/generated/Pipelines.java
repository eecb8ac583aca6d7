package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Traffic.Shape;
import dev.myriarch.fleet.dataflow.FlowSignal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A collector configuration, with what its components do.
 *
 * @param revisions further settings of some components in YAML, by ID
 * @param batchSeconds how long the batch processor holds items back
 * @param itemBytes the size of an item in queues that count bytes; 0 if they count requests
 */
record Pipelines(
        List<Source> sources,
        List<Route> routes,
        Map<String, String> revisions,
        int batchSeconds,
        double itemBytes) {

    /**
     * @param origin identifies its senders, whatever the receiver is called
     * @param route index of its pipeline
     * @param kept the share of its items that the pipeline's filter lets through
     */
    record Source(String id, int origin, int route, Traffic traffic, double kept) {
        /** Its senders can move to another host. */
        boolean listens() {
            return id.startsWith("otlp");
        }

        Source named(String next) {
            return new Source(next, origin, route, traffic, kept);
        }
    }

    /**
     * @param step a second processor, which acts as the {@link Selection} of the change says
     */
    record Route(
            String processor, Optional<String> step, FlowSignal signal, List<String> exporters) {}

    static Pipelines draw(Draws draws) {
        List<String> backends =
                List.of("otlp_http/main", "otlp_http/archive", "kafka/audit")
                        .subList(0, draws.oneOf(List.of(1, 1, 2, 2, 3)));
        List<Source> sources = new ArrayList<>();
        List<Route> routes = new ArrayList<>();
        for (int origin = 0, count = 1 + draws.below(5); origin < count; origin++) {
            Shape shape = draws.chance(0.25) ? Shape.STEADY : draws.oneOf(List.of(Shape.values()));
            FlowSignal signal =
                    shape == Shape.SCRAPE
                            ? FlowSignal.METRICS
                            : draws.chance(0.75) ? FlowSignal.LOGS : FlowSignal.TRACES;
            int route = routes.stream().map(Route::signal).toList().indexOf(signal);
            if (route < 0 || draws.chance(0.3)) {
                route = routes.size();
                String first = draws.oneOf(backends);
                routes.add(
                        new Route(
                                "filter/p" + route,
                                Optional.empty(),
                                signal,
                                backends.stream()
                                        .filter(each -> each.equals(first) || draws.chance(0.4))
                                        .toList()));
            }
            String type =
                    shape == Shape.SCRAPE
                            ? "prometheus"
                            : signal == FlowSignal.TRACES || draws.chance(0.3)
                                    ? "otlp"
                                    : "file_log";
            double kept = draws.chance(0.3) ? draws.between(0.2, 1) : 1;
            sources.add(
                    new Source(
                            type + "/s" + origin, origin, route, Traffic.draw(draws, shape), kept));
        }
        return new Pipelines(sources, routes, Map.of(), 0, 0);
    }

    Route routeOf(Source source) {
        return routes.get(source.route());
    }

    /** With another setting of one component. */
    Pipelines touching(String component) {
        return withSettings(component, "revision: 2");
    }

    Pipelines withSettings(String component, String settings) {
        Map<String, String> next = new HashMap<>(revisions);
        next.put(component, settings);
        return new Pipelines(sources, routes, next, batchSeconds, itemBytes);
    }

    Pipelines withSources(List<Source> next) {
        return new Pipelines(next, routes, revisions, batchSeconds, itemBytes);
    }

    Pipelines withBatch(int seconds) {
        return new Pipelines(sources, routes, revisions, seconds, itemBytes);
    }

    Pipelines withQueuesInBytes(double bytes) {
        return new Pipelines(sources, routes, revisions, batchSeconds, bytes);
    }

    Pipelines withExporters(Route route, List<String> exporters) {
        return withRoute(
                route, new Route(route.processor(), route.step(), route.signal(), exporters));
    }

    Pipelines withRoute(Route route, Route replacement) {
        List<Route> next = new ArrayList<>(routes);
        next.set(routes.indexOf(route), replacement);
        return new Pipelines(sources, next, revisions, batchSeconds, itemBytes);
    }

    Pipelines withRenamedExporter(String old, String name) {
        Pipelines next = this;
        for (Route route : routes) {
            next =
                    next.withExporters(
                            route,
                            route.exporters().stream()
                                    .map(each -> each.equals(old) ? name : each)
                                    .toList());
        }
        return next;
    }

    String yaml() {
        StringBuilder text = new StringBuilder("receivers:\n");
        sources.forEach(each ->
                text.append(
                        settings(
                                each.id(),
                                "origin: "
                                        + each.origin()
                                        + (each.listens() ? ", protocols: {grpc: {}}" : ""))));
        text.append("processors:\n");
        text.append(settings("batch", "timeout: " + Math.max(200, batchSeconds * 1000) + "ms"));
        routes.forEach(each -> text.append(settings(each.processor(), "error_mode: ignore")));
        routes.stream()
                .flatMap(each -> each.step().stream())
                .forEach(each -> text.append("  %s: {%s}\n".formatted(each, revisions.get(each))));
        text.append("exporters:\n");
        String queue =
                itemBytes > 0
                        ? ", sending_queue: {sizer: bytes, queue_size: %d, batch: {flush_timeout: 5s}}"
                                .formatted(ExportQueue.MAX_BYTES)
                        : "";
        routes.stream()
                .flatMap(each -> each.exporters().stream())
                .distinct()
                .forEach(each -> text.append(settings(each, "endpoint: " + each + queue)));
        text.append("service:\n  pipelines:\n");
        for (Route route : routes) {
            List<String> receivers =
                    sources.stream()
                            .filter(each -> routeOf(each).equals(route))
                            .map(Source::id)
                            .toList();
            if (!receivers.isEmpty()) {
                text.append(
                        "    %s/p%d: {receivers: %s, processors: [%s, batch], exporters: %s}\n"
                                .formatted(
                                        route.signal().text(),
                                        routes.indexOf(route),
                                        receivers,
                                        route.processor()
                                                + route.step().map(each -> ", " + each).orElse(""),
                                        route.exporters()));
            }
        }
        return text.toString();
    }

    private String settings(String id, String fixed) {
        return "  %s: {%s, %s}\n".formatted(id, fixed, revisions.getOrDefault(id, "revision: 1"));
    }
}
