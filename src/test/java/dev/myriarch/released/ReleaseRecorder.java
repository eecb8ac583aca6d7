package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Records the snapshot and the stored data of a release; {@code scripts/record-release} runs it.
 */
final class ReleaseRecorder {
    private ReleaseRecorder() {}

    /** Arguments: the commit, its jar, and an empty working directory. */
    public static void main(String[] arguments) throws Exception {
        Release release = new Release(arguments[0]);
        Build build = new Build(Path.of(arguments[1]).toAbsolutePath().toString());
        Path work = Path.of(arguments[2]).toAbsolutePath();
        Files.createDirectories(release.directory());
        recordSnapshot(release, build, Files.createDirectory(work.resolve("snapshot")));
    }

    private static void recordSnapshot(Release release, Build build, Path work) throws IOException {
        String extractor = Path.of("target/test-classes").toAbsolutePath().toString();
        try (TestDatabase database = TestDatabase.createEmpty();
                ProcessUnderTest process =
                        new Build(build.classPath() + File.pathSeparator + extractor)
                                .start(
                                        work,
                                        SnapshotExtractor.class.getName(),
                                        work.toString(),
                                        Build.dsn(database),
                                        release.snapshotFile().toAbsolutePath().toString())) {
            assertThat(process.awaitEnd(Build.TIMEOUT)).as("%s", process.errors()).isZero();
        }
    }
}
