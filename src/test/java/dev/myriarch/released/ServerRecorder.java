package dev.myriarch.released;

import static dev.myriarch.released.ServerRecording.GATEWAYS;
import static dev.myriarch.released.ServerRecording.STORES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Fills a database through the server of a release, and records it with what the release wrote. */
final class ServerRecorder {
    private static final String OBJECTS =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: base}
            spec:
              parameters:
                - {name: timeout, type: duration, default: 5s}
                - {name: memoryPercent, type: int, default: 50}
                - {name: insecure, type: bool, default: false}
                - {name: host, type: string, default: unknown, fromAttribute: host.name}
                - {name: site, type: string, default: unknown, fromAttribute: site.name}
              config:
                receivers:
                  otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
                processors:
                  memory_limiter:
                    check_interval: 1s
                    limit_percentage: "[[ .params.memoryPercent ]]"
                    spike_limit_percentage: "[[ div .params.memoryPercent 4 ]]"
                  resource:
                    attributes:
                      - {key: origin, value: "[[ .params.host ]] in [[ .params.site ]]", action: upsert}
                  batch: {timeout: "[[ .params.timeout ]]"}
                exporters:
                  otlp_grpc:
                    endpoint: gateway.example.com:4317
                    tls: {insecure: "[[ .params.insecure ]]"}
                service:
                  pipelines:
                    logs: {receivers: [otlp], processors: [memory_limiter, resource, batch], exporters: [otlp_grpc]}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: stores}
            spec:
              selector: {matchAttributes: {site.type: stores}}
              blueprint: base
              parameters: {timeout: 1s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: gateways}
            spec:
              selector: {matchAttributes: {site.type: gateways}}
              blueprint: base
              parameters: {timeout: 1s, memoryPercent: 80}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              healthWait: 1s
              applyTimeout: 1h
              waves:
                - {name: canary, percent: 30}
                - {name: more, percent: 60}
                - {name: rest, percent: 100, requireApproval: true}
            """;

    private final Build build;
    private final ServerRecording recording;
    private final Path work;
    private final Map<String, PollingAgent> agents = new TreeMap<>();
    private final Map<String, String> values = new HashMap<>();
    private String enrollmentToken = "";

    ServerRecorder(Release release, Build build, Path work) {
        this.build = build;
        this.recording = ServerRecording.of(release);
        this.work = work;
    }

    void record() throws IOException {
        Files.createDirectories(work.resolve("repository"));
        Files.writeString(
                work.resolve(ServerProcess.OBJECTS), OBJECTS + RevertsAndDataFlow.OBJECTS);
        try (TestDatabase database = TestDatabase.createEmpty()) {
            Path _ = ServerFiles.write(work, "", Build.dsn(database));
            try (ServerProcess server = ServerProcess.start(build, work, database)) {
                server.awaitReady();
                fill(server);
                server.stop();
                values.put(ServerRecording.DUMPED_AT, server.now().toString());
            }
            recording.save(work, database, agents);
            recording.writeValues(values);
            finishRollouts(database);
        }
        for (Map.Entry<String, PollingAgent> agent : agents.entrySet()) {
            ServerRecording.write(recording.finalConfig(agent.getKey()), agent.getValue().config());
        }
    }

    private void fill(ServerProcess server) throws IOException {
        server.await("the first revision is applied", () -> server.appliedSyncs() > 0);
        enroll(server);
        server.commit("parameters: {timeout: 1s}", "parameters: {timeout: 2s}");
        Value finished = server.completeRollout(STORES, agents.values(), enrollmentToken);
        createApiTokens(server);
        new RevertsAndDataFlow(server, agents, enrollmentToken).start();
        server.commit("{timeout: 1s, memoryPercent: 80}", "{timeout: 3s, memoryPercent: 80}");
        stopInSecondWave(server);
        server.download(
                "/api/v1/rollouts/" + ApiClient.text(finished, "id") + "/evidence",
                recording.evidence());
        server.download("/.well-known/myriarch-signing-key.pem", recording.publicKey());
        server.download("/api/v1/audit?format=ndjson", recording.auditExport());
    }

    private void enroll(ServerProcess server) {
        enrollmentToken =
                build.run(
                                work,
                                ServerProcess.MAIN,
                                "auth",
                                "create-enrollment-token",
                                "--config=" + ServerFiles.SETTINGS,
                                "--name=test",
                                "--label=env=test")
                        .getFirst();
        values.put(ServerRecording.ENROLLMENT_TOKEN, enrollmentToken);
        List<String> fleets = new ArrayList<>(List.of(STORES, GATEWAYS));
        fleets.addAll(RevertsAndDataFlow.FLEETS);
        for (String fleet : fleets) {
            for (int number = 1; number <= 3; number++) {
                String hostName = fleet + "-" + number;
                agents.put(hostName, PollingAgent.create(hostName, fleet, server.now()));
            }
        }
        awaitConfig(server, "", "timeout: 1s");
    }

    private void awaitConfig(ServerProcess server, String hostPrefix, String text) {
        server.await(
                "the configuration with " + text,
                () -> {
                    agents.values().forEach(agent -> agent.poll(server, enrollmentToken));
                    return agents.entrySet().stream()
                            .filter(agent -> agent.getKey().startsWith(hostPrefix))
                            .allMatch(agent -> agent.getValue().config().contains(text));
                });
    }

    /** The first agent applies the change; the second is offered it and has not applied it. */
    private void stopInSecondWave(ServerProcess server) {
        server.await(
                "an offer in the first wave",
                () ->
                        agents.values().stream()
                                .anyMatch(each -> each.poll(server, enrollmentToken)));
        server.await(
                "an offer in the second wave",
                () ->
                        agents.values().stream()
                                .anyMatch(
                                        each -> each.report(server, enrollmentToken).isPresent()));
    }

    private void finishRollouts(TestDatabase database) {
        try (ServerProcess server = ServerProcess.start(build, work, database)) {
            server.awaitReady();
            Value _ = server.completeRollout(GATEWAYS, agents.values(), enrollmentToken);
            new RevertsAndDataFlow(server, agents, enrollmentToken).finish();
            server.stop();
        }
    }

    private void createApiTokens(ServerProcess server) {
        String request = "{\"name\": \"%s\", \"role\": \"operator\", \"expiresAt\": \"%s\"}";
        // An expiry that soon passes shows whether the tests depend on today's date.
        Instant expiry = server.now().plus(Duration.ofDays(1));
        Value kept = server.api().answer("/tokens", request.formatted("test operator", expiry));
        Value revoked = server.api().answer("/tokens", request.formatted("test revoked", expiry));
        values.put(ServerRecording.OPERATOR_TOKEN, ApiClient.text(kept, "secret"));
        values.put(ServerRecording.REVOKED_TOKEN, ApiClient.text(revoked, "secret"));
        String path = "/api/v1/tokens/" + ApiClient.text(revoked, "token.id");
        assertThat(
                        server.send(
                                        path,
                                        ServerFiles.ADMIN_TOKEN,
                                        HttpRequest.newBuilder().DELETE())
                                .statusCode())
                .isEqualTo(204);
    }
}
