package dev.myriarch.fleet.blueprint.expansion;

import static dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReferenceErrorsTest {
    private static final String BASE =
            """
            parameters: [{name: takenInclude, type: list}]
            config:
              receivers: {otlp: {protocols: {grpc: {}}}, file_log/parent: {include: [/a.log]}}
              exporters: {debug: {}}
              service:
                pipelines:
                  logs: {receivers: [otlp, file_log/parent], exporters: [debug]}
                  logs/audit: {receivers: [otlp], exporters: [debug]}
                  metrics: {receivers: [otlp], exporters: [debug]}
            """;

    private static final List<String> ODD_TEXTS =
            List.of(
                    "",
                    " ",
                    "a",
                    "a=b",
                    "a=[[ .params.x ]]",
                    "[[",
                    "]]",
                    "a: b",
                    "a=\"'\\",
                    "#",
                    "x=#y: [",
                    "${env:A}",
                    "<name>",
                    ".params.enabled",
                    "a\nb",
                    "é\u2028",
                    "%s",
                    "-1",
                    "1.10",
                    "true",
                    "null",
                    "drop",
                    "continue",
                    "metrics",
                    "10s",
                    "status=^5",
                    ".=(",
                    "x".repeat(5000));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    use: log-files | use: log-file | use: log-file | did you mean log-files
                    use: log-files | use: zzz | use: zzz | it has host-metrics, journald
                    use: log-files | use: log-files@1 | log-files@1 | did you mean log-files
                    use: log-files | use: kafka | use: kafka | list it under destinations
                    use: loki | use: mask | use: mask | mask is not a destination
                    name: shop | name: Shop | name: Shop | a-z, 0-9 and -
                    name: shop | name: loki | use: loki | already has the source loki, in line
                    name: shop | name: parent | name: parent | a parent blueprint already defines the receiver file_log/parent
                    name: shop | name: taken | name: taken | Blueprint/base already has the parameter takenInclude
                    {include: | {includes: | includes: | did you mean include
                    {include: | {zzz: | zzz: | it has enabled, include
                    {include: | {exclude: | use: log-files | needs the argument include
                    {include: | {startAt: middle, include: | middle | must be one of "end", "beginning"
                    [/var/log/shop/*.log] | /var/log/shop/*.log | /var/log/shop | must be a list of strings
                    {endpoint: | {queueMiB: 1, endpoint: | queueMiB | must be at least 32
                    {endpoint: | {queueMiB: "[[ 64 ]]", endpoint: | queueMiB | must be of type int
                    {endpoint: | {where: status, endpoint: | where | must be FIELD=VALUE
                    shop~    pipelines: [logs] | shop~    pipelines: [lgos] | lgos | possible pipelines: logs, logs/audit
                    loki~    pipelines: [logs] | loki~    pipelines: [metrics] | [metrics] | possible pipelines: logs, logs/audit
                    loki~    pipelines: [logs] | loki~    pipelines: [] | [] | at least one pipeline
                    name: shop | name: shop~    id: otlp/shop | id: | possible IDs: filelog/shop or file_log/shop
                    name: shop | name: shop~    id: [filelog/shop, file_log/shop] | id: | cannot have the ID
                    name: shop | name: shop~    id: {a: b} | id: | id must be a component's ID
                    """)
    void anErrorHasItsLineAndTheChoices(String right, String wrong, String line, String message) {
        TestRepository repository =
                ReferenceBlueprints.of(
                                "extends: base\n"
                                        + SHOP.replace(
                                                right.replace('~', '\n'), wrong.replace('~', '\n')))
                        .object("Blueprint", "base", BASE);

        assertThat(repository.issues())
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.code()).isEqualTo("invalid_reference");
                    assertThat(issue.message()).contains(message);
                    assertThat(lineOf(issue, repository)).contains(line);
                });
    }

    @Test
    void aPipelineThatOnlyOneEndNamesIsNotCreated() {
        assertThat(ReferenceBlueprints.of(SHOP.replaceFirst("\\[logs]", "[logs/shop]")).issues())
                .map(Issue::code)
                .containsExactly("invalid_reference", "invalid_reference");
    }

    @Test
    void aRemovalThatAReferenceWouldUndoIsAnErrorUnlessAChildMakesIt() {
        String removal =
                "lists: [{path: 'service::pipelines::logs::exporters', add: debug, remove: otlp_http/loki}]\nconfig: {exporters: {debug: {}}}\n";
        TestRepository same = ReferenceBlueprints.of(SHOP + removal);
        TestRepository child =
                ReferenceBlueprints.of("extends: base\n" + removal)
                        .object("Blueprint", "base", SHOP);

        assertThat(same.issues())
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.message())
                            .contains("the destination loki adds it afterwards", "lokiEnabled");
                    assertThat(lineOf(issue, same)).contains("lists:");
                });
        assertThat(
                        ReferenceBlueprints.members(
                                ReferenceBlueprints.config(child), "logs", "exporters"))
                .containsExactly("debug");
    }

    @Test
    void aSourceWithAnErrorCausesNoErrorAtItsDestination() {
        assertThat(ReferenceBlueprints.of(SHOP.replace("log-files", "log-file")).issues())
                .hasSize(1);
    }

    @Test
    void aChainAndARevisionHaveLimits() {
        TestRepository base = TestRepository.empty().object("Blueprint", "base", BASE);
        TestRepository many = base;
        for (int index = 0; index < Reference.MAX_PER_REVISION / Reference.MAX_PER_CHAIN; index++) {
            many = many.object("Blueprint", "b" + index, syslogs(Reference.MAX_PER_CHAIN));
        }

        assertThat(many.issues()).isEmpty();
        assertThat(many.object("Blueprint", "one-more", syslogs(1)).issues())
                .map(Issue::message)
                .containsExactly(
                        "a repository can have at most 2000 sources and destinations; share them through extends");
        assertThat(base.object("Blueprint", "b", syslogs(Reference.MAX_PER_CHAIN + 1)).issues())
                .singleElement()
                .satisfies(issue ->
                        assertThat(issue.message())
                                .contains("at most 100 sources and destinations"));
    }

    @Test
    void countersWhoseConditionsKeepDoublingHitALimit() {
        String counters =
                IntStream.range(0, 30)
                        .mapToObj(
                                "  - {use: count-logs, name: c%d, pipelines: [logs], with: {metric: m, then: continue}}\n"
                                        ::formatted)
                        .collect(Collectors.joining());

        assertThat(
                        ReferenceBlueprints.of("extends: base\n" + SHOP + counters)
                                .object("Blueprint", "base", BASE)
                                .issues())
                .isNotEmpty()
                .hasSizeLessThan(25)
                .allMatch(issue -> issue.message().contains("expands to more than 64 KiB"));
    }

    /** Whatever is typed, the blueprint renders, or the errors point into its file. */
    @Test
    void anyReferencesRenderOrFailWithALine() {
        var random = new Random(20270110);
        int rendered = 0;
        for (int round = 0; round < 300; round++) {
            StringBuilder spec = new StringBuilder("extends: base\n");
            for (Reference.Role role : Reference.Role.values()) {
                List<Value> references = new ArrayList<>();
                for (int count = random.nextInt(3); count > 0; count--) {
                    references.add(reference(role, random));
                }
                spec.append(
                        "%s: %s\n"
                                .formatted(
                                        role.field(), Json.write(new Value.Sequence(references))));
            }
            TestRepository repository =
                    ReferenceBlueprints.of(spec.toString()).object("Blueprint", "base", BASE);

            SnapshotValidator.Result result = repository.validate();

            assertThat(result.issues())
                    .as(spec.toString())
                    .filteredOn(Issue::isError)
                    .allSatisfy(issue ->
                            assertThat(lineOf(issue, repository))
                                    .containsAnyOf("sources:", "destinations:"));
            if (result.snapshot().isPresent()) {
                rendered++;
                RenderResult.Rendered config = ReferenceBlueprints.render(result.snapshot().get());
                ConfigSteps steps = ConfigSteps.of(config);
                assertThat(ConfigSteps.fromValue(Json.read(Json.write(steps.toValue()))))
                        .hasValue(steps);
            }
        }
        assertThat(rendered).isBetween(50, 250);
    }

    private static Value reference(Reference.Role role, Random random) {
        List<CatalogueEntry> entries = ReferenceEntries.of(role);
        boolean counts = role == Reference.Role.DESTINATION && random.nextInt(4) == 0;
        CatalogueEntry entry = counts ? entries.getLast() : pick(entries, random);
        Map<String, Value> arguments = new LinkedHashMap<>();
        for (CatalogueEntry.Parameter parameter : entry.parameters()) {
            if (random.nextInt(12) == 0) {
                Value text = Value.of(pick(ODD_TEXTS, random));
                arguments.put(
                        parameter.name(),
                        switch (parameter.type()) {
                            case "list" -> new Value.Sequence(List.of(text));
                            case "bool" -> Value.of(random.nextBoolean());
                            default -> text;
                        });
            } else if (parameter.required()) {
                arguments.put(parameter.name(), parameter.value());
            }
        }
        String pipeline =
                entry.signals().contains("logs")
                        ? pick(List.of("logs", "logs/audit"), random)
                        : "metrics";
        String name =
                pick(List.of(entry.name(), entry.name(), "a", "a-b", "forward", "logs"), random);
        return new Value.Mapping(
                new TreeMap<>(
                        Map.of(
                                "use", Value.of(entry.name()),
                                "name", Value.of(name),
                                "pipelines", Value.ofTexts(List.of(pipeline)),
                                "hostSecrets", Value.of(random.nextBoolean()),
                                "with", new Value.Mapping(arguments))));
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String syslogs(int count) {
        return IntStream.range(0, count)
                .mapToObj("{use: syslog, name: s%d, pipelines: [logs]}"::formatted)
                .collect(Collectors.joining(", ", "extends: base\nsources: [", "]"));
    }

    private static String lineOf(Issue issue, TestRepository repository) {
        return repository.files().stream()
                .filter(file -> file.path().equals(issue.file()))
                .flatMap(file ->
                        Stream.of(
                                new String(file.content(), StandardCharsets.UTF_8).split("\n", -1)))
                .toList()
                .get(issue.line() - 1);
    }
}
