package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.util.List;

/**
 * The part of a recording with an open failure and a hotfix. Each fleet has one host.
 *
 * <ul>
 *   <li>{@code offices} is held, because the host of {@code lab} has rejected the change.
 *   <li>{@code production} runs a hotfix, while an earlier change is soaking in {@code staging}.
 * </ul>
 */
record FailureAndHotfix(ServerProcess server, PollingHosts hosts) {
    static final List<String> FLEETS = List.of("staging", "production", "lab", "offices");

    static final String PRODUCTION_FILE = "repository/production.yaml";
    private static final String REJECTED = "size: 202";
    private static final String FAILURE = "failure";
    private static final String HOTFIX = "hotfix";

    void start() throws IOException {
        server.commit("size: 200", "size: 201");
        hosts.awaitConfig("size: 201", "lab", "offices");
        rejectTheChange();
        server.commit("size: 201", REJECTED);
        hosts.await(() -> "a failure in lab", () -> !failures().isEmpty());
        hosts.values().put(FAILURE, failures().getFirst());

        server.commit("default: 100", "default: 101");
        hosts.awaitConfig("size: 101", "staging");
        server.commit(PRODUCTION_FILE, "timeout: 1s", "timeout: 7s");
        hosts.await(() -> "two revisions wait", () -> waiting("production").size() == 2);
        String urgent = ApiClient.text(waiting("production").getLast(), "revision");
        Value _ =
                server.api()
                        .answer(
                                "/fleets/production/actions/promote",
                                "{\"reason\": \"test\", \"only\": \"%s\"}".formatted(urgent));
        hosts.awaitConfig("timeout: 7s", "production");
        hosts.values().put(HOTFIX, promotedRevision());
    }

    /** Starts the cause of the failure, or continues it on restored hosts. */
    void rejectTheChange() {
        hosts.agent("lab-1").rejectConfigsWith(REJECTED);
    }

    /** Holds when the database is dumped, and again when a later build has opened it. */
    void assertState() {
        assertThat(failures()).containsExactly(hosts.value(FAILURE));
        hosts.await(
                () -> "offices is held: " + waiting("offices"),
                () ->
                        waiting("offices").stream()
                                .map(stage ->
                                        ApiClient.text(stage, "state")
                                                + " "
                                                + ApiClient.text(stage, "waits.0.reason"))
                                .distinct()
                                .toList()
                                .equals(List.of("held failing")));
        assertThat(hosts.agent("offices-1").config()).contains("size: 201");
        assertThat(promotedRevision()).isEqualTo(hosts.value(HOTFIX));
        assertThat(hosts.agent("production-1").config()).contains("timeout: 7s", "size: 100");
    }

    /** A fix ends the failure, and the revert of the hotfix does not wait for the soak. */
    void finish() throws IOException {
        server.commit(REJECTED, "size: 203");
        hosts.awaitConfig("size: 203", "lab", "offices");
        assertThat(failures()).isEmpty();

        assertThat(hosts.agent("production-1").config()).contains("timeout: 7s", "size: 100");
        server.commit(PRODUCTION_FILE, "timeout: 7s", "timeout: 1s");
        hosts.awaitConfig("timeout: 1s", "production");
        assertThat(hosts.agent("production-1").config()).contains("size: 100");
    }

    private List<String> failures() {
        return server.items("/fleets/lab/failures").stream()
                .map(failure -> ApiClient.text(failure, "id"))
                .toList();
    }

    private String promotedRevision() {
        return ApiClient.text(server.api().get("/fleets/production/promotion"), "revision");
    }

    private List<Value> waiting(String fleet) {
        return server.api().get("/fleets/" + fleet + "/promotion").at("waiting").elementsOrEmpty();
    }
}
