package dev.myriarch.released;

import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records a third database of a release, with {@link FailureAndHotfix}, {@link DeclaredSampling}
 * and {@link RevokedHosts}.
 */
record HistoryRecorder(Release release, Build build, Path work) {
    void record() throws IOException {
        ServerRecording recording = ServerRecording.ofHistory(release);
        Map<String, PollingAgent> agents = new TreeMap<>();
        Map<String, String> values = new HashMap<>();
        copy("history-objects.yaml", ServerProcess.OBJECTS);
        copy("history-production.yaml", FailureAndHotfix.PRODUCTION_FILE);
        try (TestDatabase database = TestDatabase.createEmpty()) {
            Path settings = ServerFiles.write(work, "", Build.dsn(database));
            Files.writeString(settings, ServerFiles.FAST_ROLLOUTS, StandardOpenOption.APPEND);
            try (ServerProcess server = ServerProcess.start(build, work, database)) {
                server.awaitReady();
                PollingHosts hosts = new PollingHosts(server, agents, values);
                fill(server, hosts);
                new RecordedResponses(hosts, recording).record(requests(server));
                server.stop();
                values.put(ServerRecording.DUMPED_AT, server.now().toString());
            }
            recording.save(work, database, agents);
            recording.writeValues(values);
            try (ServerProcess server = ServerProcess.start(build, work, database)) {
                server.awaitReady();
                PollingHosts hosts = new PollingHosts(server, agents, values);
                new RecordedResponses(hosts, recording).awaitSame();
                new DeclaredSampling(server, hosts).finish();
                new FailureAndHotfix(server, hosts).finish();
                recording.writeFinalConfigs(hosts);
                Files.write(
                        recording.revocations(), new RevokedHosts(server, hosts).revokeAfterDump());
                server.stop();
            }
        }
    }

    private void copy(String source, String target) throws IOException {
        ServerRecording.write(
                work.resolve(target), Files.readString(Release.RECORDINGS.resolve(source)));
    }

    private static void fill(ServerProcess server, PollingHosts hosts) throws IOException {
        String token = hosts.createEnrollmentToken();
        Stream.concat(FailureAndHotfix.FLEETS.stream(), DeclaredSampling.FLEETS.stream())
                .forEach(fleet -> hosts.enroll(fleet + "-1", fleet, token));
        hosts.enroll("edge-2", "edge", token);
        RevokedHosts revoked = new RevokedHosts(server, hosts);
        FailureAndHotfix promotions = new FailureAndHotfix(server, hosts);
        DeclaredSampling declared = new DeclaredSampling(server, hosts);
        revoked.start(token);
        revoked.assertState();
        revoked.assertRetiredAgentCannotRegister();
        promotions.start();
        declared.start();
        promotions.assertState();
        declared.assertState();
    }

    private static List<String> requests(ServerProcess server) {
        List<String> requests = RecordedResponses.historyRequests(server);
        requests.addAll(
                List.of(
                        "GET /commits",
                        "GET /rollouts",
                        "GET /host-credentials",
                        "GET /host-credentials?revoked=true"));
        for (String fleet : List.of("production", "offices", "stores")) {
            requests.add("GET /fleets/" + fleet + "/promotion");
            requests.add("GET /fleets/" + fleet + "/promotion-plan");
        }
        // Not that of edge, whose rates the server keeps measuring.
        for (String fleet : List.of("production", "lab")) {
            requests.add("GET /rollouts/" + ApiClient.text(server.newestRollout(fleet), "id"));
        }
        server.items("/commits")
                .forEach(commit ->
                        requests.add(
                                "GET /fleets/production/history?revision="
                                        + ApiClient.text(commit, "sha")));
        return requests;
    }
}
