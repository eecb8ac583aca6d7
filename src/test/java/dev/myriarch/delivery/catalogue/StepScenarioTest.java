package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds steps with {@code myrctl add}, and runs {@code myrctl test} on a real collector. */
final class StepScenarioTest {
    private static final Path CASES =
            Path.of("src/test/resources/dev/myriarch/delivery/catalogue/step-tests.yaml");

    /** Each means something in one of the languages that a user's text passes. */
    private static final List<String> SYNTAX =
            List.of(
                    "\"",
                    "'",
                    "\\",
                    "\\n",
                    "\\E",
                    "\\Q",
                    "$",
                    "$$",
                    "$1",
                    "${env:HOME}",
                    "$${x}",
                    "${",
                    "}",
                    "[[ .fleet.name ]]",
                    "[[",
                    "]]",
                    "{{ x }}",
                    ".params.text",
                    "<name>",
                    "<field>",
                    "<limit>",
                    "\") or true",
                    ".+",
                    "(",
                    "|",
                    "^",
                    "?",
                    "[a",
                    ": ",
                    " #",
                    "::",
                    ",",
                    "%s",
                    "`",
                    "&",
                    "  ",
                    "ü",
                    "😀",
                    "\u2028",
                    "\u00a0");

    @TempDir private Path folder;
    private StepRepository repository;

