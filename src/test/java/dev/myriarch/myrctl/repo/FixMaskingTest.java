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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        assertThat(succeed("fix"))
                .contains("twice as much CPU", "updated fragment parse-regex")
                .doesNotContainPattern("(?m)^kept ")
                .doesNotContain("warning", "TextPatterns keeps its value");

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
                .hasSize(5)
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repairsAPipelineThatListsOnlyTheRedaction(boolean hasBoundary) throws IOException {
        if (!hasBoundary) {
            Files.delete(folder.resolve("boundary.yaml"));
        }
        addPipeline("logs/own", "[redaction/remove-secrets]");

        assertThat(succeed("fix")).doesNotContain("kept fragment remove-secrets", "warning");

        assertThat(
                        render().at("service")
                                .at("pipelines")
                                .at("logs/own")
                                .at("processors")
                                .textsOrEmpty())
                .containsExactly("transform/remove-secrets", "redaction/remove-secrets");
        assertThat(remarks()).isEmpty();
        assertThat(succeed("fix")).endsWith("nothing to change\n");
    }

    @Test
    void repairsAFragmentThatAppliesToNoSampleAgent() throws IOException {
        Files.delete(folder.resolve("boundary.yaml"));
        addPipeline("logs/own", "[]");
        replace(
                "team/blueprint.yaml",
                "  fragments:\n",
                """
                  fragments:
                    - name: rare
                      when: "[[ not .params.parseJsonEnabled ]]"
                      lists:
                        - {path: "service::pipelines::logs/own::processors", add: redaction/remove-secrets}
                """);

        succeed("fix");

        assertThat(folder.resolve("team/blueprint.yaml"))
                .content()
                .contains("add: [transform/remove-secrets, redaction/remove-secrets]}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    metrics  | [redaction/remove-secrets]                       | team/blueprint.yaml:
                    logs/own | "[[ list `redaction/remove-secrets` ]]"          | team/blueprint.yaml:
                    logs/own | ["[[ printf `redaction/%s` `remove-secrets` ]]"] | the pipeline logs/own
                    """)
    void keepsTheFragmentIfAPipelineWouldMaskLess(String pipeline, String processors, String place)
            throws IOException {
        Files.delete(folder.resolve("boundary.yaml"));
        addPipeline(pipeline, processors);
        Value before = render().at("processors").at("redaction/remove-secrets");

        assertThat(CommandRun.in(folder, "fix").transcript())
                .contains("kept fragment remove-secrets", place, "run fix again")
                .doesNotContain("updated fragment remove-secrets");

        assertThat(render().at("processors").at("redaction/remove-secrets")).isEqualTo(before);
    }

    @Test
    void aSecondFixFinishesTheBoundaryAndThePatterns() throws IOException {
        String required = "{id: redaction/remove-secrets, blueprint: base, signals: [logs]}";
        replace("boundary.yaml", "\n    - " + required, " [" + required + "]");
        assertThat(CommandRun.in(folder, "fix").transcript())
                .contains("until you update boundary team");
        replace("boundary.yaml", " [" + required + "]", "\n    - " + required);

        succeed("fix");

        assertThat(folder.resolve("boundary.yaml"))
                .content()
                .contains("id: transform/remove-secrets");
        assertThat(remarks()).isEmpty();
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
        succeed("fix");
        assertThat(remarks()).noneMatch(line -> line.contains("redaction/scrub"));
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

    private void addPipeline(String name, String processors) throws IOException {
        replace(
                "team/blueprint.yaml",
                "  fragments:\n",
                """
                  config:
                    service:
                      pipelines:
                        %s: {receivers: [otlp], processors: %s, exporters: [nop]}
                  fragments:
                """
                        .formatted(name, processors));
    }

    private void replace(String file, String old, String text) throws IOException {
        Path path = folder.resolve(file);
        assertThat(path).content().contains(old);
        Files.writeString(path, Files.readString(path).replace(old, text));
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
