package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The current build continues the histories, failures, hotfixes, declarations and revocations of a
 * release. The tests use only the API, OpAMP and commands, so they hold however that state is
 * stored.
 */
class StoredHistoryPgTest {
    private final TestDatabase database = TestDatabase.createEmpty();

    @TempDir private Path directory;

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withFleetHistory")
    void serverContinuesWhereTheReleaseStopped(Release release) throws Exception {
        ServerRecording recording = restore(release);
        try (ServerProcess server = ServerProcess.start(Build.CURRENT, directory, database)) {
            server.awaitReady();
            assertContinues(server, recording);
            server.stop();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withFleetHistory")
    void restoreAppliesTheRevocationsThatTheReleaseLogged(Release release) throws Exception {
        ServerRecording recording = restore(release);
        myriarchd("migrate");

        // The recording has only the lines of the revocations.
        myriarchd(
                "review-restore", "--log", recording.revocations().toString(), "--complete", "no");

        try (ServerProcess server = ServerProcess.start(Build.CURRENT, directory, database)) {
            server.awaitReady();
            PollingHosts hosts = new PollingHosts(server, recording.agents(), recording.values());
            new RevokedHosts(server, hosts).assertLoggedRevocations();
            server.stop();
        }
    }

    private static void assertContinues(ServerProcess server, ServerRecording recording)
            throws IOException {
        PollingHosts hosts = new PollingHosts(server, recording.agents(), recording.values());
        FailureAndHotfix promotions = new FailureAndHotfix(server, hosts);
        DeclaredSampling declared = new DeclaredSampling(server, hosts);
        RevokedHosts revoked = new RevokedHosts(server, hosts);
        promotions.rejectTheChange();
        new RecordedResponses(hosts, recording).awaitSame();
        declared.assertState();
        revoked.assertState();
        revoked.assertRetiredAgentCannotRegister();
        List<String> recordedHosts = hosts.names();
        int rollouts = server.items(PollingHosts.ROLLOUTS).size();
        hosts.assertNewHostsGetTheSameConfig(List.of("production", "offices"));

        declared.finish();
        // Those rollouts took several times the soak of the held fleet.
        promotions.assertState();
        promotions.finish();

        for (String host : recordedHosts) {
            assertThat(hosts.agent(host).config())
                    .as(host)
                    .isEqualTo(Files.readString(recording.finalConfig(host)));
        }
        assertThat(server.items(PollingHosts.ROLLOUTS))
                .as("the declared change, the fix in two fleets, and the revert of the hotfix")
                .hasSize(rollouts + 4);
    }

    private ServerRecording restore(Release release) throws Exception {
        ServerRecording recording = ServerRecording.ofHistory(release);
        recording.restore(database, Duration.ZERO);
        recording.writeServerFiles(directory, database);
        return recording;
    }

    private void myriarchd(String... arguments) throws IOException {
        Path settings = ServerFiles.write(directory, directory + "/", Build.dsn(database));
        CommandRun run =
                CommandRun.of(
                        Stream.concat(Stream.of(arguments), Stream.of("-c", settings.toString()))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s", run).isZero();
    }
}
