package dev.myriarch.released;

import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends requests, searches and commands to a build that serves the stored data of a release. */
record Replay(ServerRecording recording, Build build, Path work) {
    /** Long enough for the stored data flow to be no longer current, so that no rate changes. */
    private static final Duration AFTER_DUMP = Duration.ofMinutes(20);

    /** Agents report only at the start, and stay online however long the replay takes. */
    static final Duration OFFLINE_AFTER = Duration.ofHours(24);

    static final String SETTINGS =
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

    /** Repeats the inputs of these results, and returns one line for each difference. */
    List<String> differences(List<ReplayResult> recorded) throws IOException, SQLException {
        List<ReplayResult> current = run(recorded.stream().map(ReplayResult::input).toList());
        return new ResultComparison(
                        new VaryingValues(
                                Files.readString(recording.dump()),
                                recording.dumpedAt().plus(AFTER_DUMP)))
                .differences(recorded, current);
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
                ReplayClient client =
                        new ReplayClient(build, server, directory, recording.agents());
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
}
