package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sends requests, searches and commands to a build that serves the stored data of a release. */
record Replay(ServerRecording recording, Build build, Path work) {
    /** Long enough for the stored data flow to be no longer current, so that no rate changes. */
    private static final Duration AFTER_DUMP = Duration.ofMinutes(20);

    /** Agents report only at the start, and stay online however long the replay takes. */
    static final Duration OFFLINE_AFTER = Duration.ofHours(24);

    private static final String SETTINGS =
            "opamp: {offlineAfter: %dh}\n".formatted(OFFLINE_AFTER.toHours());

    /** The stored agents are all alike, so searches need one that differs from them. */
    private static final Map<String, String> OTHER_AGENT =
            Map.of(
                    "service.name", "otelcol-contrib",
                    "service.version", "0.161.0",
                    "host.name", "api-1",
                    "os.type", "windows",
                    "site.name", "New York",
                    "component", "api");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(agent|rollout):([\\w-]+)}");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    /** Repeats the inputs of these results, and returns one line for each difference. */
    List<String> differences(List<ReplayResult> recorded) throws IOException, SQLException {
        List<ReplayResult> current = run(recorded.stream().map(ReplayResult::input).toList());
        ResultComparison comparison =
                new ResultComparison(
                        new VaryingValues(
                                Files.readString(recording.dump()),
                                recording.dumpedAt().plus(AFTER_DUMP)));
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < recorded.size(); i++) {
            differences.addAll(comparison.differences(recorded.get(i), current.get(i)));
        }
        return differences;
    }

    List<ReplayResult> run(List<String> inputs) throws IOException, SQLException {
        Path directory = Files.createTempDirectory(work, "replay");
        try (TestDatabase database = TestDatabase.createEmpty()) {
            recording.restore(database, AFTER_DUMP);
            recording.writeServerFiles(directory, database);
            Files.writeString(
                    directory.resolve(ServerFiles.SETTINGS), SETTINGS, StandardOpenOption.APPEND);
            try (ServerProcess server = ServerProcess.start(build, directory, database)) {
                server.awaitReady();
                connectAgents(server);
                Client client = new Client(build, server, directory, recording.agents());
                return inputs.stream().map(client::send).toList();
            }
        }
    }

    /** The other stored agents stay offline, so that no rollout moves. */
    private void connectAgents(ServerProcess server) throws IOException {
        String token = recording.value(ServerRecording.ENROLLMENT_TOKEN).orElseThrow();
        List<PollingAgent> agents =
                new ArrayList<>(recording.agents().subMap("stores-1", "stores-3").values());
        agents.add(PollingAgent.failing(OTHER_AGENT, server.now()));
        server.await(
                "the agents are online",
                () -> {
                    agents.forEach(agent -> agent.poll(server, token));
                    return server.items("/agents?status=online").size() == agents.size();
                });
    }

    private record Client(
            Build build, ServerProcess server, Path directory, Map<String, PollingAgent> agents) {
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
                                    ? Objects.requireNonNull(agents.get(match.group(2)))
                                            .id()
                                            .toString()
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
            return new ReplayResult(
                    input, response.statusCode(), new String(response.body(), UTF_8));
        }

        private ReplayResult search(String input, String query) {
            ReplayResult list =
                    request(input, "GET", "/agents?q=" + URLEncoder.encode(query, UTF_8));
            String hostNames =
                    Json.read(list.output()).at("items").elementsOrEmpty().stream()
                            .map(agent ->
                                    ApiClient.text(
                                            agent,
                                            agent.entriesOrEmpty().containsKey("hostname")
                                                    ? "hostname"
                                                    : "hostName"))
                            .collect(Collectors.joining(" "));
            return new ReplayResult(input, list.status(), hostNames);
        }

        private ReplayResult command(String input, String arguments) {
            CommandRun run =
                    build.myrctl(
                            directory,
                            Map.of(
                                    "MYRCTL_SERVER",
                                    server.url().toString(),
                                    "MYRCTL_TOKEN",
                                    ServerFiles.ADMIN_TOKEN),
                            WORD.matcher(arguments)
                                    .results()
                                    .map(word -> word.group().replace("'", ""))
                                    .toArray(String[]::new));
            return new ReplayResult(input, run.exitCode(), run.out());
        }
    }
}
