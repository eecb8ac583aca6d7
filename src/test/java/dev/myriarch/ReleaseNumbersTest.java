package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.testing.Bash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The table of the releases that did not report their own number, in the upgrade notes. */
final class ReleaseNumbersTest {
    private static final Bash BASH = new Bash(Path.of(""));
    private static final Path PAGE = Path.of("docs/reference/upgrade-notes.md");
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| ([\\d.]+) \\| ([\\d-]{10}) \\| (\\w{8}) \\| (\\d+) \\|");

    private record Row(String number, String date, String commit, int schema) {}

    @Test
    void tableAgreesWithTheRecordingsAndTheChangelog() throws IOException {
        assertThat(rows()).hasSize(7);
        for (Row row : rows()) {
            Path migrations =
                    Path.of("src/test/resources/released", row.commit(), "migrations.sha256");

            assertThat(Files.readAllLines(migrations).getLast())
                    .contains("  %05d_".formatted(row.schema()));
            assertThat(Files.readAllLines(Path.of("CHANGELOG.md")))
                    .contains("## %s (%s)".formatted(row.number(), row.date()));
        }
    }

    @Test
    void packagesOfThisBuildHaveAHigherVersionThanEveryRelease() throws IOException {
        SemanticVersion built =
                version(
                        BASH.run(". scripts/lib.sh; MYRIARCH_VERSION= build_version dated")
                                .getFirst());

        assertThat(rows())
                .isNotEmpty()
                .allSatisfy(row -> assertThat(built).isGreaterThan(version(row.number())));
    }

    /**
     * A path of a recording, such as {@code released/03ced3f2}, or of {@code git show} may have the
     * commit.
     */
    @Test
    void onlyTheTableNamesAReleaseByItsCommit() throws IOException {
        String commits = String.join("|", rows().stream().map(Row::commit).toList());

        assertThat(
                        BASH.run(
                                "grep -rE --include='*.md' '(^|[^/])(%s)([^:]|$)' *.md docs"
                                        .formatted(commits)))
                .hasSameSizeAs(rows())
                .allSatisfy(line -> assertThat(line).startsWith(PAGE + ":| "));
    }

    private static SemanticVersion version(String text) {
        return SemanticVersion.parseStrict(text).orElseThrow();
    }

    private static List<Row> rows() throws IOException {
        return ROW.matcher(Files.readString(PAGE))
                .results()
                .map(row ->
                        new Row(
                                row.group(1),
                                row.group(2),
                                row.group(3),
                                Integer.parseInt(row.group(4))))
                .toList();
    }
}
