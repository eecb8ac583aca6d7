package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Release 03ced3f2 added the steps: remove-secrets with one more pattern, and parse-regex before
 * it, to the blueprint base; then, behind the boundary, parse-json and two of mask-field to team.
 */
final class OlderMaskingTest {
    private static final Path RELEASED =
            Path.of("src/test/resources/dev/myriarch/myrctl/fix/masked-by-03ced3f2");

    @TempDir private Path folder;

    @BeforeEach
    void copyRepository() throws IOException {
        for (String file :
                List.of(
                        "base.yaml",
                        "boundary.yaml",
                        "samples/agents/a.yaml",
                        "team/blueprint.yaml",
                        "team/fleet.yaml")) {
            CommandRun.write(
                    folder, file, Files.readString(RELEASED.resolve(file)).replace("\r\n", "\n"));
        }
    }

    @Test
    void validateRemarksOnTheLeakingProcessorsAndStillPasses() {
        assertThat(remarks())
                .satisfiesExactlyInAnyOrder(
                        line ->
                                assertThat(line)
                                        .contains(
                                                "base.yaml:",
                                                "\"redaction/remove-secrets\" alone",
                                                "myrctl fix"),
                        line ->
                                assertThat(line)
                                        .contains(
                                                "blueprint.yaml:",
                                                "\"transform/mask-field.mail\" turns"));
    }

    @Test
    void aMaskForEmailsDoesNotCountAsTheRepairOfSecrets() {
        succeed("add", "mask", "--blueprint", "base", "--param", "find=emails");

        assertThat(remarks()).anyMatch(line -> line.contains("\"redaction/remove-secrets\" alone"));
    }

    @Test
    void remarksOnABackspaceInAPatternAndStillPasses() throws IOException {
        Path base = folder.resolve("base.yaml");
        assertThat(succeed("validate", "--strict")).doesNotContain("backspace");
        Files.writeString(
                base, Files.readString(base).replace("'ORD-\\d+'", "\"\\b[0-9]{16}\\b\""));

        assertThat(succeed("validate", "--strict"))
                .contains("backspace_in_pattern", "single quotes");
    }

    @Test
    void remarksOnARenamedEntryWithBothListsReplaced() throws IOException {
        Files.delete(folder.resolve("boundary.yaml"));
        Path base = folder.resolve("base.yaml");
        Files.writeString(
                base,
                Files.readString(base)
                        .replaceAll("(?<!entry )remove-secrets", "scrub")
                        .replace("removeSecrets", "scrub")
                        .replaceAll("default: \\[.*", "default: [pin]"));

        assertThat(remarks()).anyMatch(line -> line.contains("\"redaction/scrub\" alone"));
    }

    @Test
    void remarksOnACopyOfTheEarlierDefault() throws IOException {
        Files.delete(folder.resolve("boundary.yaml"));
        Path fleet = folder.resolve("team/fleet.yaml");
        Files.writeString(
                fleet,
                Files.readString(fleet)
                        + """
                          parameters:
                            removeSecretsTextPatterns:
                              - '(?i)(password|passwd|secret|token|api[_-]?key)["'']?\\s*[=:]\\s*("[^"]*"|[^\\s&,;]+)'
                        """);

        succeed("add", "mask", "--blueprint", "base");

        assertThat(remarks()).anyMatch(line -> line.contains("makes lines of JSON invalid"));
    }

    @Test
    void fixNamesTheReleaseThatRepairsThem() {
        assertThat(succeed("fix").lines())
                .filteredOn(line -> line.startsWith("kept "))
                .allMatch(line -> line.contains("run the \"myrctl fix\" of 0.7.0 first"))
                .anyMatch(
                        line -> line.startsWith("kept fragment remove-secrets in blueprint base"));
    }

    private List<String> remarks() {
        return succeed("validate", "--strict")
                .lines()
                .filter(line -> line.contains("weak_masking"))
                .toList();
    }

    private String succeed(String... arguments) {
        CommandRun run = CommandRun.in(folder, arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.err() + run.out();
    }
}
