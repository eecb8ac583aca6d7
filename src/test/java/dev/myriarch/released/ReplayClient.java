package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sends one line of {@link ReplayInputs} to a server. Commands run in {@code directory}. */
record ReplayClient(
        Build build, ServerProcess server, Path directory, Map<String, PollingAgent> agents) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(agent|rollout):([\\w-]+)}");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    ReplayResult send(String input) {
        String[] parts = withIds(input).split(" ", 2);
        return switch (parts[0]) {
            case "search" -> search(input, parts[1]);
            case "myrctl" -> command(input, parts[1]);
            default -> request(input, parts[0], parts[1]);
        };
    }

    private String withIds(String input) {
        return PLACEHOLDER
                .matcher(input)
                .replaceAll(match ->
                        match.group(1).equals("agent")
                                ? Objects.requireNonNull(agents.get(match.group(2))).id().toString()
                                : ApiClient.text(server.newestRollout(match.group(2)), "id"));
    }

    private ReplayResult request(String input, String method, String pathAndBody) {
        String[] parts = pathAndBody.split(" ", 2);
        HttpRequest.Builder request =
                HttpRequest.newBuilder().method(method, HttpRequest.BodyPublishers.noBody());
        if (parts.length > 1) {
            request.header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(parts[1]));
        }
        HttpResponse<byte[]> response =
                server.send("/api/v1" + parts[0], ServerFiles.ADMIN_TOKEN, request);
        return new ReplayResult(input, response.statusCode(), new String(response.body(), UTF_8));
    }

    private ReplayResult search(String input, String query) {
        ReplayResult list = request(input, "GET", "/agents?q=" + URLEncoder.encode(query, UTF_8));
        String hostNames =
                Json.read(list.output()).at("items").elementsOrEmpty().stream()
                        .map(agent -> ApiClient.text(agent, "hostname"))
                        .collect(Collectors.joining(" "));
        return new ReplayResult(input, list.status(), hostNames);
    }

    private ReplayResult command(String input, String arguments) {
        CommandRun run = myrctl(arguments);
        return new ReplayResult(input, run.exitCode(), run.out());
    }

    CommandRun myrctl(String arguments) {
        return build.myrctl(
                directory,
                Map.of(
                        "PATH",
                        Objects.requireNonNull(System.getenv("PATH")),
                        "MYRCTL_SERVER",
                        server.url().toString(),
                        "MYRCTL_TOKEN",
                        ServerFiles.ADMIN_TOKEN),
                WORD.matcher(arguments)
                        .results()
                        .map(word -> word.group().replace("'", ""))
                        .toArray(String[]::new));
    }
}
