package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dependabot updates this project's workflows, but not the one that init writes. */
class WorkflowPinsTest {
    /** Actions in subdirectories, such as cache/restore, share their repository's pin. */
    private static final Pattern USES = Pattern.compile("uses: ([\\w-]+/[\\w-]+)[\\w/-]*(@.*)");

    private static List<String> pins(Path workflow) throws IOException {
        return USES.matcher(Files.readString(workflow))
                .results()
                .map(use -> use.group(1) + use.group(2))
                .toList();
    }

    @Test
    void generatedWorkflowHasThePinsOfThisProject(@TempDir Path folder) throws IOException {
        List<String> own = new ArrayList<>();
        try (Stream<Path> workflows = Files.list(Path.of(".github/workflows"))) {
            for (Path workflow : workflows.toList()) {
                own.addAll(pins(workflow));
            }
        }

        CommandRun.in(folder, "init", "--ci", "github");

        assertThat(pins(folder.resolve(".github/workflows/myrctl.yaml")))
                .isNotEmpty()
                .isSubsetOf(own);
    }
}
