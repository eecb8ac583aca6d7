package dev.myriarch.delivery.rollout.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.testing.StepBlueprints;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StepDiffTest {
    private static final SecretRedactor REDACTOR =
            SecretRedactor.withoutHashes(SettingSecrets.bundled());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    "" | {use: mask@2, with: {find: [secrets, emails]}} | added mask@2 find: - > [secrets, emails]
                    {use: mask@2, with: {find: [secrets]}} | "" | removed mask@2 find: [secrets] > -
                    {use: mask@2, with: {find: [secrets, cards], fields: [a]}} | {use: mask@2, with: {find: [cards], fields: [a]}} | changed mask@2 find: [secrets, cards] > [cards]
                    {use: mask@1} | {use: mask@1, with: {find: [cards]}} | changed mask@1 find: [secrets] > [cards]
                    {use: mask@1} | {use: mask@2} | changed mask@1 mask@2
                    {use: mask@2} | {use: mask@2, with: {patterns: ['token=[a-z]+']}} | changed mask@2 patterns: [] > ['token=[a-z]+']
                    "" | {use: drop-logs-by-field@1, with: {field: a, value: '[[ .params.text ]]'}} | added drop-logs-by-field@1 field: - > a value: - > ping
                    {use: parse-json@1, source: other} | {use: parse-json@1, source: app} | changed parse-json@1 source: other > app
                    {use: mask@1} | {use: mask@1, with: {find: [secrets]}} | ""
                    """)
    void namesTheStepsAndTheArgumentsThatDiffer(String before, String after, String expected) {
        assertThat(diff(logs(before), logs(after)).map(StepDiffTest::text).orElse(""))
                .isEqualTo(expected);
    }

    @Test
    void foldsTheStatementsAndKeepsEveryOtherChange() {
        StepDiff diff =
                diff(
                                logs(""),
                                logs("{use: mask@2}")
                                        + "config: {processors: {batch: {timeout: 9s}}}")
                        .orElseThrow();

        assertThat(edits(diff.foldedDiff()))
                .containsExactlyInAnyOrder(
                        "-batch: {}", "+batch:", "+timeout: 9s", "+- transform/mask");
    }

    @Test
    void keepsAProcessorThatTheBlueprintDefinesInPlaceOfTheStep() {
        String own =
                "config: {processors: {transform/mask: {error_mode: ignore}}}\n"
                        + logs("{processor: transform/mask}");

        assertThat(edits(diff(logs("{use: mask@2}"), own).orElseThrow().foldedDiff()))
                .contains("+error_mode: ignore");
    }

    @Test
    void stepInASecondPipelineChangesOnlyThatPipeline() {
        String both = "steps: {logs: [{use: mask@2}], traces: [{use: mask@2}]}";

        assertThat(edits(diff(logs("{use: mask@2}"), both).orElseThrow().foldedDiff()))
                .containsExactly("+processors:", "+- transform/mask");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {use: drop-logs-by-text@1, with: {text: 'https://me:hunter2pass@example.com/'}}
                    {use: drop-logs-by-field@1, with: {field: url, value: 'https://me:hunter2pass@example.com/'}}
                    {use: mask@2, with: {patterns: ['password=hunter2pass']}}
                    """)
    void showsNoValueThatTheDiffHides(String step) {
        StepDiff.Side side = side(logs(step));
        StepDiff diff = StepDiff.of(side(logs("")), side, UnaryOperator.identity()).orElseThrow();

        assertThat(side.redacted()).doesNotContain("hunter2pass");
        assertThat(text(diff)).contains("[REDACTED]").doesNotContain("hunter2pass");
    }

    @Test
    void removesKnownSecretsFromArguments() {
        StepDiff.Side after =
                side(logs("{use: drop-logs-by-field@1, with: {field: a, value: my-known}}"));

        assertThat(
                        StepDiff.of(side(logs("")), after, each -> each.replace("known", "hidden"))
                                .map(StepDiffTest::text))
                .contains("added drop-logs-by-field@1 field: - > a value: - > my-hidden");
    }

    @Test
    void randomStepsSurviveStorageAndFoldOnlyGeneratedLines() {
        Random random = new Random(135);
        for (int round = 0; round < 20; round++) {
            StepDiff.Side before = side(randomBlueprint(random));
            StepDiff.Side after = side(randomBlueprint(random));
            assertThat(ConfigSteps.fromValue(Json.read(Json.write(after.steps().toValue()))))
                    .contains(after.steps());

            Optional<StepDiff> diff = StepDiff.of(before, after, UnaryOperator.identity());

            String whole = LineDiff.hunks(before.redacted(), after.redacted());
            String shown = diff.map(StepDiff::foldedDiff).orElse(whole);
            assertThat(shown)
                    .as("round %d", round)
                    .doesNotContain("+  filter/", "-  filter/", "+  transform/", "-  transform/");
            assertThat(edits(shown))
                    .containsAll(
                            edits(whole).stream()
                                    .filter(line -> line.contains("timeout: "))
                                    .toList());
        }
    }

    private static String randomBlueprint(Random random) {
        List<String> steps =
                new ArrayList<>(
                        List.of(
                                "{use: parse-json@1}",
                                "{use: delete-field@1, with: {field: f%d}}"
                                        .formatted(random.nextInt(2)),
                                "{use: drop-logs-by-field@1, with: {field: a, value: %d}}"
                                        .formatted(random.nextInt(2))));
        Collections.shuffle(steps, random);
        return logs(String.join(", ", steps.subList(0, random.nextInt(4))))
                + "config: {processors: {batch: {timeout: %ds}}}".formatted(1 + random.nextInt(2));
    }

    private static String logs(String steps) {
        return "steps: {logs: [%s]}\n".formatted(steps);
    }

    private static Optional<StepDiff> diff(String before, String after) {
        return StepDiff.of(side(before), side(after), UnaryOperator.identity());
    }

    private static StepDiff.Side side(String team) {
        RenderResult.Rendered rendered =
                StepBlueprints.render(StepBlueprints.of("", team).snapshot(), Map.of());
        String text = new String(rendered.body(), StandardCharsets.UTF_8);
        return new StepDiff.Side(ConfigSteps.of(rendered), text, REDACTOR.redactForReview(text));
    }

    private static List<String> edits(String hunks) {
        return hunks.lines()
                .filter(line -> line.matches("[-+].*"))
                .map(line -> line.charAt(0) + line.substring(1).strip())
                .toList();
    }

    private static String text(StepDiff diff) {
        return diff.changes().stream().map(StepDiffTest::text).collect(Collectors.joining("; "));
    }

    private static String text(StepChange step) {
        return step.kind().text()
                + step.previousUse().map(use -> " " + use).orElse("")
                + " "
                + step.use()
                + step.arguments().stream()
                        .map(each ->
                                " %s: %s > %s"
                                        .formatted(
                                                each.name(),
                                                each.from().orElse("-"),
                                                each.to().orElse("-")))
                        .collect(Collectors.joining());
    }
}
