package dev.myriarch.released;

import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An upgrade neither hides a restore nor ends its hold. {@link StoredDatabasePgTest} shows that the
 * dump alone causes no hold.
 */
class StoredRestoreStatePgTest {
    private final TestDatabase database = TestDatabase.createEmpty();

    @TempDir private Path directory;

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withStepsAndCommitActions")
    void positionFileOfTheReleaseRevealsARestore(Release release) throws Exception {
        ServerRecording.of(release).restore(database, Duration.ZERO);
        ServerRecording.write(
                directory.resolve(RestoreStateRecorder.POSITION),
                Files.readString(RestoreStateRecorder.positionFile(release)));

        awaitHold(release);
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withStepsAndCommitActions")
    void holdOfTheReleaseContinues(Release release) throws Exception {
        ServerRecording.of(release).restore(database, Duration.ZERO);
        DatabaseDump.restore(Files.readString(RestoreStateRecorder.holdFile(release)), database);
        DatabaseDump.hideRestore(database);

        awaitHold(release);
    }

    private void awaitHold(Release release) throws IOException {
        try (ServerProcess server =
                RestoreStateRecorder.start(release, Build.CURRENT, directory, database)) {
            server.awaitReady();
            server.await("the restore hold", () -> RestoreStateRecorder.isHeld(server));
        }
    }
}
