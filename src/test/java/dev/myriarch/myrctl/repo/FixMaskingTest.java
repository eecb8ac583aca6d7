package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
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
final class FixMaskingTest {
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
    void repairsTheFragmentsAndKeepsOrderPatternsAndBoundary() throws IOException {
        assertThat(succeed("fix")).doesNotContain("kept ", "warning");

        Value config = render();
        assertThat(config.at("service").at("pipelines").at("logs").at("processors").textsOrEmpty())
                .containsExactly(
                        "transform/parse-regex",
                        "transform/remove-secrets",
                        "redaction/remove-secrets",
                        "transform/parse-json",
                        "transform/mask-field",
                        "transform/mask-field.mail");
        assertThat(
                        config.at("processors")
                                .at("redaction/remove-secrets")
                                .at("blocked_values")
                                .textsOrEmpty())
                .hasSize(4)
                .endsWith("ORD-\\d+");
        assertThat(
                        config.at("processors")
                                .at("transform/mask-field.mail")
                                .at("log_statements")
                                .elementsOrEmpty())
                .as("the second group keeps the structure")
                .hasSize(2);
        assertThat(Files.readString(folder.resolve("boundary.yaml")))
                .contains(
                        "{id: redaction/remove-secrets, blueprint: base, signals: [logs]}",
                        "{id: transform/remove-secrets, blueprint: base, signals: [logs]}");
        assertThat(remarks()).isEmpty();
        succeed("fmt", "--check");
        assertThat(succeed("fix")).endsWith("nothing to change\n");
    }

    @Test
    void leavesTheBoundaryValidAndWarnsIfATeamListsOnlyTheRedaction() throws IOException {
        Path team = folder.resolve("team/blueprint.yaml");
        Files.writeString(
                team,
                Files.readString(team)
                        + """
                          config:
                            service:
                              pipelines:
                                logs/own: {receivers: [otlp], processors: [redaction/remove-secrets], exporters: [nop]}
                        """);

        assertThat(CommandRun.in(folder, "fix").transcript())
                .contains(
                        "updated fragment remove-secrets",
                        "secrets can still get through until you update boundary team",
                        "logs/own");
        assertThat(Files.readString(folder.resolve("boundary.yaml"))).doesNotContain("transform/");
        assertThat(Files.readString(folder.resolve("base.yaml")))
                .as("logs/own still depends on the earlier patterns")
                .contains("default: ['(?i)(password|passwd|secret|token|");
        assertThat(remarks())
                .singleElement()
                .asString()
                .contains("list the entry's transform processor");
    }

    @Test
    void remarksOnACopyOfTheEarlierDefaultThatFixLeaves() throws IOException {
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

        succeed("fix");

        assertThat(remarks()).singleElement().asString().contains("makes lines of JSON invalid");
    }

    private List<String> remarks() {
        return succeed("validate", "--strict")
                .lines()
                .filter(line -> line.contains("weak_masking"))
                .toList();
    }

    private Value render() {
        String text = CommandRun.in(folder, "render", "--sample", "a").out();
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    private String succeed(String... arguments) {
        CommandRun run = CommandRun.in(folder, arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.err() + run.out();
    }
}
