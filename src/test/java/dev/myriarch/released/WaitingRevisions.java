package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a recording in which revisions wait for their promotion. Each fleet has one host.
 *
 * <ul>
 *   <li>{@code production} has skipped one soak, and its next change is soaking in {@code staging}.
 *   <li>{@code retail} waits for the same change. Git has since reverted an earlier one, so the
 *       fleet follows a stand-in: its last good revision before the reverted commit.
 *   <li>{@code offices} is held, because {@code lab} was reverted.
 *   <li>{@code warehouses} is held, because {@code qa} has an open regression.
 * </ul>
 */
record WaitingRevisions(ServerProcess server, PollingHosts hosts) {
    static final List<String> UPSTREAM = List.of("staging", "lab", "qa");
    static final List<String> DOWNSTREAM = List.of("production", "retail", "offices", "warehouses");

    private static final Duration SOAK = Duration.ofMinutes(20);

    /** Longer than a server takes to start, so that a soak that starts again is noticed. */
    private static final Duration SOAKED_BEFORE_DUMP = Duration.ofSeconds(90);

    private static final String FAILING_SINCE = "failingSince";
    private static final String SOAK_END = "soakEnd";
    private static final String REASON = "{\"reason\": \"test\"}";

    void start() throws IOException {
        server.commit("timeout: 1s", "timeout: 2s");
        hosts.awaitConfig("timeout: 2s", "staging");
        skipSoak("production");
        server.commit("timeout: 3s", "timeout: 4s");
        hosts.awaitConfig("timeout: 2s", "production");
        hosts.awaitConfig("timeout: 4s", "retail");
        server.commit("size: 100", "size: 101");
        hosts.awaitConfig("size: 101", "staging");
        server.commit("timeout: 4s", "timeout: 3s");
        hosts.awaitConfig("timeout: 3s", "retail");

        server.commit("size: 200", "size: 201");
        hosts.awaitConfig("size: 201", "lab");
        Value _ = server.api().answer("/fleets/lab/actions/revert", REASON);
        hosts.awaitConfig("size: 200", "lab");

        server.commit("size: 300", "size: 301");
        hosts.awaitConfig("size: 301", "qa");
        hosts.values().put(FAILING_SINCE, server.now().toString());
        failExports();
        hosts.await(() -> "a regression in qa", this::hasRegression);
        awaitStages();
        hosts.await(
                () -> "soak time in staging",
                () ->
                        soakEnd("production")
                                .isBefore(server.now().plus(SOAK).minus(SOAKED_BEFORE_DUMP)));
        hosts.values().put(SOAK_END, soakEnd("production").toString());
    }

    /** Starts the cause of the regression, or continues it on restored hosts. */
    void failExports() {
        hosts.agent("qa-1").failExportsSince(Instant.parse(hosts.value(FAILING_SINCE)));
    }

    /** Holds when the database is dumped, and again when a later build has opened it. */
    void assertState() {
        assertThat(hasRegression()).as("the regression in qa").isTrue();
        awaitStages();
        for (String fleet : List.of("production", "retail")) {
            assertThat(soakEnd(fleet))
                    .as("the end of the soak for %s", fleet)
                    .isBetween(
                            Instant.parse(hosts.value(SOAK_END)).minusSeconds(5),
                            server.now().plus(SOAK).minus(SOAKED_BEFORE_DUMP.dividedBy(2)));
        }
        assertThat(hosts.agent("production-1").config()).contains("timeout: 2s", "size: 100");
        assertThat(hosts.agent("retail-1").config()).contains("timeout: 3s", "size: 100");
        assertHeld();
    }

    /** A shorter soak promotes what has soaked. Only an operator promotes what is held. */
    void finish() throws IOException {
        server.commit("soak: 20m", "soak: 30s");
        hosts.awaitConfig("size: 101", "production", "retail");
        assertHeld();
        assertThat(hasRegression()).as("the regression in qa").isTrue();
        skipSoak("offices");
        skipSoak("warehouses");
        hosts.awaitConfig("size: 201", "offices");
        hosts.awaitConfig("size: 301", "warehouses");
        assertThat(DOWNSTREAM).flatMap(this::stages).isEmpty();

        // Only the stored history shows that this reverts the skipped change, and need not soak.
        server.commit("soak: 30s", "soak: 20m");
        server.commit("timeout: 2s", "timeout: 1s");
        hosts.awaitConfig("timeout: 1s", "staging", "production");
    }

    private void assertHeld() {
        assertThat(stages("offices")).containsExactly("held reverted");
        assertThat(stages("warehouses")).containsExactly("held failing");
        assertThat(hosts.agent("offices-1").config()).contains("size: 200");
        assertThat(hosts.agent("warehouses-1").config()).contains("size: 300");
    }

    private void awaitStages() {
        List<String> expected =
                List.of("soaking soaking", "soaking soaking", "held reverted", "held failing");
        hosts.await(
                () ->
                        "the last stages are %s: %s"
                                .formatted(
                                        expected, DOWNSTREAM.stream().map(this::stages).toList()),
                () ->
                        DOWNSTREAM.stream()
                                .flatMap(fleet -> stages(fleet).reversed().stream().limit(1))
                                .toList()
                                .equals(expected));
    }

    private void skipSoak(String fleet) {
        Value _ = server.api().answer("/fleets/" + fleet + "/actions/promote", REASON);
    }

    private boolean hasRegression() {
        return !ApiClient.text(server.api().get("/rollouts?limit=1&fleet=qa"), "items.0.regression")
                .isEmpty();
    }

    /**
     * A paused soak has no end. After a start, the server first returns the stored stage, and may
     * then pause the soak until the upstream hosts have reported.
     */
    private Instant soakEnd(String fleet) {
        List<String> ends = new ArrayList<>();
        hosts.await(
                () -> "the soak for %s has an end: %s".formatted(fleet, stages(fleet)),
                () -> {
                    ends.add(ApiClient.text(waiting(fleet).getLast(), "expectedAt"));
                    return !ends.getLast().isEmpty();
                });
        return Instant.parse(ends.getLast());
    }

    /** The state and the reason of each waiting revision. */
    private List<String> stages(String fleet) {
        return waiting(fleet).stream()
                .map(stage ->
                        ApiClient.text(stage, "state")
                                + " "
                                + ApiClient.text(stage, "waits.0.reason"))
                .toList();
    }

    private List<Value> waiting(String fleet) {
        return server.api().get("/fleets/" + fleet + "/promotion").at("waiting").elementsOrEmpty();
    }
}
