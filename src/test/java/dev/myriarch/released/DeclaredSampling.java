package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.util.List;

/**
 * The part of a recording with a declared effect. The change keeps a tenth of the records, which
 * pauses a rollout without the declaration. In {@code edge} it awaits the approval of the second
 * wave, and {@code stores} waits for its promotion.
 */
record DeclaredSampling(ServerProcess server, PollingHosts hosts) {
    static final List<String> FLEETS = List.of("edge", "stores");

    private static final String CHANGE =
            """
            sampling_percentage: 10}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Change
            metadata: {name: sample-logs}
            spec:
              fleets: [edge, stores]
              expect: [{exporter: otlp_grpc, signal: logs, factor: 0.1}]\
            """;

    void start() throws IOException {
        hosts.await(
                () -> "data flow history",
                () ->
                        !server.api()
                                .get("/flow/series?fleet=edge")
                                .at("points")
                                .elementsOrEmpty()
                                .isEmpty());
        server.commit("sampling_percentage: 100}", CHANGE);
        Value _ = hosts.awaitRollout("edge", "waiting_approval");
    }

    /** Holds when the database is dumped, and again when a later build has opened it. */
    void assertState() {
        assertDeclared("edge", "waiting_approval");
        assertThat(hosts.agent("stores-1").config()).contains("sampling_percentage: 100");
    }

    /** The stored rollout continues with the declaration, and the next stage gets it too. */
    void finish() {
        server.approve(server.newestRollout("edge"), 1);
        Value _ = hosts.awaitRollout("edge", "completed");
        assertDeclared("edge", "completed");
        Value _ = server.api().answer("/fleets/stores/actions/promote", "{\"reason\": \"test\"}");
        hosts.awaitConfig("sampling_percentage: 10\n", "stores");
        assertDeclared("stores", "completed");
    }

    private void assertDeclared(String fleet, String status) {
        Value rollout = server.newestRollout(fleet);
        assertThat(ApiClient.text(rollout, "status")).isEqualTo(status);
        assertThat(rollout.at("declarations").elementsOrEmpty())
                .as("the declarations of %s", fleet)
                .singleElement()
                .asString()
                .contains("sample-logs", "otlp_grpc", "0.1");
    }
}
