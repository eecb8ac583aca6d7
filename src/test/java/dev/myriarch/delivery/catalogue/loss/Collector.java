package dev.myriarch.delivery.catalogue.loss;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A real collector with a {@link LocalConfig}, its inputs and its own metrics. */
final class Collector implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(4);

    private static final Pattern SAMPLE =
            Pattern.compile(
                    "(?m)^otelcol_exporter_(\\w+)\\{.*?\\bexporter=\"([^\"]+)\".*} (\\S+)$");
    private static final Map<String, String> ITEMS =
            Map.of("logs", "log_records", "traces", "spans", "metrics", "metric_points");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Socket> sockets = new ArrayList<>();
    private final Path directory;
    private final LocalConfig.Ports ports;
    private final ProcessUnderTest process;

    /**
     * @param directory its name is the collector's tier
     */
    Collector(Path binary, Path directory, Value config, LocalConfig.Ports ports, boolean hasGate)
            throws IOException {
        this.directory = Files.createDirectories(directory);
        this.ports = ports;
        Files.writeString(directory.resolve("config.json"), Json.write(config));
        process =
                ProcessUnderTest.start(
                        List.of(
                                binary.toString(),
                                "--config=config.json",
                                "--feature-gates=%sstanza.synchronousLogEmitter"
                                        .formatted(hasGate ? "+" : "-")),
                        directory,
                        Map.of(
                                "TIER",
                                directory.getFileName().toString(),
                                "K8S_NODE_NAME",
                                "host-1",
                                "MYRIARCH_STATE_DIRECTORY",
                                "state"));
    }

    void awaitStart() {
        await(
                "the collector is ready",
                () ->
                        process.errors().stream()
                                .anyMatch(line -> line.contains("Everything is ready")));
    }

    /** Fails at once if the collector has exited. */
    void await(String what, BooleanSupplier condition) {
        Await.present(
                () -> what + "\n" + endOfLog(),
                LIMIT,
                () -> {
                    if (!process.process().isAlive()) {
                        throw new AssertionError("the collector exited:\n" + endOfLog());
                    }
                    return Optional.of(true).filter(_ -> condition.getAsBoolean());
                });
    }

    private String endOfLog() {
        List<String> log = process.errors();
        return log.stream()
                .skip(Math.max(0, log.size() - 15))
                .map(line -> line.substring(0, Math.min(line.length(), 600)))
                .collect(Collectors.joining("\n"));
    }

    /** Returns whether the collector accepted the request; otherwise a client has to retry it. */
    boolean send(Traffic.Request request) {
        HttpResponse<String> response =
                exchange(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                "http://127.0.0.1:%d/v1/%s"
                                                        .formatted(ports.http(), request.signal())))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(request.json())));
        assertThat(response.statusCode()).as(response.body()).isIn(200, 429, 503);
        return response.statusCode() == 200;
    }

    void sendUntilAccepted(Traffic.Request request) {
        await("a request with %s is accepted".formatted(request.signal()), () -> send(request));
    }

    /** Gives the lines to the source all at once, without waiting until it has read them. */
    void write(String source, List<String> lines) throws IOException {
        switch (source) {
            // join-multiline keeps the last record until another one starts.
            case Entries.FILES -> writeFile("app.log", String.join("\n", lines) + "\nend\n");
            case Entries.PODS ->
                    writeFile(
                            "pods/shop_web_0a1b/app/0.log",
                            prefixed("2026-01-01T10:00:00.000000000Z stdout F ", lines));
            case Entries.SYSLOG ->
                    writeSyslog(prefixed("<14>1 2026-01-01T10:00:00Z web app - - - ", lines));
            default -> throw new AssertionError("write the lines for " + source + " here");
        }
    }

    private static String prefixed(String prefix, List<String> lines) {
        return lines.stream()
                .map(line -> prefix + line.replace("\n", "") + "\n")
                .collect(Collectors.joining());
    }

    private void writeFile(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.move(
                Files.writeString(directory.resolve("new"), text),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void writeSyslog(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.syslog());
        sockets.add(socket);
        Thread.startVirtualThread(() -> {
            try {
                socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
                // The judge reports the lines that are missing.
            }
        });
    }

    /** The number of items that the destination's queue has rejected. */
    long rejected(String destination, String signal) {
        return sum("enqueue_failed_" + ITEMS.get(signal), destination::equals);
    }

    boolean hasEmptyQueues() {
        return sum("queue_size", _ -> true) == 0;
    }

    private long sum(String metric, Predicate<String> isOfDestination) {
        URI uri = URI.create("http://127.0.0.1:%d/metrics".formatted(ports.metrics()));
        Matcher sample = SAMPLE.matcher(exchange(HttpRequest.newBuilder(uri)).body());
        long sum = 0;
        while (sample.find()) {
            if (sample.group(1).startsWith(metric)
                    && isOfDestination.test(LocalConfig.destination(sample.group(2)))) {
                sum += (long) Double.parseDouble(sample.group(3));
            }
        }
        return sum;
    }

    private HttpResponse<String> exchange(HttpRequest.Builder request) {
        try {
            return http.send(request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(endOfLog(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        process.close();
        http.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
