package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes and checks the SBOM of a small directory. scripts/checks/archives uses real artifacts. */
final class SbomScriptsTest {
    private static final String ARTIFACT =
            """
            mkdir -p artifact/runtime ui/assets
            echo 'JAVA_VERSION="25.0.1"' >artifact/runtime/release
            cp "$SOURCE"/target/lib/{gson,re2j}-*.jar artifact
            printf '## %s - 1.2.3 (MIT)\\n' react @scope/name >ui/third-party-licenses.txt
            touch ui/assets/index.js
            printf 'Implementation-Version: 1.0.0\\nSpecification-Version: abc123\\n' >manifest
            "$JAVA_HOME/bin/jar" -cfm artifact/myriarch.jar manifest ui
            """;
    private static final String WRITE =
            "\"$SOURCE/scripts/package/sbom\" myrctl artifact sbom.cdx.json";
    private static final String CHECK = "\"$SOURCE/scripts/checks/sbom\" .";

    @TempDir private Path directory;

    @BeforeEach
    void createArtifact() {
        run(0, ARTIFACT);
    }

    @Test
    void listsTheContentsAndTheCheckFindsEachDifference() {
        Skip.unlessInstalled("jq", getClass());
        Skip.unlessInstalled("unzip", getClass());

        assertThat(run(0, WRITE + "; cd artifact; cat sbom.cdx.json; " + CHECK))
                .contains(
                        "pkg:npm/react@1.2.3",
                        "pkg:npm/%40scope/name@1.2.3",
                        "pkg:maven/com.google.re2j/re2j@",
                        "pkg:generic/openjdk@25.0.1",
                        "abc123")
                .doesNotContain("picocli");
        assertThat(checkAfter("rm re2j-*")).contains("listed, but not found: re2j-");
        assertThat(checkAfter("cp re2j-* other-1.jar")).contains("found, but not listed: other-1");
        assertThat(checkAfter("echo >>myriarch.jar")).contains("not listed: myriarch.jar");
        assertThat(checkAfter("sed -i.old s/25/26/ runtime/release"))
                .contains("not listed: openjdk-26");
        assertThat(
                        checkAfter(
                                "jq 'del(.components[] | select(.name == \"react\"))' ../artifact/*.json >sbom.cdx.json"))
                .contains("not listed: react-1.2.3");
        assertThat(checkAfter("rm sbom.cdx.json")).contains("exactly one");
    }

    @Test
    void jarThatWasNotPublishedGivesNoSbom() {
        assertThat(run(1, "cp artifact/{myriarch,other-1}.jar; " + WRITE))
                .contains("other-1.jar has an unknown checksum");
        assertThat(directory.resolve("artifact/sbom.cdx.json")).doesNotExist();
    }

    private String checkAfter(String change) {
        return run(1, "rm -rf copy; cp -R artifact copy; cd copy; " + change + "; " + CHECK);
    }

    private String run(int exitCode, String script) {
        Map<String, String> environment =
                Map.of(
                        "SOURCE",
                        Path.of("").toAbsolutePath().toString(),
                        "JAVA_HOME",
                        System.getProperty("java.home"));
        List<String> command = List.of("bash", "-ec", "exec 2>&1\n" + script);
        try (ProcessUnderTest process = ProcessUnderTest.start(command, directory, environment)) {
            int actual = process.awaitEnd(Duration.ofMinutes(2));
            String output = String.join("\n", process.output());
            assertThat(actual).as(output).isEqualTo(exitCode);
            return output;
        }
    }
}
