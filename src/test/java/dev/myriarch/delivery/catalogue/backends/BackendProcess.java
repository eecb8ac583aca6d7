package dev.myriarch.delivery.catalogue.backends;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** A real backend that keeps its addresses and data across restarts. Confined to one thread. */
final class BackendProcess implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(4);

    private final List<String> command;
    private final Path folder;
    private final Callable<?> readiness;
    private @Nullable ProcessUnderTest process;

    /**
     * @param readiness throws until the backend serves queries
     */
    BackendProcess(List<String> command, Path folder, Callable<?> readiness) {
        this.command = List.copyOf(command);
        this.folder = folder;
        this.readiness = readiness;
    }

    /** Where the backend is installed. Skips the test unless the check has said so. */
    static Path installed(String name, Class<?> test) {
        String path = System.getProperty("backend." + name, "");
        Skip.unless(!path.isEmpty(), test, "scripts/checks/backends installs " + name);
        return Path.of(path);
    }

    /** Starts it, and waits until it is ready. */
    BackendProcess start() {
        ProcessUnderTest started =
                FailureLogs.add("real-backend", ProcessUnderTest.start(command, folder, Map.of()));
        process = started;
        Await.patiently(
                () -> "the backend is ready",
                LIMIT,
                () -> {
                    if (!started.process().isAlive()) {
                        throw new AssertionError("the backend ended: " + started.errors());
                    }
                    return Await.attempt(readiness).get().isPresent();
                });
        return this;
    }

    /** With SIGTERM. What a backend loses in its own crash is not the collector's to keep. */
    void stop() {
        Objects.requireNonNull(process).terminate(LIMIT);
        close();
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }

    static String get(String url, String... headers) {
        return request("GET", url, "", headers);
    }

    /** Returns the body of a successful response, and throws for any other. */
    static String request(String method, String url, String json, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url))
                        .timeout(LIMIT)
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(json));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() / 100 != 2) {
                throw new IOException(url + ": " + response.statusCode() + " " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
