package dev.myriarch.distribution.release;

import static dev.myriarch.distribution.release.ChangelogTest.section;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.release.Release.Change;
import dev.myriarch.distribution.release.Release.ChangeKind;
import dev.myriarch.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The collector's own changelogs. {@link ChangelogTest} has their forms in a small one. */
class ChangelogSamplesTest {
    /** The expected values come from {@code grep} over the files. */
    @Test
    void realChangelogsAreReadWhole() throws IOException {
        Path folder = Samples.folder("releases", getClass());
        Changelog core = read(folder, "collector-CHANGELOG.md");
        Changelog contrib = read(folder, "contrib-CHANGELOG.md");

        assertThat(section(core, "0.159.0").changes()).isEmpty();
        assertThat(section(core, "0.144.0").changes())
                .extracting(Change::component)
                .contains("exporter/otlp_grpc", "exporter/otlp_http");
        assertThat(section(contrib, "0.163.0").changes())
                .extracting(Change::component)
                .containsExactly("cmd/opampsupervisor", "connector/failover", "exporter/signalfx");
        assertThat(section(contrib, "0.158.0").changes())
                .filteredOn(change -> change.kind() == ChangeKind.BREAKING)
                .extracting(Change::component)
                .containsExactly(
                        "cmd/opampsupervisor",
                        "receiver/icmpcheckreceiver",
                        "receiver/oracledb",
                        "receiver/postgresql");
        for (int minor = 120; minor < 160; minor++) {
            assertThat(section(core, "0." + minor + ".0").isWhole()).isTrue();
        }
    }

    private static Changelog read(Path folder, String file) throws IOException {
        return Changelog.read(Files.readString(folder.resolve(file)), "owner/name");
    }
}
