package dev.myriarch.testing;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the REST API with a token, as a script of a user would. */
public final class ApiClient {
    /**
     * Shared, because tests make an ApiClient for each poll: hundreds of idle connections would use
     * up what the server allows one address, and shut out browsers and agents.
     */
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final HttpClient client;
    private final Duration timeout;
    private final URI server;
    private final String token;

    public ApiClient(URI server, String token) {
        this(server, token, CLIENT, Duration.ofSeconds(10));
    }

    /** With a client that trusts the server's CA. */
    public ApiClient(URI server, String token, HttpClient client, Duration timeout) {
        this.timeout = timeout;
        this.client = client;
        this.server = server;
        this.token = token;
    }

    /** The answer to GET below {@code /api/v1}; any other status than 200 is an error. */
    public Value get(String path) {
        HttpResponse<String> response = send(request(path).GET().build());
        if (response.statusCode() != 200) {
            throw new AssertionError(
                    path + " answered " + response.statusCode() + ": " + response.body());
        }
        return Json.read(response.body());
    }

    /** The same; empty when it answers 404. */
    public Optional<Value> find(String path) {
        HttpResponse<String> response = send(request(path).GET().build());
        if (response.statusCode() != 200 && response.statusCode() != 404) {
            throw new AssertionError(
                    path + " answered " + response.statusCode() + ": " + response.body());
        }
        return response.statusCode() == 404
                ? Optional.empty()
                : Optional.of(Json.read(response.body()));
    }

    public int status(String path) {
        return send(request(path).GET().build()).statusCode();
    }

    public int post(String path) {
        return send(request(path).POST(HttpRequest.BodyPublishers.noBody()).build()).statusCode();
    }

    /** The answer to a body that is JSON; any status but a success is an error. */
    public Value answer(String path, String body) {
        HttpResponse<String> response =
                send(
                        request(path)
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build());
        if (response.statusCode() / 100 != 2) {
            throw new AssertionError(path + " answered " + response.body());
        }
        return Json.read(response.body());
    }

    /** The status of the answer to a body that is JSON. */
    public int post(String path, String body) {
        return send(request(path)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build())
                .statusCode();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve("/api/v1" + path))
                .timeout(timeout)
                .header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> send(HttpRequest request) {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("no answer to " + request.uri(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /**
     * The value at a path of keys and indexes joined by dots, such as {@code items.0.hostName};
     * empty when it is not there.
     */
    public static Optional<Value> at(Value root, String path) {
        Value current = root;
        for (String step : path.split("\\.")) {
            Optional<Value> next =
                    switch (current) {
                        case Value.Mapping(var entries) -> Optional.ofNullable(entries.get(step));
                        case Value.Sequence(var elements) -> element(elements, step);
                        default -> Optional.empty();
                    };
            if (next.isEmpty()) {
                return Optional.empty();
            }
            current = next.get();
        }
        return Optional.of(current);
    }

    /** The text at a path; the empty string when there is none. */
    public static String text(Value root, String path) {
        return at(root, path).map(v -> v instanceof Value.Text(String t) ? t : "").orElse("");
    }

    private static Optional<Value> element(List<Value> elements, String step) {
        int index = Integer.parseInt(step);
        return index < elements.size() ? Optional.of(elements.get(index)) : Optional.empty();
    }
}
