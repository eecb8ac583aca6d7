package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * The part of the Git recording whose blueprints the release's {@code myrctl add} has written.
 *
 * <ul>
 *   <li>{@code depots} has a log file and Loki, and neither a policy nor self-telemetry.
 *   <li>The {@code checkout} fleets also have a second source and destination, and {@code mask@2}.
 *       A commit that widens the mask runs in staging, and production waits for it.
 * </ul>
 */
record PastedEntries(ServerProcess server, PollingHosts hosts, GitSource git) {
    static final String WITHOUT_POLICY = "depots";

    private static final String STAGING = "checkout-staging";
    private static final String PRODUCTION = "checkout-production";
    private static final String ADDED_PATTERN = "order-[0-9]+";
    private static final String ENTRIES =
            """
            log-files --blueprint depot --name shop --param include=/var/log/shop/*.log
            loki --blueprint depot --param endpoint=https://loki.example.com/otlp
            syslog --blueprint checkout
            otlp-http --blueprint checkout --name archive --param endpoint=https://archive.example.com
            step mask --blueprint checkout --param find=emails
            """;

    /**
     * @param myrctl runs the release's command with these arguments, in the clone
     */
    static void paste(Function<String[], CommandRun> myrctl) {
        for (String entry : ENTRIES.lines().toList()) {
            CommandRun run = myrctl.apply(("add " + entry).split(" "));
            assertThat(run.exitCode()).as(run.transcript()).isZero();
        }
    }

    /** False for the recording of 0.6.0. */
    boolean isRecorded() {
        return hosts.names().contains(WITHOUT_POLICY + "-1");
    }

    void start() throws IOException {
        git.replace(
                "checkout",
                "with: {find: [emails]}",
                "with: {find: [secrets, emails], patterns: ['%s']}".formatted(ADDED_PATTERN));
        git.git("tag", "checkout", git.push(server, "Mask order numbers"));
        hosts.awaitConfig(ADDED_PATTERN, STAGING);
        assertState();
    }

    /** Holds when the database is dumped, and again when a later build has opened it. */
    void assertState() {
        assertThat(hosts.agent(WITHOUT_POLICY + "-1").config())
                .contains("/var/log/shop/*.log", "loki.example.com");
        assertThat(server.items("/rollouts?fleet=" + WITHOUT_POLICY)).isEmpty();
        hosts.await(
                () -> "the commit soaks: " + waiting(), () -> waiting().equals(List.of("soaking")));
        assertThat(hosts.agent(PRODUCTION + "-1").config())
                .contains("archive.example.com", "transform/mask")
                .doesNotContain(ADDED_PATTERN);
    }

    void finish() {
        hosts.assertNewHostsGetTheSameConfig(List.of(WITHOUT_POLICY, PRODUCTION));
        assertState();
        Value _ =
                server.api()
                        .answer(
                                "/fleets/" + PRODUCTION + "/actions/promote",
                                "{\"reason\": \"test\"}");
        hosts.awaitConfig(ADDED_PATTERN, PRODUCTION);
    }

    private List<String> waiting() {
        return server
                .api()
                .get("/fleets/" + PRODUCTION + "/promotion")
                .at("waiting")
                .elementsOrEmpty()
                .stream()
                .map(revision -> ApiClient.text(revision, "state"))
                .toList();
    }
}
