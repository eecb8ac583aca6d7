package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On the stored data of a release, the current build gives the results that the release gave. */
class ReleasedResultsPgTest {
    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#all")
    void requestsSearchesAndCommandsGiveTheRecordedResults(Release release, @TempDir Path work)
            throws Exception {
        List<ReplayResult> recorded = ReplayResult.parse(Release.read(release.resultsFile()));
        assertThat(recorded.stream().map(ReplayResult::input))
                .as("the recorded inputs; run scripts/tools/record-release %s", release)
                .containsExactlyElementsOf(ReplayInputs.of(release));

        Replay replay = new Replay(ServerRecording.of(release), Build.CURRENT, work);
        List<String> problems =
                AcceptedBreaks.ofResults(release).problems(replay.differences(recorded));

        if (!problems.isEmpty()) {
            fail(
                    "Results differ from those of %s (docs/develop/releasing.md).%n%s",
                    release, String.join(System.lineSeparator(), problems));
        }
    }
}
