package dev.myriarch.released;

import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records a second database of a release, with {@link WaitingRevisions} and a {@link
 * SecretRotation}. The first has the same fleets in every release, for {@link ReplayInputs}.
 */
record PromotionRecorder(Release release, Build build, Path work) {
    private static final Path OBJECTS = Release.RECORDINGS.resolve("promotion-objects.yaml");

    void record() throws IOException {
        ServerRecording recording = ServerRecording.ofPromotion(release);
        Map<String, PollingAgent> agents = new TreeMap<>();
        Map<String, String> values = new HashMap<>();
        ServerRecording.write(work.resolve(ServerProcess.OBJECTS), Files.readString(OBJECTS));
        SecretRotation.writeFiles(work, SecretRotation.OLD_VALUE);
        try (TestDatabase database = TestDatabase.createEmpty()) {
            Path settings = ServerFiles.write(work, "", Build.dsn(database));
            Files.writeString(
                    settings,
                    SecretRotation.SETTINGS + ServerFiles.FAST_ROLLOUTS,
                    StandardOpenOption.APPEND);
            try (ServerProcess server = ServerProcess.start(build, work, database)) {
                server.awaitReady();
                PollingHosts hosts = new PollingHosts(server, agents, values);
                fill(server, hosts);
                server.download("/.well-known/myriarch-signing-key.pem", recording.publicKey());
                server.download("/api/v1/audit?format=ndjson&signed=true", recording.auditExport());
                new RecordedResponses(hosts, recording).record(requests(server));
                server.stop();
                values.put(ServerRecording.DUMPED_AT, server.now().toString());
            }
            recording.save(work, database, agents);
            recording.writeValues(values);
            try (ServerProcess server = ServerProcess.start(build, work, database)) {
                server.awaitReady();
                PollingHosts hosts = new PollingHosts(server, agents, values);
                new WaitingRevisions(server, hosts).finish();
                recording.writeFinalConfigs(hosts);
                server.stop();
            }
        }
    }

    private void fill(ServerProcess server, PollingHosts hosts) throws IOException {
        String token = hosts.createEnrollmentToken();
        Stream.concat(WaitingRevisions.UPSTREAM.stream(), WaitingRevisions.DOWNSTREAM.stream())
                .forEach(fleet -> hosts.enroll(fleet + "-1", fleet, token));
        SecretRotation rotation = new SecretRotation(server, hosts);
        rotation.enroll();
        hosts.awaitFirstConfigs();
        new SampleRecorder(build, hosts, work).record(SampleRecorder.recordingOf(release));
        rotation.start(work);
        rotation.assertState();
        WaitingRevisions revisions = new WaitingRevisions(server, hosts);
        revisions.start();
        revisions.assertState();
    }

    private List<String> requests(ServerProcess server) {
        List<String> requests =
                new ArrayList<>(
                        List.of(
                                "GET /commits",
                                "GET " + PollingHosts.ROLLOUTS,
                                "GET /host-secrets",
                                "GET /enrollment-tokens"));
        WaitingRevisions.DOWNSTREAM.forEach(
                fleet -> requests.add("GET /fleets/" + fleet + "/promotion"));
        server.items("/commits")
                .forEach(commit -> requests.add("GET /commits/" + ApiClient.text(commit, "sha")));
        server.items("/agents")
                .forEach(agent ->
                        requests.add("GET /agents/" + ApiClient.text(agent, "id") + "/credential"));
        requests.addAll(RecordedResponses.historyRequests(server));
        return requests;
    }
}
