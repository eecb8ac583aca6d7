package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.myriarch.testing.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program written against any release works with the current build. */
class ReleasedInterfacesPgTest {
    private static Snapshot current;

    @BeforeAll
    static void extractCurrentBuild(@TempDir Path directory) throws Exception {
        try (TestDatabase database = TestDatabase.create()) {
            current = SnapshotExtractor.extract(directory, Build.dsn(database));
        }
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#all")
    void keepsEveryInterfaceOfTheRelease(Release release) {
        List<String> problems =
                AcceptedBreaks.ofInterfaces(release)
                        .problems(SnapshotComparison.breaks(release.snapshot(), current));
        if (!problems.isEmpty()) {
            fail(
                    "Programs written against %s break. Keep the old name as a deprecated alias"
                            + " (docs/develop/releasing.md).%n%s",
                    release, String.join(System.lineSeparator(), problems));
        }
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#all")
    void upgradeNotesNameEveryAcceptedBreak(Release release) {
        String notes = Release.read(Path.of("docs/reference/upgrade-notes.md"));
        assertThat(AcceptedBreaks.ofInterfaces(release).missingFrom(notes)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#all")
    void snapshotHasEveryKindOfInterface(Release release) {
        assertThat(release.snapshot().text()).isEqualTo(Release.read(release.snapshotFile()));
        for (String kind : List.of("api", "command", "gitops", "issue code", "metric", "setting")) {
            assertThat(release.snapshot().entries().keySet())
                    .filteredOn(name -> name.startsWith(kind + " "))
                    .as(kind)
                    .hasSizeGreaterThan(20);
        }
        for (String kind : List.of("api", "command", "gitops", "setting")) {
            assertThat(release.snapshot().entries())
                    .as("defaults of %s", kind)
                    .anySatisfy((name, attributes) -> {
                        assertThat(name).startsWith(kind + " ");
                        assertThat(attributes).containsKey(Snapshot.DEFAULT);
                    });
        }
    }
}
