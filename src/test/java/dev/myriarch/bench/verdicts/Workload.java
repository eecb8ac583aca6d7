package dev.myriarch.bench.verdicts;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One source on one host: writes its items to a file, or sends them to the collector and retries as
 * an SDK does. Thread-safe; its own thread does the work.
 */
final class Workload implements AutoCloseable {
    private static final int MAX_REQUEST_ITEMS = 500;
    private static final int BURST_SECONDS = 3;
    private static final Set<Integer> RETRYABLE = Set.of(429, 502, 503, 504);

    /** Where a host's sources put their items. */
    record Inlet(String host, Path directory, int port, Ledger ledger) {}

    private final Source source;
    private final Inlet inlet;
    private final Random random;
    private final Thread thread = Thread.ofVirtual().unstarted(this::run);
    private volatile double scale;

    Workload(Source source, Inlet inlet, double scale) {
        this.source = source;
        this.inlet = inlet;
        this.scale = scale;
        random = new Random((inlet.host + source.name()).hashCode());
    }

    void start() {
        thread.start();
    }

    Source source() {
        return source;
    }

    double scale() {
        return scale;
    }

    void setScale(double next) {
        scale = next;
    }

    private void run() {
        Source.Pace pace = source.pace();
        List<String> unsent = new ArrayList<>();
        Instant start = Instant.now();
        int phase = random.nextInt(60);
        double due = 0;
        int burstEnd = 0;
        try {
            for (int second = 0; ; second++) {
                Thread.sleep(Duration.between(Instant.now(), start.plusSeconds(second)));
                if (pace.isRandom() && random.nextInt(pace.burstEvery()) == 0) {
                    burstEnd = second + BURST_SECONDS;
                }
                boolean isBurst =
                        pace.isRandom()
                                ? second < burstEnd
                                : pace.burstEvery() > 0
                                        && (second + phase) % pace.burstEvery() < BURST_SECONDS;
                due += pace.rate() * scale * noise() * (isBurst ? pace.burstFactor() : 1);
                for (; due >= 1 && (second + phase) % pace.every() == 0; due--) {
                    unsent.add(inlet.ledger.produce(inlet.host, source));
                }
                flush(unsent);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private double noise() {
        return 0.4 + 1.2 * random.nextDouble();
    }

    private void flush(List<String> unsent) {
        while (!unsent.isEmpty()) {
            List<String> batch = unsent.subList(0, Math.min(unsent.size(), MAX_REQUEST_ITEMS));
            if (!source.isFile() && !post(batch)) {
                return;
            }
            if (source.isFile() || source.sender().writesFile()) {
                append(batch);
            }
            batch.clear();
        }
    }

    private void append(List<String> lines) {
        try {
            Files.writeString(
                    inlet.directory.resolve(source.name() + ".log"),
                    String.join("\n", lines) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** False if the request is to be retried. */
    private boolean post(List<String> items) {
        try {
            URI url =
                    URI.create(
                            "http://127.0.0.%d:%d/v1/%s"
                                    .formatted(
                                            source.sender().loopback(), inlet.port, source.via()));
            HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
            connection.setDoOutput(true);
            connection.setReadTimeout(10_000);
            connection.setRequestProperty("Content-Type", "application/json");
            try (OutputStream out = connection.getOutputStream()) {
                out.write(request(items).getBytes(StandardCharsets.UTF_8));
            }
            int status = connection.getResponseCode();
            if (status == 200) {
                connection.getInputStream().close();
            } else {
                connection.disconnect();
            }
            return !RETRYABLE.contains(status);
        } catch (IOException _) {
            return false;
        }
    }

    private String request(List<String> items) {
        String envelope =
                switch (source.via()) {
                    case "logs" -> "{'resourceLogs':[{'scopeLogs':[{'logRecords':[%s]}]}]}";
                    case "traces" -> "{'resourceSpans':[{'scopeSpans':[{'spans':[%s]}]}]}";
                    default -> "{'resourceMetrics':[{'scopeMetrics':[{'metrics':[%s]}]}]}";
                };
        String attributes =
                source.sender().resource().entrySet().stream()
                        .filter(each -> !each.getValue().isEmpty())
                        .map(each ->
                                "{'key':'%s','value':{'stringValue':'%s'}}"
                                        .formatted(each.getKey(), each.getValue()))
                        .collect(Collectors.joining(","));
        String resource =
                attributes.isEmpty() ? "" : "'resource':{'attributes':[" + attributes + "]},";
        return envelope.replace("'scope", resource + "'scope")
                .replace("%s", items.stream().map(this::item).collect(Collectors.joining(",")))
                .replace('\'', '"');
    }

    private String item(String text) {
        return switch (source.via()) {
            case "logs" ->
                    "{'severityNumber':"
                            + source.sender().severity()
                            + ",'body':{'stringValue':'"
                            + text
                            + "'}}";
            case "traces" ->
                    "{'traceId':'%016x%016x','spanId':'%016x','name':'%s'}"
                            .formatted(
                                    random.nextLong(), random.nextLong(), random.nextLong(), text);
            default -> "{'name':'" + text + "','gauge':{'dataPoints':[{'asInt':1}]}}";
        };
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
