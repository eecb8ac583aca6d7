package dev.myriarch.lib.base.names;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.GoldenFiles;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the files that cannot read the versions of {@link DefaultCollector} equal to them. */
class DefaultCollectorTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    deploy/scripts/install-linux.sh              | DEFAULT_COLLECTOR_VERSION=
                    deploy/scripts/install-windows.ps1           | $DefaultCollectorVersion = '
                    deploy/charts/myriarch-collector/values.yaml | "  tag: "
                    src/test/delivery/kubernetes.sh              | $upstream-opampsupervisor:
                    src/test/delivery/kubernetes.sh              | $upstream-contrib:
                    docs/reference/installer.md                  | "Default version: "
                    """)
    void copyHasTheDefaultVersion(Path file, String prefix) throws IOException {
        checkCopies(file, prefix, DefaultCollector.VERSION);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    docs/concepts/versions.md           | "collector: {version: "
                    docs/operate/air-gapped.md          | "--collector-version "
                    docs/operate/connect-a-collector.md | version=
                    docs/operate/own-server.md          | "--collector-version "
                    docs/reference/manual-setup.md      | "--collector-version "
                    src/test/delivery/collectors.sh     | starter_tag=
                    """)
    void guideHasTheRecommendedVersion(Path file, String prefix) throws IOException {
        checkCopies(file, prefix, DefaultCollector.RECOMMENDED);
    }

    @Test
    void newRepositoryHasASupervisorThatLetsItsCollectorFlush(@TempDir Path folder)
            throws IOException {
        CommandRun.in(folder, "init", "pods", "--kubernetes");

        assertThat(folder.resolve("pods/gitops/samples/agents/kubernetes-node.yaml"))
                .content()
                .contains("collectorVersion: " + DefaultCollector.RECOMMENDED);
        assertThat(folder.resolve("pods/kubernetes/values.yaml"))
                .content()
                .contains(
                        "collector: {tag: %s}".formatted(DefaultCollector.RECOMMENDED),
                        "supervisor: {tag: %s}".formatted(DefaultCollector.RECOMMENDED));
        assertThat(SupervisorFile.render(DefaultCollector.RECOMMENDED, Map.of("SITE_ID", "1")))
                .contains("stop_grace_period");
    }

    private static void checkCopies(Path file, String prefix, String version) throws IOException {
        Matcher copies =
                Pattern.compile("(" + Pattern.quote(prefix) + ")\\d+\\.\\d+\\.\\d+")
                        .matcher(Files.readString(file));

        assertThat(copies.find()).as("a version after \"%s\" in %s", prefix, file).isTrue();
        GoldenFiles.checkFile(file, copies.replaceAll("$1" + version));
    }

    /** The supervisor is built from a source tag, which can be a patch ahead of the release. */
    @Test
    void endToEndTestsRunTheDefaultVersion() throws IOException {
        Supervisor.Versions tested = Supervisor.Versions.CURRENT;

        assertThat(Files.readString(Path.of("scripts/tools/peers")))
                .contains(
                        "build_collector %1$s peers-collector.yaml %1$s\n"
                                .formatted(DefaultCollector.VERSION))
                .contains("build_supervisor " + tested.supervisor() + "\n");
        assertThat(minor(tested.supervisor())).isEqualTo(minor(DefaultCollector.VERSION));
    }

    private static long minor(String version) {
        return SemanticVersion.parseStrict(version).orElseThrow().minor();
    }
}