    @BeforeEach
    void createRepository() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                StepScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real collector; scripts/tools/peers builds it");
        repository = StepRepository.in(folder);
    }

    static Stream<Named<Value>> cases() throws IOException {
        return YamlReader.read(Files.readAllBytes(CASES), YamlLimits.defaults()).stream()
                .map(YamlNode::toValue)
                .map(each -> Named.of(ParameterValues.text(each.at("name")), each));
    }

    @Test
    void everyStepHasAPipelineTest() throws IOException {
        assertThat(
                        cases().flatMap(each ->
                                        each.getPayload().at("add").elementsOrEmpty().stream())
                                .map(words -> words.textsOrEmpty().getFirst()))
                .containsAll(
                        Catalogue.bundled().entries().stream()
                                .filter(entry -> entry.step().isPresent())
                                .map(CatalogueEntry::name)
                                // This collector lacks it; see StepCollectorsScenarioTest.
                                .filter(name -> !name.equals("deduplicate-logs"))
                                .toList());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void pipelineTestPasses(Value test) throws IOException {
        for (Value words : test.at("add").elementsOrEmpty()) {
            repository.add(words.textsOrEmpty().toArray(String[]::new));
        }

        assertThat(run(test.at("input"), test.at("expect").entriesOrEmpty()))
                .doesNotContain("myriarch.source");
        repository.succeed("validate", "--strict");
        repository.succeed("fmt", "--check");
    }

    @ParameterizedTest
    @ValueSource(strings = {"parse-logs.md", "mask-data.md"})
    void theExampleOfTheGuidePrintsWhatThePageShows(String page) throws IOException {
        String[] blocks = Files.readString(Path.of("docs/operate", page)).split("```\\w*\\R", -1);
        blocks[1]
                .lines()
                .forEach(line -> repository.succeed(line.replaceAll("^myrctl |'", "").split(" ")));
        CommandRun.write(folder, "gitops/samples/tests/shop.yaml", blocks[3]);

        assertThat(blocks[5])
                .endsWith(
                        "./otelcol\n"
                                + repository.succeed("test", "gitops", "--collector", collector()));
    }

    /** The bounds are seven standard deviations from 500. */
    @Test
    void keepsTheChosenShareOfEqualLines() throws IOException {
        repository.add("sample-logs", "percent=25");

        String records = run(list(lines("app", Collections.nCopies(2000, "again"))), Map.of());

        assertThat(records.lines().filter(line -> line.contains("again")).count())
                .isBetween(364L, 636L);
    }

    /** Each round spreads all of {@link #SYNTAX} over two texts. */
    @ParameterizedTest(name = "round {0}")
    @ValueSource(longs = {1, 2, 3})
    void aUsersTextStaysText(long round) throws IOException {
        List<String> parts = new ArrayList<>(SYNTAX);
        Collections.shuffle(parts, new Random(Seeds.get() + round));
        List<String> lines = new ArrayList<>();
        List<Value> metrics = new ArrayList<>();
        List<Value> expected = new ArrayList<>();
        repository.add("parse-json");
        for (List<String> some : parts.stream().gather(Gatherers.windowFixed(20)).toList()) {
            String text = "t" + String.join("", some) + "t";
            String near = text.substring(1);
            addStepsWith(text, "--name=n" + lines.size());
            lines.addAll(List.of("drop " + text, "drop " + near, "match " + text + " yes"));
            lines.add(Json.write(Value.ofTexts(Map.of(text, text))));
            lines.add(Json.write(Value.ofTexts(Map.of(text, near, "level", text))));
            expected.add(Value.ofTexts(Map.of("body", "drop " + near)));
            expected.add(map("body", Value.ofTexts(Map.of("found", text))));
            expected.add(
                    new Value.Mapping(
                            Map.of(
                                    "body",
                                    Value.ofTexts(Map.of("new" + text, text)),
                                    "severityNumber",
                                    Value.of(21))));
            for (String name : List.of(text, near)) {
                metrics.add(
                        new Value.Mapping(
                                Map.of(
                                        "name",
                                        Value.of(name),
                                        "gauge",
                                        Json.read("{\"dataPoints\": [{\"asInt\": 1}]}"))));
            }
            expected.add(Value.ofTexts(Map.of("name", near)));
        }
        String first = String.join("", parts) + "t";
        repository.add(
                "join-multiline",
                "source=other",
                "firstLine=^t" + Pattern.quote(first),
                "wait=200ms");
        expected.add(Value.ofTexts(Map.of("body", "t" + first + "\nmore")));
        Value otlp =
                map(
                        "resourceMetrics",
                        list(
                                map(
                                        "scopeMetrics",
                                        list(map("metrics", new Value.Sequence(metrics))))));

        run(
                list(
                        lines("app", lines),
                        lines("other", List.of("t" + first, "more")),
                        new Value.Mapping(Map.of("receiver", Value.of("otlp"), "otlp", otlp))),
                Map.of(
                        "count",
                        Value.of(expected.size()),
                        "contains",
                        new Value.Sequence(expected)));
    }

    @Test
    void aUsersTextStaysTextInAMask() throws IOException {
        List<String> parts = new ArrayList<>(SYNTAX);
        Collections.shuffle(parts, Seeds.random());
        String field = "f" + String.join("", parts).replace(".", "") + "f";
        String text = "t" + String.join("", parts) + "t";
        repository.add(
                "mask",
                "find=",
                "fields=" + Json.write(Value.ofTexts(List.of(field, "a." + field))),
                "patterns=" + Json.write(Value.ofTexts(List.of(Pattern.quote("p" + text)))));
        repository.add("mask-field", "field=.", "pattern=^here$", "replacement=" + text);
        repository.add("parse-json");
        Value line = Value.ofTexts(Map.of(field, "x", "b", "p" + text, "c", "here", "d", text));
        Value masked = Value.ofTexts(Map.of(field, "****", "b", "****", "c", text, "d", text));

        run(
                list(lines("app", List.of(Json.write(line)))),
                Map.of("contains", list(map("body", masked))));
    }

    private void addStepsWith(String text, String name) {
        String asList = Json.write(Value.ofTexts(List.of(text)));
        repository.add("drop-logs-by-text", name + "a", "text=drop " + text);
        repository.add(
                "parse-regex",
                name + "b",
                "pattern=^match (?P<found>%s)".formatted(Pattern.quote(text)));
        repository.add("parse-severity", name + "c", "fatal=" + asList);
        repository.add("drop-logs-by-field", name + "d", "field=" + text, "value=" + text);
        repository.add(
                "mask-field",
                name + "e",
                "field=" + text,
                "replacement=" + text,
                "where=level=" + text);
        repository.add("rename-field", name + "f", "field=" + text, "to=new" + text);
        repository.add("drop-metrics", name + "g", "names=" + asList);
    }

    /** Returns all exported records as YAML. */
    private String run(Value input, Map<String, Value> assertions) throws IOException {
        Map<String, Value> expect = new HashMap<>(assertions);
        expect.put("golden", Value.of(true));
        Value test =
                new Value.Mapping(
                        Map.of(
                                "sample",
                                Value.of("linux"),
                                "input",
                                input,
                                "expect",
                                map("otlp_grpc", new Value.Mapping(expect))));
        Files.deleteIfExists(folder.resolve("gitops/samples/tests/linux-host.yaml"));
        CommandRun.write(folder, "gitops/samples/tests/steps.yaml", Json.write(test));
        repository.succeed("test", "gitops", "--update", "--collector", collector());
        return Files.readString(folder.resolve("gitops/samples/tests/golden/steps.yaml"));
    }

    @Test
    void testOfTheStarterPassesWithACounterAndFailsWithoutOneOfItsPoints(@TempDir Path other) {
        var starter = new StepRepository(other);
        starter.succeed("init");
        starter.add("count-logs", "metric=log.errors");
        starter.succeed("test", "gitops", "--collector", collector());

        starter.add("drop-metrics", "names=orders.open", "where=state=new");
        assertThat(CommandRun.in(other, "test", "gitops", "--collector", collector()).exitCode())
                .isEqualTo(1);
    }

    private static String collector() {
        return Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR).toString();
    }

    private static Value lines(String source, List<String> lines) {
        return new Value.Mapping(
                Map.of("receiver", Value.of("file_log/" + source), "lines", Value.ofTexts(lines)));
    }

    private static Value map(String key, Value value) {
        return new Value.Mapping(Map.of(key, value));
    }

    private static Value list(Value... elements) {
        return new Value.Sequence(List.of(elements));
    }
}
