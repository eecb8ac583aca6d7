package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The current build continues the pins, rollbacks, aborts and pauses of a release. The tests use
 * only Git, the API, OpAMP and commands, so they hold however that state is stored.
 */
class StoredGitPgTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withStepsAndCommitActions")
    void commandsGiveTheRecordedResults(Release release) throws Exception {
        ServerRecording recording = ServerRecording.ofGit(release);
        GitReplay replay = new GitReplay(recording, Build.CURRENT, directory);
        replay.open(session -> {
            // The commands also run on older data, but their output is an interface.
            assertThat(AcceptedBreaks.ofResponses(recording).problems(replay.differences(session)))
                    .filteredOn(problem -> release.isLatest() || !problem.startsWith("myrctl "))
                    .isEmpty();
            session.actions().awaitEffectsOfCommands();
        });
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withStepsAndCommitActions")
    void serverContinuesWhereTheReleaseStopped(Release release) throws Exception {
        ServerRecording recording = ServerRecording.ofGit(release);
        new GitReplay(recording, Build.CURRENT, directory)
                .open(session -> {
                    OperatorActions actions = session.actions();
                    List<String> recordedHosts = actions.hosts().names();
                    int rollouts = actions.server().items(PollingHosts.ROLLOUTS).size();
                    actions.assertState();

                    actions.finish();

                    for (String host : recordedHosts) {
                        assertThat(actions.hosts().agent(host).config())
                                .as(host)
                                .isEqualTo(Files.readString(recording.finalConfig(host)));
                    }
                    assertThat(actions.server().items(PollingHosts.ROLLOUTS))
                            .as(
                                    "the later commit in two fleets, the correction in three, and a promotion")
                            .hasSize(rollouts + (actions.pastedEntries().isRecorded() ? 6 : 5));
                });
    }
}
