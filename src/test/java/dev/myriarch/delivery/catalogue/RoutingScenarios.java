package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Runs second destinations and counters on a real collector. */
final class RoutingScenarios {
    private static final String RETRY =
            "retry_on_failure: {initial_interval: 20ms, max_interval: 50ms}";

    /** Has room for two of a file receiver's requests. */
    private static final String SMALL_QUEUE =
            "sending_queue: {queue_size: 30000, batch: {min_size: 1}}";

    private RoutingScenarios() {}

    /** The second backend stays down. The first is down until the receiver has to retry. */
    static void fullQueues(CatalogueHost host) throws Exception {
        JsonBackend first = host.own(new JsonBackend());
        JsonBackend second = host.own(new JsonBackend());
        first.setDown(true);
        second.setDown(true);
        List<String> lines = IntStream.range(0, 1000).mapToObj("line %d"::formatted).toList();
        Path file = Files.write(host.folder().resolve("app.log"), lines);
        host.add("log-files", "--name=app", "include=" + file, "startAt=beginning");
        host.add("otlp-http", "--name=first", first.endpoint());
        host.add(
                "otlp-http",
                "--name=second",
                second.endpoint(),
                "matches=.=[1-9]$",
                "whenFull=drop");
        host.add("count-logs", "metric=lines");
        host.override(
                """
                config:
                  receivers: {filelog/app: {include_file_path: false, %2$s}}
                  exporters: {otlp_http/first: {%1$s, %2$s, %3$s}, otlp_http/second: {%1$s, %3$s}}
                lists: [{path: "service::pipelines::logs::exporters", remove: [debug]}]
                """
                        .formatted(JsonBackend.SETTINGS, RETRY, SMALL_QUEUE));
        ProcessUnderTest collector = host.start();

        awaitFullQueue(collector, "otlp_http/first");
        first.setDown(false);

        assertThat(first.await(JsonBackend.RECORDS, all -> bodies(all).contains(lines.getLast())))
                .map(RoutingScenarios::body)
                .isEqualTo(lines);
        awaitFullQueue(collector, "batch/second");
    }

    private static void awaitFullQueue(ProcessUnderTest collector, String id) {
        Await.patiently(
                () -> id + " in " + collector.errors(),
                Duration.ofMinutes(1),
                () ->
                        collector.errors().stream()
                                .anyMatch(line ->
                                        line.contains(id) && line.contains("queue is full")));
    }

    /** Records arrive in several requests, and each is older than the one before. */
    static void countAndCopy(CatalogueHost host) throws Exception {
        JsonBackend metrics = host.own(new JsonBackend());
        JsonBackend copy = host.own(new JsonBackend());
        host.add(
                "count-logs",
                "metric=log.errors",
                "labels=http.route",
                "minSeverity=ERROR",
                "matches=status=^5",
                "interval=200ms");
        host.add("parse-json");
        host.add("otlp-http", "--name=metrics", "--pipeline=metrics", metrics.endpoint());
        host.add("otlp-http", "--name=copy", copy.endpoint(), "where=status=404");
        host.override(
                "config: {exporters: {otlp_http/metrics: {%s}, otlp_http/copy: {%<s}}}"
                        .formatted(JsonBackend.SETTINGS));
        host.start();

        int time = 100;
        for (int round : List.of(1, 2)) {
            for (String line :
                    List.of(
                            "{'level':'info','status':500}",
                            "plain text",
                            "{'level':'error','status':404}",
                            "{'level':'error','status':500,'http':{'route':'/a'}}",
                            "{'level':'fatal','status':'503','http.route':'/a'}",
                            "{'level':'error','status':500,'http':1}")) {
                host.sendLogs(
                        "{\"timeUnixNano\":%d,\"body\":{\"stringValue\":\"%s\"}}"
                                .formatted(time--, line.replace("'", "\\\"")));
            }
            metrics.await(
                    JsonBackend.POINTS,
                    all -> totals(all).equals(Map.of("/a", 2 * round, "", round)));
        }
        host.sendMetric("status", "200");
        host.sendMetric("status", "404");
        host.send(
                "traces",
                """
                {"resourceSpans": [{"scopeSpans": [{"spans": [{"name": "a"},
                  {"name": "b", "attributes": [{"key": "status", "value": {"intValue": 404}}]}]}]}]}
                """);

        assertThat(copy.await(JsonBackend.RECORDS, all -> all.size() >= 2))
                .map(Json::write)
                .hasSize(2)
                .allMatch(each -> each.contains("404"));
        for (String path : List.of("resourceMetrics", "resourceSpans.scopeSpans.spans")) {
            assertThat(copy.await(path, all -> !all.isEmpty()))
                    .map(Json::write)
                    .hasSize(1)
                    .allMatch(each -> each.contains("404"));
        }
    }

    /** The resources at both destinations, and those of the counter. */
    record Exports(List<Value> first, List<Value> second, List<Value> counts) {}

    /**
     * Adds a mask, a source, two destinations and a counter to the starter in a drawn order.
     *
     * @param resources each with one log record
     */
    static Exports behindMask(CatalogueHost host, List<String> resources, Random random)
            throws Exception {
        JsonBackend first = host.own(new JsonBackend());
        JsonBackend second = host.own(new JsonBackend());
        List<Runnable> additions =
                new ArrayList<>(
                        List.of(
                                () -> host.add("step mask", "find=secrets,emails"),
                                () -> host.add("step parse-json"),
                                () ->
                                        host.add(
                                                "log-files",
                                                "include=" + host.folder().resolve("none.log")),
                                () -> host.add("otlp-http", "--name=first", first.endpoint()),
                                () ->
                                        host.add(
                                                "otlp-http",
                                                "--name=second",
                                                "--pipeline=logs",
                                                second.endpoint(),
                                                "where=n=3",
                                                "whenFull=drop"),
                                () ->
                                        host.add(
                                                "count-logs",
                                                "metric=n",
                                                "labels=msg,in,password",
                                                "interval=200ms")));
        Collections.shuffle(additions, random);
        additions.forEach(Runnable::run);
        host.override(
                """
                config: {exporters: {otlp_http/first: {%1$s}, otlp_http/second: {%1$s}}}
                lists:
                  - {path: "service::pipelines::logs::exporters", remove: [otlp_grpc]}
                  - {path: "service::pipelines::metrics::exporters", remove: [otlp_grpc]}
                """
                        .formatted(JsonBackend.SETTINGS));
        host.start();
        host.send("logs", "{\"resourceLogs\":[%s]}".formatted(String.join(",", resources)));
        return new Exports(
                first.await(JsonBackend.RESOURCES, all -> all.size() == resources.size()),
                second.await(JsonBackend.RESOURCES, all -> all.size() == resources.size()),
                first.await("resourceMetrics", all -> !all.isEmpty()));
    }

    /** The latest value for each value of the only label. */
    private static Map<String, Integer> totals(List<Value> points) {
        Map<String, Integer> totals = new HashMap<>();
        for (Value point : points) {
            Value label = point.at("attributes").elementsOrEmpty().getFirst().at("value");
            totals.put(
                    ParameterValues.text(label.at("stringValue")),
                    Integer.valueOf(ParameterValues.text(point.at("asInt"))));
        }
        return totals;
    }

    private static List<String> bodies(List<Value> records) {
        return records.stream().map(RoutingScenarios::body).toList();
    }

    private static String body(Value record) {
        return ParameterValues.text(record.at("body").at("stringValue"));
    }
}
