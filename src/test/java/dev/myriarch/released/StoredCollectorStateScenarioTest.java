package dev.myriarch.released;

import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A real collector with the current build's rendering resumes from the queues and read positions
 * that it stored with a release's rendering. JUnit fails the test if no release has a recording.
 */
final class StoredCollectorStateScenarioTest {
    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.myriarch.released.CollectorState#all")
    void queuedAndNewLinesArriveOnceAndNoDeliveredLineArrivesAgain(
            CollectorState state, @TempDir Path host) throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent(),
                StoredCollectorStateScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real collector; scripts/tools/peers builds it");

        state.assertResumes(CollectorState.render(Build.CURRENT, state.repository()), host);
    }
}
