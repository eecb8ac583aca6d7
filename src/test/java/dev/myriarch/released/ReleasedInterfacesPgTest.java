package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.myriarch.testing.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that follows the user docs of the latest release works with the current build. */
class ReleasedInterfacesPgTest {
    private final Release release = Release.latest();

    @Test
    void keepsEveryInterfaceThatHasNoUpgradeStep(@TempDir Path directory) throws Exception {
        try (TestDatabase database = TestDatabase.create()) {
            Snapshot current = SnapshotExtractor.extract(directory, Build.dsn(database));
            List<String> problems =
                    AcceptedBreaks.ofInterfaces()
                            .problems(SnapshotComparison.breaks(release.snapshot(), current));
            if (!problems.isEmpty()) {
                fail(
                        "Programs written against %s break (docs/develop/releasing.md).%n%s",
                        release, String.join(System.lineSeparator(), problems));
            }
        }
    }

    @Test
    void snapshotHasEveryKindOfInterface() {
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
