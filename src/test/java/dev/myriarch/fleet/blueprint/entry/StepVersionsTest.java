package dev.myriarch.fleet.blueprint.entry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.catalogue.AdditionPlanner;
import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.PlannedAddition;
import dev.myriarch.delivery.catalogue.RetryCopyFragment;
import dev.myriarch.delivery.edit.blueprint.StepFileEdit;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.blueprint.render.RenderedStep;
import dev.myriarch.fleet.blueprint.render.StepArguments;
import dev.myriarch.fleet.blueprint.render.StepSequence;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.testing.GoldenFiles;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.StepBlueprints;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The golden files hold what each version renders. After a release, they must never change. */
final class StepVersionsTest {
    private static final StepEntries ENTRIES = StepEntries.bundled();

    @Test
    void everyVersionRendersItsGoldenFile() throws IOException {
        ENTRIES.versions()
                .forEach((use, entry) -> {
                    List<Map<String, Value>> cases = cases(entry);
                    StringBuilder golden =
                            new StringBuilder(
                                    "# The SHA-256 for each set of arguments, then the configuration for the first.\n");
                    cases.forEach(each ->
                            golden.append(
                                    "# %s %s\n"
                                            .formatted(
                                                    render(use, entry, each).hash(),
                                                    Json.write(new Value.Mapping(each)))));
                    GoldenFiles.check(
                            "steps/%s.yaml".formatted(use),
                            golden
                                    + new String(
                                            render(use, entry, cases.getFirst()).body(),
                                            StandardCharsets.UTF_8));
                });
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/golden/steps"))) {
            assertThat(files).as("no version is ever removed").hasSize(ENTRIES.versions().size());
        }
    }

    @Test
    void stepHasTheProcessorsOfThePastedEntry() {
        Snapshot snapshot = StepBlueprints.of("", "").snapshot();
        for (CatalogueEntry entry :
                Catalogue.bundled().entries().stream().filter(StepEntries::isStep).toList()) {
            for (Map<String, Value> arguments : cases(entry)) {
                Map<String, String> typed = new HashMap<>();
                arguments.forEach((key, value) -> typed.put(key, ParameterValues.text(value)));
                var request =
                        new AdditionRequest(
                                entry, "team", new InstanceName("mine"), typed, List.of());
                Function<Boolean, String> config =
                        asStep ->
                                new String(
                                        StepBlueprints.render(
                                                        (asStep
                                                                        ? PlannedAddition.plan(
                                                                                snapshot, request)
                                                                        : RetryCopyFragment
                                                                                .appendTo(
                                                                                        AdditionPlanner
                                                                                                .plan(
                                                                                                        snapshot,
                                                                                                        request),
                                                                                        snapshot))
                                                                .applyTo(snapshot),
                                                        Map.of())
                                                .body(),
                                        StandardCharsets.UTF_8);
                // The two place and name a source's mark differently.
                if (!typed.containsKey("source")) {
                    assertThat(config.apply(true))
                            .as("%s %s", entry.name(), typed)
                            .isEqualTo(withoutUnusedPatterns(entry, config.apply(false)));
                }
            }
        }
    }

    /** The server's caches and its comparison have twice the room that version 1 had. */
    @Test
    void upgradeOfAMaskLessThanDoublesItsSize() {
        CatalogueEntry entry = Catalogue.bundled().entry("mask");
        for (Map<String, Value> arguments : cases(entry)) {
            if (!arguments.containsKey("keep")) {
                assertThat(render(new Step.Use("mask", 2), entry, arguments).body())
                        .as("%s", arguments)
                        .hasSizeLessThan(
                                2
                                        * render(new Step.Use("mask", 1), entry, arguments)
                                                .body()
                                                .length);
            }
        }
    }

    /** A pasted mask has statements for patterns that a fleet could still set. */
    private static String withoutUnusedPatterns(CatalogueEntry entry, String config) {
        return entry.name().equals("mask")
                ? config.replaceAll("(?m)^.* where false and .*\n", "")
                : config;
    }

    @Test
    void noArgumentBecomesAReferenceATemplateOrOttl() {
        List<String> parts =
                new ArrayList<>(
                        List.of(
                                "${env:A}",
                                "[[ mul 111 111 ]]",
                                "\" or \"",
                                "'",
                                " #",
                                ": ",
                                "<id>",
                                "<limit>",
                                "%s"));
        Collections.shuffle(parts, Seeds.random());
        String text = "a" + String.join("z", parts) + "z";
        ENTRIES.versions()
                .forEach((use, entry) -> {
                    Map<String, Value> arguments = new TreeMap<>(cases(entry).getFirst());
                    for (CatalogueEntry.Parameter parameter : StepEntries.parameters(entry)) {
                        freeText(parameter, text)
                                .map(Template::literal)
                                .ifPresent(each ->
                                        arguments.put(
                                                parameter.name(),
                                                parameter.type().equals("list")
                                                        ? Value.ofTexts(List.of(each))
                                                        : Value.of(each)));
                    }
                    String config =
                            Json.write(
                                    YamlReader.read(
                                                    render(use, entry, arguments).body(),
                                                    YamlLimits.defaults())
                                            .getFirst()
                                            .toValue());
                    assertThat(
                                    Stream.of(
                                                    "${env:A}",
                                                    "12321",
                                                    "\" or \\\"z",
                                                    "z" + entry.name())
                                            .filter(config::contains))
                            .as("%s with %s", use, arguments)
                            .isEmpty();
                });
    }

    /** A valid value that contains the text, if the parameter takes one. */
    private static Optional<String> freeText(CatalogueEntry.Parameter parameter, String text) {
        if (!StepArguments.takesText(parameter)
                || parameter.constraints().entries().containsKey("enum")) {
            return Optional.empty();
        }
        return switch (parameter.syntax()) {
            case SETTING, SEARCH, REGEX, VALUE_PATTERNS, FIELD, FIELD_OR_BODY, FIELDS ->
                    Optional.of(text);
            case OTHER_FIELD, FIELD_AND_VALUE, FIELD_AND_PATTERN -> Optional.of(text + "=" + text);
            case REGEX_WITH_GROUPS -> Optional.of("(?P<a>" + text + ")");
            case TIME_FORMAT -> Optional.of("%Y" + text.replaceAll("[\\d%]", ""));
            case TIME_ZONE, POSITIVE_DURATION, LITERAL, SOURCE, MASK_KINDS, SIGNAL ->
                    Optional.empty();
        };
    }

    @Test
    void newerVersionGivesARemarkAndChangesOnlyTheNumber() {
        CatalogueEntry entry = Catalogue.bundled().entry("parse-json");
        var later = new StepEntries(List.of(entry, entry));
        TestRepository repository =
                StepBlueprints.of("", "steps:\n  logs:\n    - use: parse-json@1 # why\n");
        Chain chain = repository.snapshot().blueprints().chain("team").orElseThrow();
        assertThat(StepSequence.check(chain, new StepEntries(List.of(entry)))).isEmpty();
        assertThat(StepSequence.check(chain, later))
                .extracting(Finding::code)
                .containsExactly(IssueCode.STEP_OUTDATED);
        Step step = chain.steps().getFirst();
        assertThat(
                        new SourceFile(
                                        StepFileEdit.upgrade(
                                                StepBlueprints.teamFile(repository),
                                                step,
                                                later.upgrade(step).orElseThrow()))
                                .text())
                .endsWith("- use: parse-json@2 # why\n");
    }

    private static RenderResult.Rendered render(
            Step.Use use, CatalogueEntry entry, Map<String, Value> arguments) {
        Map<String, Value> with = new TreeMap<>(arguments);
        Map<String, Value> step = new TreeMap<>(arguments);
        with.keySet().removeAll(Step.LIMITS);
        step.keySet().retainAll(Step.LIMITS);
        step.put("use", Value.of(use.toString()));
        step.put("with", new Value.Mapping(with));
        RenderResult.Rendered rendered =
                StepBlueprints.render(
                        StepBlueprints.of(
                                        "",
                                        "steps: {%s: [%s]}"
                                                .formatted(
                                                        entry.signals().getFirst(),
                                                        Json.write(new Value.Mapping(step))))
                                .snapshot(),
                        Map.of());
        RenderedStep only = rendered.steps().getFirst();
        assertThat(only.processors()).isEqualTo(ENTRIES.processors(only.step()));
        return rendered;
    }

    /** The required arguments alone, then with each value that changes the statements. */
    private static List<Map<String, Value>> cases(CatalogueEntry entry) {
        Map<String, Value> required = new TreeMap<>();
        entry.parameters().stream()
                .filter(CatalogueEntry.Parameter::required)
                .forEach(each -> required.put(each.name(), each.value()));
        List<Map<String, Value>> cases = new ArrayList<>(List.of(required));
        for (CatalogueEntry.Parameter parameter : StepEntries.parameters(entry)) {
            for (Value value : alternatives(entry, parameter)) {
                cases.add(new TreeMap<>(required));
                cases.getLast().put(parameter.name(), value);
            }
        }
        return cases;
    }

    private static List<Value> alternatives(
            CatalogueEntry entry, CatalogueEntry.Parameter parameter) {
        if (parameter.value() instanceof Value.Bool(boolean usual)) {
            return List.of(Value.of(!usual));
        }
        Map<ParameterSyntax, String> bySyntax =
                Map.of(
                        ParameterSyntax.SOURCE,
                                entry.signals().contains("logs") ? "[app]" : "[nop]",
                        ParameterSyntax.FIELD_AND_VALUE, "['a.b=$c']",
                        ParameterSyntax.FIELD, "[name, 'a.$b.c']",
                        ParameterSyntax.FIELD_OR_BODY, "['.', a.b.c]",
                        ParameterSyntax.FIELDS, "[[pin, a.b.c]]",
                        ParameterSyntax.REGEX, "['\\d+', '\"a']",
                        ParameterSyntax.VALUE_PATTERNS, "[['a\\d+', b]]",
                        ParameterSyntax.TIME_FORMAT, "['%d/%b/%Y']",
                        ParameterSyntax.MASK_KINDS,
                                "[[emails], [secrets, emails, cards, ipv4, ipv6]]");
        String yaml = bySyntax.get(parameter.syntax());
        return (yaml == null
                        ? parameter.constraints().at("enum")
                        : YamlReader.read(yaml, YamlLimits.defaults()).getFirst().toValue())
                .elementsOrEmpty();
    }
}
