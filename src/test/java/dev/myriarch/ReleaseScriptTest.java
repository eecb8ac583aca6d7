package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code scripts/release VERSION} tags a release, or changes nothing if it could not finish. */
final class ReleaseScriptTest {
    @TempDir private Path directory;
    private ScriptRepository repository;

    @BeforeEach
    void commitAProjectWhoseRecorderFails() throws IOException {
        repository = ScriptRepository.create(directory);
        repository.copy(
                "scripts/release",
                "pom.xml",
                "deploy/charts/myriarch/Chart.yaml",
                "deploy/compose/compose.yaml");
        repository.write(".ci/tiers", "[first]\nrun true\n[second]\nrun true\n");
        repository.write("CHANGELOG.md", "## Unreleased\n\n- A change.\n");
        repository.write(
                "scripts/tools/record-release",
                "#!/bin/sh\necho 'pg_dump is missing' >&2\nexit 1\n");
        repository.commit("first");
    }

    @Test
    void changesNothingWhenAPartHasNotPassedOnThisCommit() {
        repository.run("scripts/tiers run first");

        assertThat(repository.run("! scripts/release 9.0.0 2>&1"))
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .endsWith(
                                                ": second; run them: scripts/tiers run --missing"),
                        line -> assertThat(line).endsWith("nothing is committed or tagged"));
        assertUnchanged();
    }

    @Test
    void changesNothingWhenTheRecordingCannotRun() {
        repository.run("scripts/tiers run --missing");

        assertThat(repository.run("! scripts/release 9.0.0 2>&1"))
                .containsExactly(
                        "pg_dump is missing",
                        "release: this machine cannot record a release; nothing is committed or tagged");
        assertUnchanged();
    }

    @Test
    void changesNothingWhenGitCannotCommit() {
        assertThat(repository.run("! GIT_COMMITTER_NAME= scripts/release 9.0.0 2>&1"))
                .singleElement()
                .asString()
                .contains("set user.name and user.email");
        assertUnchanged();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.9.7", "0.10.0"})
    void changesNothingWhenTheNumberIsNoUpgrade(String version) throws IOException {
        repository.write(
                "CHANGELOG.md", "## Unreleased\n\n- A change.\n\n## 0.10.0 (2027-01-04)\n");
        repository.run("git commit -qa --amend --no-edit");

        assertThat(repository.run("! scripts/release " + version + " 2>&1"))
                .singleElement()
                .asString()
                .contains("is no upgrade from the release 0.10.0");
        assertUnchanged();
    }

    @Test
    void tagsTheVersionAndBeginsTheNext() throws IOException {
        repository.write(
                "scripts/tools/record-release",
                """
                #!/bin/sh
                [ "$1" != --check ] || exit 0
                mkdir -p src/test/resources/released
                echo "$1" | tee .previous-release >src/test/resources/released/record
                """);
        repository.run("git commit -qam second; scripts/tiers run --missing");

        assertThat(repository.run("scripts/release 9.0.0; git status --porcelain"))
                .containsExactly("v9.0.0 is tagged. Publish it: git push origin HEAD v9.0.0");
        assertThat(repository.run("git grep -cF 9.0.1-SNAPSHOT"))
                .containsExactly(
                        "deploy/charts/myriarch/Chart.yaml:2",
                        "deploy/compose/compose.yaml:1",
                        "pom.xml:1");
        assertThat(repository.run("git show v9.0.0:pom.xml"))
                .containsOnlyOnce("  <version>9.0.0</version>");
        assertThat(directory.resolve("CHANGELOG.md"))
                .content(StandardCharsets.UTF_8)
                .matches("## Unreleased\n\n## 9.0.0 \\([0-9-]{10}\\)\n\n- A change.\n");
    }

    private void assertUnchanged() {
        assertThat(repository.run("git status --porcelain; git tag; git log --format=%s"))
                .containsExactly("first");
    }
}
