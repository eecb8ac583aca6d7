package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/release VERSION} tags a release, or changes nothing if it could not finish. */
final class ReleaseScriptTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Map<String, String> WITHOUT_USER_CONFIGURATION =
            Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1");

    @TempDir Path repository;

    @BeforeEach
    void commitAProjectWhoseRecorderFails() throws IOException {
        for (String name :
                List.of(
                        "scripts/release",
                        "scripts/lib.sh",
                        "scripts/tools/toolchain.sh",
                        "pom.xml",
                        "deploy/charts/myriarch/Chart.yaml",
                        "deploy/compose/compose.yaml")) {
            write(name, Files.readString(Path.of(name)));
        }
        write("CHANGELOG.md", "## Unreleased\n\n- A change.\n");
        write("scripts/tools/record-release", "#!/bin/sh\necho 'pg_dump is missing' >&2\nexit 1\n");
        assertThat(
                        shell(
                                """
                                chmod +x scripts/release scripts/tools/record-release
                                git init -q
                                git config core.excludesFile /dev/null
                                git config user.name test
                                git config user.email test@example.com
                                git add .
                                git commit -qm first
                                git rev-list --all --count
                                """))
                .containsExactly("1");
    }

    @Test
    void changesNothingWhenTheRecordingCannotRun() {
        assertThat(shell("! scripts/release 9.0.0 2>&1"))
                .containsExactly(
                        "pg_dump is missing",
                        "release: this machine cannot record a release; nothing is committed or tagged");
        assertUnchanged();
    }

    @Test
    void changesNothingWhenGitCannotCommit() {
        assertThat(shell("! GIT_COMMITTER_NAME= scripts/release 9.0.0 2>&1"))
                .singleElement()
                .asString()
                .contains("set user.name and user.email");
        assertUnchanged();
    }

    @Test
    void tagsTheVersionAndBeginsTheNext() throws IOException {
        write(
                "scripts/tools/record-release",
                """
                #!/bin/sh
                [ "$1" != --check ] || exit 0
                mkdir -p src/test/resources/released
                echo "$1" | tee .previous-release >src/test/resources/released/record
                """);

        assertThat(shell("git commit -qam second; scripts/release 9.0.0; git status --porcelain"))
                .containsExactly("v9.0.0 is tagged. Publish it: git push origin HEAD v9.0.0");
        assertThat(shell("git grep -cF 9.0.1-SNAPSHOT"))
                .containsExactly(
                        "deploy/charts/myriarch/Chart.yaml:2",
                        "deploy/compose/compose.yaml:1",
                        "pom.xml:1");
        assertThat(shell("git show v9.0.0:pom.xml")).containsOnlyOnce("  <version>9.0.0</version>");
        assertThat(repository.resolve("CHANGELOG.md"))
                .content(StandardCharsets.UTF_8)
                .matches("## Unreleased\n\n## 9.0.0 \\([0-9-]{10}\\)\n\n- A change.\n");
    }

    private void assertUnchanged() {
        assertThat(shell("git status --porcelain; git tag; git log --format=%s"))
                .containsExactly("first");
    }

    private void write(String name, String content) throws IOException {
        Path file = repository.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
    }

    private List<String> shell(String script) {
        List<String> command = List.of("bash", "-ec", script);
        try (ProcessUnderTest shell =
                ProcessUnderTest.start(command, repository, WITHOUT_USER_CONFIGURATION)) {
            assertThat(shell.awaitEnd(TIMEOUT)).as("%s", shell.errors()).isZero();
            return shell.output();
        }
    }
}
