package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On the stored data of the latest release, the current build gives that release's results. */
class ReleasedResultsPgTest {
    @Test
    void requestsSearchesAndCommandsGiveTheRecordedResults(@TempDir Path work) throws Exception {
        Release release = Release.latest();
        List<ReplayResult> recorded = ReplayResult.parse(Release.read(release.resultsFile()));
        assertThat(recorded).isNotEmpty();

        Replay replay = new Replay(ServerRecording.of(release), Build.CURRENT, work);
        List<String> problems = AcceptedBreaks.ofResults().problems(replay.differences(recorded));

        if (!problems.isEmpty()) {
            fail(
                    "Results differ from those of %s (docs/develop/releasing.md).%n%s",
                    release, String.join(System.lineSeparator(), problems));
        }
    }
}
