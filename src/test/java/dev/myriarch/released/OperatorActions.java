package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The state of the Git recording. Each commit has a tag with the name of the object that it
 * changes.
 *
 * <ul>
 *   <li>{@code shops} is pinned by {@code myrctl commit undo}.
 *   <li>The rollout of {@code kiosks} is rolled back, that of {@code branches} aborted, and that of
 *       {@code gateways} paused by an operator, each after its first wave.
 *   <li>The rollout of {@code edge} has a declared range, and awaits the approval of its second
 *       wave.
 *   <li>{@code payments} has the step {@code mask@1}.
 *   <li>For the recorded commands, {@code offices} and {@code stores} run a commit to undo, {@code
 *       lab} and {@code qa} have rejected one, and two production fleets wait for one.
 *   <li>{@link PastedEntries} has three further fleets.
 * </ul>
 */
record OperatorActions(ServerProcess server, PollingHosts hosts, GitSource git) {
    private static final List<String> WITH_TWO_HOSTS =
            List.of("kiosks", "branches", "gateways", "edge");
    private static final List<String> FAILING = List.of("lab", "qa");
    private static final String GOOD = "size: 100";
    private static final String BAD = "size: 101";
    private static final String FIXED = "size: 102";
    private static final String RANGE =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Change
            metadata: {name: sample-logs}
            spec:
              fleets: [edge]
              expect: [{exporter: otlp_grpc, signal: logs, between: [0.05, 0.25]}]
            """;

    /**
     * @param myrctl runs the release's command with these arguments
     */
    void start(Function<String, CommandRun> myrctl) throws IOException {
        String token = hosts.createEnrollmentToken();
        for (Value each : server.items("/fleets")) {
            String fleet = ApiClient.text(each, "name");
            hosts.enroll(fleet + "-1", fleet, token);
        }
        WITH_TWO_HOSTS.forEach(fleet -> hosts.enroll(fleet + "-2", fleet, token));
        hosts.awaitFirstConfigs();
        rejectTheChange();
        for (String fleet :
                List.of(
                        "shops",
                        "offices",
                        "stores",
                        "lab",
                        "qa",
                        "kiosks",
                        "branches",
                        "gateways")) {
            change(fleet, GOOD, BAD, "Send larger batches from " + fleet);
        }
        for (String blueprint : List.of("web", "tills")) {
            change(blueprint, "-1.example", "-2.example", "Move the gateway of " + blueprint);
        }
        hosts.await(
                () -> "data flow history",
                () ->
                        !server.api()
                                .get("/flow/series?fleet=edge")
                                .at("points")
                                .elementsOrEmpty()
                                .isEmpty());
        git.write("sample-logs", RANGE);
        git.replace("sampled", "percentage: 100", "percentage: 10");
        git.git("tag", "sampled", git.push(server, "Keep a tenth of the logs"));

        pastedEntries().start();
        hosts.awaitConfig(BAD, "shops", "offices", "stores");
        hosts.awaitConfig("-2.example", "web-staging", "tills-staging");
        FAILING.forEach(fleet ->
                hosts.await(
                        () -> "a failure in " + fleet,
                        () -> !server.items("/fleets/" + fleet + "/failures").isEmpty()));
        WITH_TWO_HOSTS.forEach(fleet -> hosts.awaitRollout(fleet, "waiting_approval"));
        for (String command :
                List.of(
                        "commit undo " + git.git("rev-parse", "shops"),
                        "rollout rollback kiosks",
                        "rollout abort branches",
                        "rollout pause gateways")) {
            CommandRun run = myrctl.apply(command + " --reason test --yes");
            assertThat(run.exitCode()).as(run.transcript()).isZero();
        }
        hosts.awaitConfig(GOOD, "shops");
        Value _ = hosts.awaitRollout("kiosks", "rolled_back");
        assertState();
    }

    PastedEntries pastedEntries() {
        return new PastedEntries(server, hosts, git);
    }

    private void change(String object, String text, String replacement, String subject)
            throws IOException {
        git.replace(object, text, replacement);
        git.git("tag", object, git.push(server, subject));
        hosts.pollAll();
    }

    /** Starts the cause of the failures, or continues it on restored hosts. */
    void rejectTheChange() {
        FAILING.forEach(fleet -> hosts.agent(fleet + "-1").rejectConfigsWith(BAD));
    }

    /** Holds when the database is dumped, and again when a later build has opened it. */
    void assertState() {
        Map.of(
                        "shops",
                        "completed",
                        "kiosks",
                        "rolled_back",
                        "branches",
                        "aborted",
                        "gateways",
                        "paused",
                        "edge",
                        "waiting_approval")
                .forEach((fleet, status) -> assertThat(status(fleet)).as(fleet).isEqualTo(status));
        Map.of("shops", 0, "kiosks", 0, "branches", 1, "gateways", 1)
                .forEach((fleet, count) ->
                        assertThat(configs(fleet))
                                .as("hosts of %s with the change", fleet)
                                .filteredOn(config -> config.contains(BAD))
                                .hasSize(count));
        assertThat(pin().toString())
                .contains("undo of " + git.git("rev-parse", "--short=12", "shops"));
        assertRange();
        assertThat(hosts.agent("payments-1").config()).contains("transform/mask");
    }

    /** What the recorded commands have started. */
    void awaitEffectsOfCommands() {
        hosts.awaitConfig(GOOD, "offices", "stores");
        hosts.awaitConfig("-2.example", "web-production", "tills-production");
        FAILING.forEach(fleet ->
                assertThat(server.items("/fleets/" + fleet + "/failures")).as(fleet).isEmpty());
    }

    void finish() throws IOException {
        hosts.assertNewHostsGetTheSameConfig(List.of("shops", "payments"));
        if (pastedEntries().isRecorded()) {
            pastedEntries().finish();
        }
        holdALaterCommit();

        git.replace("shops", BAD, GOOD);
        git.replace("kiosks", BAD, FIXED);
        git.replace("branches", BAD, FIXED);
        String _ = git.push(server, "Correct the size of batches");
        assertThat(server.act(server.newestRollout("gateways"), "resume", "{}")).isEqualTo(200);
        for (String fleet : WITH_TWO_HOSTS) {
            server.approve(hosts.awaitRollout(fleet, "waiting_approval"), 1);
        }
        WITH_TWO_HOSTS.forEach(fleet -> hosts.awaitRollout(fleet, "completed"));
        assertRange();
        hosts.awaitConfig("timeout: 6s", "shops");
        hosts.await(() -> "the end of the pin " + pin(), () -> pin() instanceof Value.Null);
    }

    /** The pin blocks the commit, and the pause passes to its rollout. */
    private void holdALaterCommit() throws IOException {
        Value revert = server.newestRollout("shops").at("id");
        Value paused = server.newestRollout("gateways").at("id");
        for (String fleet : List.of("shops", "gateways", "payments")) {
            git.replace(fleet, "timeout: 5s", "timeout: 6s");
        }
        String _ = git.push(server, "Wait longer for a batch");
        // Nothing holds this fleet, so the other two would have the commit by now.
        hosts.awaitConfig("timeout: 6s", "payments");

        assertThat(server.newestRollout("shops").at("id")).isEqualTo(revert);
        assertThat(server.newestRollout("gateways").at("id")).isNotEqualTo(paused);
        assertThat(List.of("shops", "gateways"))
                .flatMap(this::configs)
                .noneMatch(config -> config.contains("timeout: 6s"));
        assertState();
    }

    private void assertRange() {
        assertThat(server.newestRollout("edge").at("declarations").elementsOrEmpty())
                .singleElement()
                .asString()
                .contains("sample-logs", "0.05", "0.25");
    }

    private Value pin() {
        return server.api().get("/fleets/shops").at("status").at("pin");
    }

    private String status(String fleet) {
        return ApiClient.text(server.newestRollout(fleet), "status");
    }

    private List<String> configs(String fleet) {
        return hosts.names().stream()
                .filter(host -> host.startsWith(fleet + "-"))
                .map(host -> hosts.agent(host).config())
                .toList();
    }
}
