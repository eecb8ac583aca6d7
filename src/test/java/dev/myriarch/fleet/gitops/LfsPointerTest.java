package dev.myriarch.fleet.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LfsPointerTest {
    @Test
    void aFileInGitLfsIsNamedAsSuch() {
        RepositoryFile pointer =
                new RepositoryFile(
                        "a.yaml",
                        "version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 3\n"
                                .getBytes(StandardCharsets.UTF_8));

        assertThat(RepositoryParser.parse(List.of(pointer), TimeBudget.UNLIMITED).issues())
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.code()).isEqualTo("not_regular_file");
                    assertThat(issue.file()).isEqualTo("a.yaml");
                    assertThat(issue.message()).contains("stored in Git LFS");
                });
    }
}
