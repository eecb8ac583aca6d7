package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The current build continues the promotions and the secret rollout of a release. The test uses
 * only the API and OpAMP, so it holds however that state is stored.
 */
class StoredPromotionPgTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withPromotionAndHostPackages")
    void serverContinuesWhereTheReleaseStopped(Release release) throws Exception {
        ServerRecording recording = ServerRecording.ofPromotion(release);
        try (TestDatabase database = TestDatabase.createEmpty()) {
            recording.restore(database, Duration.ZERO);
            recording.writeServerFiles(directory, database);
            SecretRotation.writeFiles(directory, SecretRotation.NEW_VALUE);
            try (ServerProcess server = ServerProcess.start(Build.CURRENT, directory, database)) {
                server.awaitReady();
                assertContinues(server, recording);
                server.stop();
            }
        }
    }

    private static void assertContinues(ServerProcess server, ServerRecording recording)
            throws IOException {
        PollingHosts hosts = new PollingHosts(server, recording.agents(), recording.values());
        WaitingRevisions revisions = new WaitingRevisions(server, hosts);
        SecretRotation rotation = new SecretRotation(server, hosts);
        revisions.failExports();
        revisions.assertState();
        new RecordedResponses(hosts, recording).awaitSame();
        rotation.assertState();
        List<String> recordedHosts = hosts.names();
        int rollouts = server.items(PollingHosts.ROLLOUTS).size();
        hosts.assertNewHostsGetTheSameConfig(WaitingRevisions.DOWNSTREAM);

        rotation.finish();
        revisions.finish();

        for (String host : recordedHosts) {
            assertThat(hosts.agent(host).config())
                    .as(host)
                    .isEqualTo(Files.readString(recording.finalConfig(host)));
        }
        assertThat(server.items(PollingHosts.ROLLOUTS))
                .as("four promotions, and a revert in two fleets")
                .hasSize(rollouts + 6);
    }
}
