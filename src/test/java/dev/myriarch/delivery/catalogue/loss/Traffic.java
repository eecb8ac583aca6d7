package dev.myriarch.delivery.catalogue.loss;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * The numbered records of one plan. An ID starts with its kind: line, log, span, child or metric.
 * The spans span-N and child-N are one trace. Immutable after construction.
 */
final class Traffic {
    static final Pattern ID = Pattern.compile("(line|log|span|child|metric)-\\d{5}");

    /** In the text of half of the records. */
    static final String ROUTED = "northern";

    /** The service of the records that are sent as OTLP. */
    static final String SERVICE = "shop";

    private static final int LINES = 1000;
    private static final int LOGS = 200;
    private static final int TRACES = 400;
    private static final int METRICS = 60;
    private static final int REQUEST_SIZE = 20;
    private static final String PADDING = "x".repeat(150);

    /** The arguments are the ID, the level, the message and a path. */
    private static final List<String> FORMATS =
            List.of(
                    "{\"level\":\"%2$s\",\"time\":\"2026-01-01T10:00:00Z\",\"msg\":\"%1$s %3$s\",\"path\":\"%4$s\",\"user\":\"ada\",\"owner\":\"bo\",\"session\":\"s\",\"trace_id\":\"0af7651916cd43dd8448eb211c80319c\"}",
                    "level=%2$s msg=\"%1$s %3$s\" path=%4$s user=ada password=hunter2",
                    "[%2$s] %1$s %3$s ada@example.com\n  at Main.run",
                    "192.0.2.1 - - [01/Jan/2026:10:00:00 +0000] \"GET /%1$s HTTP/1.1\" 200 5 \"-\" \"%3$s\"",
                    "2026-01-01T10:00:00Z web app[1]: %1$s %3$s");

    record Request(String signal, String json) {}

    final List<String> lines = new ArrayList<>();

    /** The last one has logs, and an error among them. */
    final List<Request> requests = new ArrayList<>();

    /** The IDs of the records that no step is meant to drop, except for a sampler. */
    final Set<String> wanted = new TreeSet<>();

    private final Random random;

    Traffic(Random random) {
        this.random = random;
        IntStream.range(0, LINES).forEach(number -> lines.add(line(number)));
        add("metrics", IntStream.range(0, METRICS).mapToObj(this::metric).toList());
        add("traces", IntStream.range(0, TRACES).mapToObj(this::trace).toList());
        add("logs", IntStream.range(0, LOGS).mapToObj(this::log).toList());
    }

    /** A request without IDs that passes every step and route, to fill a queue. */
    static Request filler(String signal, Random random) {
        List<String> items = new ArrayList<>();
        while (items.size() < REQUEST_SIZE) {
            String text = "%s %d %s".formatted(ROUTED, random.nextInt(1000), PADDING.repeat(4));
            items.add(
                    switch (signal) {
                        case "logs" -> log(text, Exported.ERROR);
                        case "traces" -> span(text, traceId(random), "", "/");
                        default -> gauge(text);
                    });
        }
        return request(signal, "filler", items);
    }

    private void add(String signal, List<String> items) {
        items.stream()
                .gather(Gatherers.windowFixed(REQUEST_SIZE))
                .forEach(some -> requests.add(request(signal, SERVICE, some)));
    }

    /** The last records of a kind are wanted, so that their arrival shows that all were read. */
    private boolean drawNoise(String id, int remaining) {
        boolean isNoise = remaining > REQUEST_SIZE && random.nextInt(12) == 0;
        if (!isNoise) {
            wanted.add(id);
        }
        return isNoise;
    }

    private String line(int number) {
        String id = "line-%05d".formatted(number);
        // No sampler drops an error, so a request with one would end a series of emptied requests.
        boolean isError = number > LINES / 2 && random.nextInt(10) == 0;
        return text(id, drawNoise(id, LINES - number), isError);
    }

    private String text(String id, boolean isNoise, boolean isError) {
        int noise = isNoise ? random.nextInt(3) : -1;
        String message =
                String.join(
                        " ",
                        random.nextBoolean() ? ROUTED : "southern",
                        noise == 0 ? "healthcheck" : "order",
                        PADDING);
        String level = isError ? "error" : "info";
        return FORMATS.get(random.nextInt(FORMATS.size()))
                .formatted(
                        id, noise == 1 ? "debug" : level, message, noise == 2 ? "/ready" : "/cart");
    }

    private String log(int number) {
        String id = "log-%05d".formatted(number);
        if (number % REQUEST_SIZE == 0) {
            wanted.add(id);
            return log(id + " failed", Exported.ERROR);
        }
        return log(text(id, drawNoise(id, LOGS - number), false), 0);
    }

    private static String log(String text, int severity) {
        return "{\"observedTimeUnixNano\":\"1767261600000000000\",\"severityNumber\":%d,\"body\":{\"stringValue\":%s}}"
                .formatted(severity, Json.write(Value.of(text)));
    }

    /** A third of the traces bring their own randomness, as from an SDK that samples. */
    private String trace(int number) {
        String root = "span-%05d".formatted(number);
        String child = "child-%05d".formatted(number);
        boolean isNoise = drawNoise(root, TRACES - number);
        if (!isNoise) {
            wanted.add(child);
        }
        String trace = traceId(random);
        String state = number % 3 == 0 ? "ot=rv:%014x".formatted(random.nextLong() >>> 8) : "";
        String path = isNoise ? "/ready" : "/cart";
        return span(root, trace, state, path) + "," + span(child, trace, state, path);
    }

    private static String traceId(Random random) {
        return "%016x%016x".formatted(random.nextLong(), random.nextLong());
    }

    private static String span(String name, String trace, String state, String path) {
        return """
        {"name":"%s","traceId":"%s","spanId":"%016x","traceState":"%s","attributes":[%s,%s]}\
        """
                .formatted(
                        name,
                        trace,
                        name.hashCode(),
                        state,
                        attribute("url.path", path),
                        attribute("password", "hunter2"));
    }

    private String metric(int number) {
        String id = "metric-%05d".formatted(number);
        return gauge((drawNoise(id, METRICS - number) ? "noise." : "requests.") + id);
    }

    private static String gauge(String name) {
        String point =
                "{\"timeUnixNano\":\"1767261600000000000\",\"asInt\":\"%d\",\"attributes\":[%s]}";
        return "{\"name\":\"%s\",\"gauge\":{\"dataPoints\":[%s,%s]}}"
                .formatted(
                        name,
                        point.formatted(1, attribute("user", "ada")),
                        point.formatted(2, attribute("user", "bo")));
    }

    private static String attribute(String key, String value) {
        return "{\"key\":\"%s\",\"value\":{\"stringValue\":\"%s\"}}".formatted(key, value);
    }

    private static Request request(String signal, String service, List<String> items) {
        List<String> keys =
                switch (signal) {
                    case "logs" -> List.of("resourceLogs", "scopeLogs", "logRecords");
                    case "traces" -> List.of("resourceSpans", "scopeSpans", "spans");
                    default -> List.of("resourceMetrics", "scopeMetrics", "metrics");
                };
        return new Request(
                signal,
                "{\"%s\":[{\"resource\":{\"attributes\":[%s]},\"%s\":[{\"%s\":%s}]}]}"
                        .formatted(
                                keys.get(0),
                                attribute("service.name", service),
                                keys.get(1),
                                keys.get(2),
                                items));
    }
}
