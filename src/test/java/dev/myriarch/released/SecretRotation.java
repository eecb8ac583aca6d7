package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The part of a recording with a revoked host, and with a rotated host secret whose rollout awaits
 * the approval of its second wave.
 */
record SecretRotation(ServerProcess server, PollingHosts hosts) {
    static final String SETTINGS =
            """
            hosts:
              secretsKeyFile: test-secrets-key
              secretsSettleTime: 1s
              secrets: [{name: backend-key, file: test-backend-key, fleets: [payments]}]
            """;
    static final String OLD_VALUE = "Test-Value-Before-41";
    static final String NEW_VALUE = "Test-Value-After-72";

    private static final String FLEET = "payments";
    private static final List<String> HOSTS = List.of("payments-1", "payments-2");
    private static final String REVOKED = "revoked-1";

    static void writeFiles(Path directory, String value) throws IOException {
        Files.writeString(directory.resolve("test-secrets-key"), "test".repeat(16));
        Files.writeString(directory.resolve("test-backend-key"), value);
    }

    void enroll() {
        String token =
                ApiClient.text(
                        server.api()
                                .answer(
                                        "/enrollment-tokens",
                                        "{\"name\": \"payments\", \"fleet\": \"payments\"}"),
                        "secret");
        for (String host : HOSTS) {
            hosts.enroll(host, FLEET, token);
            hosts.agents()
                    .put(
                            host + PollingHosts.UPDATER,
                            hosts.agent(host).updater(host, server.now()));
        }
        hosts.enroll(REVOKED, "none", token);
        PollingAgent revoked = hosts.agent(REVOKED);
        revoked.poll(server, hosts.value(REVOKED));
        hosts.agents().remove(REVOKED);
        assertThat(
                        server.api()
                                .post(
                                        "/agents/" + revoked.id() + "/actions/revoke",
                                        "{\"reason\": \"test\"}"))
                .isBetween(200, 299);
    }

    void start(Path directory) throws IOException {
        completeRollout(OLD_VALUE);
        writeFiles(directory, NEW_VALUE);
        Value _ = hosts.awaitRollout(FLEET, "waiting_approval");
    }

    /** Holds when the database is dumped, and again when a later build has opened it. */
    void assertState() {
        assertThat(HOSTS).extracting(this::installedVersion).doesNotHaveDuplicates();
        assertThat(List.of("payments-1", "staging-1", REVOKED))
                .as("a credential with the fleet limit, one without, and a revoked one")
                .extracting(host ->
                        server.post("/v1/opamp/host-secrets", hosts.value(host), "").statusCode())
                .containsExactly(200, 403, 401);
        assertThat(download("payments-1", hosts.value("payments-2")).statusCode())
                .as("the credential of another host")
                .isEqualTo(403);
    }

    void finish() {
        completeRollout(NEW_VALUE);
        // Only the hashes in the database let the server recognize the earlier value.
        PollingAgent agent = hosts.agent("payments-1");
        agent.state()
                .getHealthBuilder()
                .setHealthy(false)
                .setLastError("backend rejected " + OLD_VALUE);
        hosts.await(
                () -> "the earlier value is redacted",
                () ->
                        Json.write(server.api().get("/agents/" + agent.id()))
                                .contains("backend rejected [REDACTED]"));
    }

    private void completeRollout(String value) {
        Value waiting = hosts.awaitRollout(FLEET, "waiting_approval");
        assertThat(ApiClient.text(waiting, "hostPackage")).isEqualTo("secrets");
        server.approve(waiting, 1);
        Value done = hosts.awaitRollout(FLEET, "completed");
        assertThat(done.at("id")).isEqualTo(waiting.at("id"));
        assertThat(done.at("counts").at("succeeded")).isEqualTo(Value.of(HOSTS.size()));
        for (String host : HOSTS) {
            assertThat(download(host, hosts.value(host)).body()).asString(UTF_8).contains(value);
        }
    }

    private String installedVersion(String host) {
        return hosts.agent(host + PollingHosts.UPDATER)
                .state()
                .getPackageStatuses()
                .getPackagesOrThrow("secrets")
                .getAgentHasVersion();
    }

    private HttpResponse<byte[]> download(String host, String credential) {
        return server.post(
                "/v1/opamp/host-packages/secrets?version=%s&instanceUid=%s"
                        .formatted(
                                installedVersion(host),
                                hosts.agent(host + PollingHosts.UPDATER).id()),
                credential,
                "");
    }
}
