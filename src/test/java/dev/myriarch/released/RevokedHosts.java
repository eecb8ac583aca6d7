package dev.myriarch.released;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import java.net.http.HttpRequest;
import java.util.List;

/**
 * The part of a recording with a decommissioned host. Two more hosts and a token are revoked after
 * the dump, so that only the release's log has their revocations.
 */
record RevokedHosts(ServerProcess server, PollingHosts hosts) {
    private static final String RETIRED = "retired-1";
    private static final String RETIRED_ID = "retiredAgent";
    private static final String STOLEN = "stolen-1";
    private static final String RETURNED = "returned-1";
    private static final String SPARE_TOKEN = "spare";
    private static final String LOGGED = "revocation of credential";

    void start(String token) {
        for (String host : List.of(RETIRED, STOLEN, RETURNED)) {
            hosts.enroll(host, "staging", token);
        }
        hosts.awaitFirstConfigs();
        String name = "{\"name\": \"%s\"}".formatted(SPARE_TOKEN);
        assertThat(server.api().post("/enrollment-tokens", name)).isEqualTo(201);
        hosts.values().put(RETIRED_ID, hosts.agent(RETIRED).id().toString());
        act(RETIRED, "decommission");
        hosts.agents().remove(RETIRED);
    }

    /** Holds when the database is dumped, and again when a later build has opened it. */
    void assertState() {
        assertThat(revokedCredentials()).containsExactly(RETIRED + " decommissioned");
        assertThat(List.of(RETIRED, STOLEN))
                .extracting(this::credentialStatus)
                .containsExactly(401, 200);
        assertThat(server.api().status("/agents/" + hosts.value(RETIRED_ID))).isEqualTo(404);
    }

    /** The instance UID stays refused also with a valid token. */
    void assertRetiredAgentCannotRegister() {
        AgentId id = AgentId.parse(hosts.value(RETIRED_ID)).orElseThrow();
        PollingAgent agent = PollingAgent.create(id, RETIRED, "staging", server.now());

        ServerToAgent response =
                agent.exchange(server, hosts.value(ServerRecording.ENROLLMENT_TOKEN)).orElseThrow();

        assertThat(response.hasErrorResponse()).as("%s", response).isTrue();
        assertThat(response.hasRemoteConfig()).isFalse();
        assertThat(server.api().status("/agents/" + id)).isEqualTo(404);
    }

    /** Returns the lines that the server has logged about it. */
    List<String> revokeAfterDump() {
        act(STOLEN, "revoke");
        act(RETURNED, "decommission");
        String spare =
                server.items("/enrollment-tokens").stream()
                        .filter(token -> text(token, "name").equals(SPARE_TOKEN))
                        .map(token -> "/api/v1/enrollment-tokens/" + text(token, "id"))
                        .findFirst()
                        .orElseThrow();
        assertThat(
                        server.send(
                                        spare,
                                        ServerFiles.ADMIN_TOKEN,
                                        HttpRequest.newBuilder().DELETE())
                                .statusCode())
                .isEqualTo(204);
        List<String> expected =
                List.of(
                        "revoked, collector " + hosts.agent(STOLEN).id(),
                        "decommissioned, collector " + hosts.agent(RETURNED).id(),
                        "ended, collector none");
        server.await(
                "the revocations are logged",
                () -> expected.stream().allMatch(server.log().toString()::contains));
        return server.log().stream().filter(line -> line.contains(LOGGED)).toList();
    }

    /** Holds after a later build has applied the log to the dump. */
    void assertLoggedRevocations() {
        assertThat(revokedCredentials())
                .containsExactlyInAnyOrder(
                        RETIRED + " decommissioned",
                        RETURNED + " decommissioned",
                        STOLEN + " revoked");
        assertThat(server.items("/enrollment-tokens"))
                .filteredOn(token -> !text(token, "revokedAt").isEmpty())
                .extracting(token -> text(token, "name"))
                .containsExactly(SPARE_TOKEN);
    }

    private void act(String host, String action) {
        String path = "/agents/%s/actions/%s".formatted(hosts.agent(host).id(), action);
        assertThat(server.api().post(path, "{\"reason\": \"test\"}")).isBetween(200, 299);
    }

    private int credentialStatus(String host) {
        return server.send("/v1/opamp/status", hosts.value(host), HttpRequest.newBuilder())
                .statusCode();
    }

    private List<String> revokedCredentials() {
        return server.items("/host-credentials?revoked=true").stream()
                .map(each -> text(each, "hostname") + " " + text(each, "status"))
                .toList();
    }
}
