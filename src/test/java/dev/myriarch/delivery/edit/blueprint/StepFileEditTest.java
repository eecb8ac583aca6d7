package dev.myriarch.delivery.edit.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.StepAddition;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.blueprint.render.RenderedStep;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.StepBlueprints;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StepFileEditTest {
    private static final List<String> PIECES =
            List.of(
                    "[[ .params.text ]]",
                    "[[",
                    "]]",
                    "[",
                    "[[ \"[[\" ]]",
                    "${env:A}",
                    "$$",
                    "\"",
                    "'",
                    "\\",
                    " #",
                    ": ",
                    ",",
                    "}",
                    "<id>",
                    "<name>",
                    "<limit>",
                    "<field>",
                    "ü",
                    "😀",
                    "\u2028",
                    "null",
                    "010",
                    "*a",
                    "- ",
                    "%s");

    private static String text(Random random) {
        return random.ints(1 + random.nextInt(3), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining())
                .replace("\u2028", "a\u2028");
    }

    private static RepositoryFile add(
            TestRepository repository, String entry, String name, Map<String, String> values) {
        return StepFileEdit.add(
                StepBlueprints.teamFile(repository),
                StepAddition.plan(
                        repository.snapshot(),
                        new AdditionRequest(
                                Catalogue.bundled().entry(entry),
                                "team",
                                new InstanceName(name),
                                values,
                                List.of("logs"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# kept",
                "steps: # kept",
                "steps: {} # kept",
                "steps:\n  logs: [] # kept\ndescription: d",
                "steps:\n    traces: # kept\n    - use: sample-traces@1"
            })
    void randomEditsGiveTheExpectedOrderAndValues(String start) {
        Random random = new Random(Seeds.get() + start.hashCode());
        TestRepository repository =
                StepBlueprints.of(
                        "steps: {logs: [{use: sample-logs@1, name: p}, {use: sample-logs@1, name: q}]}",
                        start);
        var source = new SourceFile(StepBlueprints.teamFile(repository));
        repository =
                StepBlueprints.with(
                        repository, source.with(source.text().strip().replace("\n", "\r\n")));
        List<String> order = new ArrayList<>(List.of("p", "q"));
        Map<String, String> values = new HashMap<>();
        List<Step> own = List.of();
        for (int round = 0; round < 30; round++) {
            RepositoryFile file = StepBlueprints.teamFile(repository);
            String text = text(random);
            Map<String, String> typed =
                    Map.of(
                            "field",
                            text,
                            "value",
                            text,
                            "where",
                            random.nextBoolean() ? "" : "a=b" + text);
            int action = own.size() < 2 ? 0 : random.nextInt(4);
            if (action == 0) {
                order.add("s" + round);
                values.put("s" + round, text);
                file = add(repository, "drop-logs-by-field", "s" + round, typed);
            } else {
                Step step = own.get(random.nextInt(own.size()));
                if (action == 1) {
                    values.put(step.name(), text);
                    file = StepFileEdit.replace(file, step, typed);
                } else if (action == 2) {
                    order.remove(step.name());
                    file = StepFileEdit.remove(file, step);
                } else {
                    order.remove(step.name());
                    int index = random.nextInt(order.size() + 1);
                    file = StepFileEdit.move(file, step, order.stream().skip(index).findFirst());
                    order.add(index, step.name());
                }
            }
            repository = StepBlueprints.with(repository, file);
            assertThat(new SourceFile(file).text().replace("\r\n", ""))
                    .contains("# kept")
                    .doesNotContain("\n");
            own = checkedSteps(repository, order, values);
        }
    }

    private static List<Step> checkedSteps(
            TestRepository repository, List<String> order, Map<String, String> values) {
        RenderResult.Rendered rendered = StepBlueprints.render(repository.snapshot(), Map.of());
        assertThat(new String(rendered.body(), StandardCharsets.UTF_8))
                .doesNotContain("${", "$$", "ping");
        List<RenderedStep> steps =
                rendered.steps().stream()
                        .filter(each -> each.step().pipeline().equals("logs"))
                        .toList();
        assertThat(steps).extracting(each -> each.step().name()).isEqualTo(order);
        List<RenderedStep> own =
                steps.stream().filter(each -> each.blueprint().equals("team")).toList();
        for (RenderedStep each : own) {
            Value expected = Value.of(values.getOrDefault(each.step().name(), ""));
            assertThat(each.values())
                    .containsEntry("field", expected)
                    .containsEntry("value", expected);
        }
        return own.stream().map(RenderedStep::step).toList();
    }

    @Test
    void textInTheListsOfAMaskStaysText() {
        String fields = Json.write(Value.ofTexts(PIECES.stream().map("a"::concat).toList()));
        TestRepository repository = StepBlueprints.of("", "");
        repository =
                StepBlueprints.with(
                        repository, add(repository, "mask", "mask", Map.of("fields", fields)));
        RenderResult.Rendered rendered = StepBlueprints.render(repository.snapshot(), Map.of());
        assertThat(rendered.steps().getFirst().values()).containsEntry("fields", Json.read(fields));
        assertThat(new String(rendered.body(), StandardCharsets.UTF_8))
                .doesNotContain("${env", "aping");
    }

    @Test
    void commentsMoveWithTheirStepAndSharedStepsChangeTogether() {
        TestRepository repository =
                StepBlueprints.of(
                        "",
                        """
                        steps:
                          logs:
                          # Why.
                          - use: mask@1
                            with:
                              find: [emails] # legal
                          - {use: parse-json@1}
                          traces:
                          - {use: mask@1, with: {find: [emails]}}
                        """);
        Step mask =
                repository.snapshot().blueprints().find("team").orElseThrow().steps().getFirst();
        RepositoryFile file =
                StepFileEdit.replace(
                        StepBlueprints.teamFile(repository),
                        mask,
                        Map.of("find", "cards", "fields", "a"));
        assertThat(new SourceFile(StepFileEdit.move(file, mask, Optional.empty())).text())
                .endsWith(
                        """
                        - {use: parse-json@1}
                        # Why.
                        - use: mask@1
                          with:
                            find: [cards] # legal
                            fields: [a]
                        traces:
                        - {use: mask@1, with: {find: [cards], fields: [a]}}
                        """
                                .indent(4));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "steps: {logs: [{use: mask@1}]}",
                "steps:\n  logs: &all\n    - use: mask@1\n  traces: *all"
            })
    void flowStyleAndAliasesAreRefused(String steps) {
        assertThatThrownBy(() -> add(StepBlueprints.of("", steps), "parse-json", "json", Map.of()))
                .hasMessageContaining("block style");
    }
}
