package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.FakeAgentAuthenticator;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code myriarchd healthcheck} against the real {@link Admission}. */
class BusyHealthcheckServerTest {
    private static final String TOKEN = "myre_" + "a".repeat(32);

    private final SettableClock clock = new SettableClock(Instant.parse("2026-03-01T10:00:00Z"));

    @Test
    void aReplicaWhoseRateIsUsedUpIsHealthy(@TempDir Path folder) throws IOException {
        String token = Files.writeString(folder.resolve("token"), TOKEN).toString();
        try (TestDatabase test = TestDatabase.create();
                TestReplica replica =
                        new TestReplica(
                                test.database(),
                                FakeAgentAuthenticator.everybody("token:1"),
                                new DirectBus(),
                                clock,
                                TestSettings.forCrowd("r1", 1))) {
            assertThat(replica.admits(TOKEN)).isTrue();
            assertThat(replica.admits(TOKEN)).isTrue();

            assertThat(check(replica, "--token-file=" + token))
                    .isEqualTo(
                            "opamp ok, busy: the upgrade at /v1/opamp was refused with 429 (token"
                                    + " not confirmed)");
            assertThat(check(replica, "--opamp-path=/v1/opamp")).endsWith("429 (no token given)");

            clock.advance(Duration.ofSeconds(1));
            assertThat(check(replica, "--token-file=" + token)).contains("accepts the token");
        }
    }

    private static String check(TestReplica replica, String option) {
        String url = "http://" + replica.uri("http").getAuthority();
        CommandRun run = CommandRun.of("healthcheck", "--url", url, "--timeout", "2m", option);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out().getLast();
    }
}
