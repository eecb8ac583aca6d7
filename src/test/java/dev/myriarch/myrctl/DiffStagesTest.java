package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.GitRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stages of a change to the shared blueprint of examples/teams. */
final class DiffStagesTest {
    @TempDir private Path folder;

    @BeforeEach
    void changeBlueprint() throws IOException {
        Path example = Path.of("examples/teams");
        try (Stream<Path> files = Files.walk(example)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = folder.resolve(example.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        GitRepository.in(folder, DiffStagesTest.class).commit("Add the fleets of two teams");
        Path blueprints = folder.resolve("platform/blueprints.yaml");
        Files.writeString(
                blueprints, Files.readString(blueprints).replace("timeout: 30s", "timeout: 10s"));
    }

    @Test
    void jsonHasTheStagesInTheFormOfAPlan() {
        CommandRun run = CommandRun.in(folder, "diff", "--base", "HEAD", "-o", "json");

        assertThat(Json.read(run.out()).at("stages"))
                .isEqualTo(
                        Json.read(
                                """
                                [{"stage": 1, "fleet": "payments-staging", "after": []},
                                 {"stage": 1, "fleet": "web-staging", "after": []},
                                 {"stage": 2, "fleet": "payments-production", "after": ["payments-staging"], "soak": "24h0m0s"},
                                 {"stage": 2, "fleet": "web-production", "after": ["web-staging"], "soak": "2h0m0s"}]
                                """));
    }

    @Test
    void markdownListsTheStages() {
        assertThat(CommandRun.in(folder, "diff", "--base", "HEAD", "-o", "markdown").out())
                .containsSubsequence(
                        "\n- stage 1: payments-staging, web-staging\n",
                        "- stage 2: web-production, after a soak of 2h in web-staging\n");
    }
}
