package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A released version of a step renders the same bytes in every later build. */
class ReleasedStepsTest {
    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#withStepsAndCommitActions")
    void stepsRenderTheRecordedBytes(Release release) {
        StepRecorder steps = new StepRecorder(release, Build.CURRENT);
        String recorded = Release.read(steps.renderedFile());

        assertThat(firstDifference(recorded, steps.render()))
                .as("restore the step, and make the change a new version in the catalogue")
                .isEmpty();
    }

    @Test
    void theNextRecordingHasEveryStepArgumentAndChoice() {
        List<Value> steps =
                YamlReader.read(Release.read(StepRecorder.INPUT), YamlLimits.defaults()).stream()
                        .flatMap(each ->
                                each
                                        .toValue()
                                        .at("spec")
                                        .at("steps")
                                        .entriesOrEmpty()
                                        .values()
                                        .stream())
                        .flatMap(pipeline -> pipeline.elementsOrEmpty().stream())
                        .toList();
        List<String> missing = new ArrayList<>();
        StepEntries.bundled()
                .versions()
                .forEach((version, entry) -> {
                    String use = version.entry() + "@" + version.version();
                    List<Value> uses =
                            steps.stream()
                                    .filter(step -> step.at("use").equals(Value.of(use)))
                                    .toList();
                    if (uses.isEmpty()) {
                        missing.add(use);
                    }
                    StepEntries.parameters(entry).stream()
                            .filter(parameter ->
                                    !List.of("source", "where").contains(parameter.name()))
                            .flatMap(parameter -> missingValues(parameter, uses).stream())
                            .forEach(argument -> missing.add(use + " with " + argument));
                });

        assertThat(missing).as("steps to add to %s", StepRecorder.INPUT).isEmpty();
    }

    private static List<String> missingValues(Parameter parameter, List<Value> uses) {
        List<Value> given =
                uses.stream().map(step -> step.at("with").at(parameter.name())).toList();
        if (given.stream().allMatch(Value.Null.class::isInstance)) {
            return List.of(parameter.name());
        }
        List<Value> values =
                given.stream()
                        .map(each -> each instanceof Value.Null ? parameter.value() : each)
                        .toList();
        return parameter.constraints().at("enum").textsOrEmpty().stream()
                .filter(choice -> !values.contains(Value.of(choice)))
                .map(choice -> parameter.name() + ": " + choice)
                .toList();
    }

    /** Names the component, because the whole text is too long for a message. */
    private static String firstDifference(String recorded, String current) {
        List<String> was = List.of(recorded.split("\n", -1));
        List<String> is = List.of(current.split("\n", -1));
        String component = "";
        for (int i = 0; i < Math.max(was.size(), is.size()); i++) {
            String before = i < was.size() ? was.get(i) : "<end>";
            String after = i < is.size() ? is.get(i) : "<end>";
            if (before.matches(" {2}\\w.*")) {
                component = before.strip();
            }
            if (!before.equals(after)) {
                return "%s line %d\n is: %s\nwas: %s".formatted(component, i + 1, after, before);
            }
        }
        return "";
    }
}
