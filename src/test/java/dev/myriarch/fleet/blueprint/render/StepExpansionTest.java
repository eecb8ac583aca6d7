package dev.myriarch.fleet.blueprint.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.testing.StepBlueprints;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StepExpansionTest {
    private static final String MASK =
            "steps: {logs: [{use: mask@1, when: '[[ .params.active ]]', with: {patterns: ['[[ .params.text ]]']}}]}";

    private static String logs(String steps) {
        return "steps: {logs: [%s]}".formatted(steps);
    }

    private static List<Issue> errors(TestRepository repository) {
        return repository.issues().stream().filter(Issue::isError).toList();
    }

    private static TestRepository requiring(String entry, String base, String team) {
        return StepBlueprints.of(base, team)
                .object(
                        "Boundary",
                        "team",
                        "directory: team\nagents: {}\nrequiredProcessors: [{%s, blueprint: base, signals: [logs]}]"
                                .formatted(entry));
    }

    @Test
    void stepsRunBeforeBatchAndAfterThoseOfTheParent() {
        Snapshot snapshot =
                StepBlueprints.of(
                                MASK,
                                logs(
                                        "{use: parse-json@1, source: app, before: mask}, {use: sample-logs@1, name: few, source: filelog/app}, {processor: transform/ours}"))
                        .snapshot();
        assertThat(StepBlueprints.logProcessors(snapshot, Map.of()))
                .containsExactly(
                        "transform/parse-json",
                        "transform/mask",
                        "filter/sample-logs.few",
                        "transform/ours",
                        "resource/unmark.source",
                        "batch");
        assertThat(StepBlueprints.logProcessors(snapshot, Map.of("active", "false")))
                .doesNotContain("transform/mask");
        assertThat(
                        StepBlueprints.config(snapshot, Map.of())
                                .at("service")
                                .at("pipelines")
                                .at("logs")
                                .at("receivers")
                                .textsOrEmpty())
                .containsExactly("forward/filelog.app.source", "file_log/other");
    }

    @Test
    void stepIsLeftOutWithItsSourceOrPipeline() {
        Snapshot snapshot =
                StepBlueprints.of(
                                "steps: {logs: [{use: parse-json@1, source: app}], traces: [{use: mask@1}]}",
                                "lists: [{path: 'service::pipelines::logs::receivers', remove: file_log/app}]\nremove: ['service::pipelines::traces']")
                        .snapshot();
        assertThat(StepBlueprints.render(snapshot, Map.of()).steps()).isEmpty();
    }

    @Test
    void attributeInAnArgumentIsTextAndDiffersByAgent() {
        Snapshot snapshot =
                StepBlueprints.of(
                                "",
                                logs(
                                        "{use: drop-logs-by-text@1, with: {text: '[[ attrOr `a` `x` ]]', match: regex}}"))
                        .snapshot();
        Function<String, List<String>> conditions =
                text ->
                        StepBlueprints.config(snapshot, Map.of("a", text))
                                .at("processors")
                                .at("filter/drop-logs-by-text")
                                .at("log_conditions")
                                .textsOrEmpty();
        assertThat(conditions.apply("one")).containsExactly("IsMatch(log.body, \"one\")");
        assertThat(conditions.apply("\" ${env:A} [[ 1 ]] <id>"))
                .containsExactly("IsMatch(log.body, \"\\\" \\x24{env:A} [[ 1 ]] <id>\")");
        assertThatThrownBy(() -> conditions.apply("("))
                .hasMessageContaining("must be a regular expression");
    }

    @Test
    void numberInATextArgumentKeepsItsSpelling() {
        Snapshot snapshot =
                StepBlueprints.of(
                                "",
                                logs("{use: drop-logs-by-field@1, with: {field: v, value: 1.10}}"))
                        .snapshot();
        assertThat(StepBlueprints.render(snapshot, Map.of()).steps().getFirst().values())
                .containsEntry("value", Value.of("1.10"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    logs: [{use: parse-jsno@1}] | did you mean parse-json?
                    logs: [{use: parse-json}] | write parse-json@
                    logs: [{use: parse-json@99}] | all server replicas
                    logs: [{use: log-files@1}] | is not a step
                    logs: [{name: a}] | exactly one
                    logs: [{use: mask@1, name: A}] | a-z
                    logs: [{use: mask@1, with: {fnid: [emails]}}] | did you mean find?
                    logs: [{use: mask@1, with: {find: [email]}}] | did you mean emails?
                    logs: [{use: mask@1, with: {find: emails}}] | must be a list
                    logs: [{use: mask@1, with: {patterns: ["\\ba"]}}] | single quotes
                    logs: [{use: mask@1, with: {patterns: [{a: b}]}}] | must be a list
                    logs: [{use: mask@1, source: app}] | no argument "source"
                    logs: [{use: delete-field@1}] | needs the argument field
                    logs: [{use: delete-field@1, with: {field: }}] | must not be empty
                    logs: [{use: delete-field@1, with: {field: '[[ .params.text ]]'}}] | cannot be a template
                    logs: [{use: sample-logs@1, with: {percent: 101}}] | at most 100
                    logs: [{use: sample-logs@1, with: {percent: .nan}}] | type number
                    logs: [{use: sample-logs@1, with: {keepFrom: '[[ .params.text ]]'}}] | must be one of
                    logs: [{use: sample-logs@1, where: a}] | FIELD=VALUE
                    logs: [{use: sample-logs@1, source: othr}] | did you mean other?
                    logs: [{use: sample-logs@1, before: jsno}] | did you mean json?
                    logs: [{use: sample-logs@1, name: json}] | already has a step named
                    logs: [{processor: transform/our}] | did you mean transform/ours?
                    logs: [{use: mask@1}, {processor: transform/mask}] | twice
                    logs: [{use: mask@1}], traces: [{use: mask@1, with: {fields: [a]}}] | another name
                    logs/none: [{use: mask@1}] | has no pipeline
                    metrics: [{use: mask@1}] | metrics: true
                    traces: [{use: parse-json@1}] | pipelines of logs
                    logs: [~] | must be
                    logs: ~ | must be
                    """)
    void mistakeIsAnErrorAtItsLine(String steps, String message) {
        assertThat(
                        errors(
                                StepBlueprints.of(
                                        logs("{use: parse-json@1, name: json}"),
                                        "steps: {\n  %s}".formatted(steps))))
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.message()).contains(message);
                    assertThat(issue.file() + ":" + issue.line())
                            .isEqualTo(StepBlueprints.TEAM_FILE + ":7");
                });
    }

    @Test
    void stepsAndArgumentsAreLimited() {
        String many =
                IntStream.range(0, Step.MAX_STEPS)
                        .mapToObj("{use: sample-logs@1, name: s%d}"::formatted)
                        .collect(Collectors.joining(", "));
        assertThat(errors(StepBlueprints.of(MASK, logs(many))).toString())
                .contains("at most 200 steps");
        assertThat(
                        errors(StepBlueprints.of("", logs(many.replace("sample-logs", "mask"))))
                                .toString())
                .contains("larger than 1 MiB");
        assertThat(
                        errors(
                                        StepBlueprints.of(
                                                "",
                                                logs(
                                                        "{use: drop-logs-by-text@1, with: {text: %s}}"
                                                                .formatted("a".repeat(4097)))))
                                .toString())
                .contains("at most 4096");
    }

    @Test
    void fieldWithTheEditorsPrefixGetsARemark() {
        String steps = logs("{use: mask@1, with: {fields: [body.card, user.name]}}");
        assertThat(StepBlueprints.of(logs("{use: parse-json@1}"), steps).remarks())
                .filteredOn(each -> each.is(IssueCode.STEP_FIELD_PREFIX))
                .singleElement()
                .satisfies(each ->
                        assertThat(each.message()).contains("write card instead of body.card"));
    }

    @Test
    void maskWarnsOnlyAfterTheMessageHasLostItsName() {
        String parent = logs("{use: sample-logs@1}, {use: extract-message@1}");
        String mask = "use: mask@1, with: {fields: [msg]}";
        assertThat(StepBlueprints.of(parent, logs("{%s}".formatted(mask))).issues())
                .filteredOn(each -> each.is(IssueCode.STEP_ORDER))
                .singleElement()
                .satisfies(each -> assertThat(each.message()).contains("before: extract-message"));
        assertThat(
                        StepBlueprints.of(
                                        parent,
                                        logs("{%s, before: extract-message}".formatted(mask)))
                                .issues())
                .noneMatch(each -> each.is(IssueCode.STEP_ORDER));
    }

    @Test
    void processorThatIsAnInheritedStepGetsAdviceThatWorks() {
        String listed = logs("{processor: transform/ours}");
        assertThat(errors(StepBlueprints.of(listed, listed)).toString())
                .contains("delete this one", "before: transform/ours");
        TestRepository followed =
                StepBlueprints.of(listed, logs("{use: parse-json@1, before: transform/ours}"));
        assertThat(StepBlueprints.logProcessors(followed.snapshot(), Map.of()))
                .containsSubsequence("transform/parse-json", "transform/ours");
    }

    @Test
    void orderAgainstTheStagesIsKeptWithAWarning() {
        TestRepository repository =
                StepBlueprints.of(
                        logs("{use: mask@1}, {use: sample-logs@1}"), logs("{use: parse-json@1}"));
        assertThat(repository.issues())
                .filteredOn(each -> each.is(IssueCode.STEP_ORDER))
                .singleElement()
                .satisfies(each -> assertThat(each.message()).contains("before: sample-logs"));
        assertThat(StepBlueprints.logProcessors(repository.snapshot(), Map.of()))
                .containsSubsequence("filter/sample-logs", "transform/parse-json");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    steps: {logs: [{use: parse-json@1, before: mask}]} | runs before it
                    steps: {logs: [{processor: transform/ours, before: mask}]} | runs before it
                    parameters: [{name: text, type: string, default: other}] | differs
                    parameters: [{name: active, type: bool, default: false}] | without it
                    config: {processors: {transform/mask: {error_mode: ignore}}} | another name
                    config: {service: {pipelines: {logs/new: {receivers: [nop], exporters: [nop]}}}} | copy its step
                    config: {service: {pipelines: {logs: {processors: '${env:A}'}}}} | written out
                    config: {connectors: {forward: {}}, service: {pipelines: {logs/in: {receivers: [nop], exporters: [forward]}, logs: {receivers: [forward]}}}};steps: {logs/in: [{use: parse-json@1}]} | runs before it
                    """)
    void teamCannotWeakenARequiredStep(String team, String message) {
        assertThat(errors(requiring("step: mask", MASK, team.replace(';', '\n'))))
                .singleElement()
                .satisfies(each -> assertThat(each.message()).contains(message));
    }

    @Test
    void teamRepeatsARequiredStepInItsOwnPipeline() {
        assertThat(
                        errors(
                                requiring(
                                        "step: mask",
                                        MASK,
                                        """
                                        config: {service: {pipelines: {logs/new: {receivers: [nop], exporters: [nop]}}}}
                                        steps:
                                          logs: [{use: parse-json@1, source: app}]
                                          logs/new: [{use: mask@1, with: {patterns: [ping]}}, {use: parse-logfmt@1}]
                                        """)))
                .isEmpty();
    }

    @Test
    void requiredStepMustExistAndRunWhole() {
        assertThat(errors(requiring("step: mask, name: pii", MASK, "")).toString())
                .contains("does not have");
        assertThat(
                        errors(
                                        requiring(
                                                "step: sample-logs",
                                                logs("{use: sample-logs@1, source: app}"),
                                                ""))
                                .toString())
                .contains("remove source");
        String base = logs("{use: deduplicate-logs@1}");
        assertThat(errors(requiring("step: deduplicate-logs", base, ""))).isEmpty();
        assertThat(
                        errors(
                                        requiring(
                                                "step: deduplicate-logs",
                                                base,
                                                "config: {service: {pipelines: {logs/new: {receivers: [nop], processors: [transform/deduplicate-logs.restore_time], exporters: [nop]}}}}"))
                                .toString())
                .contains("in one piece");
    }

    @Test
    void stepCreatesAMissingSectionOfProcessors() {
        Snapshot snapshot =
                StepBlueprints.of(
                                logs("{use: sample-logs@1}"),
                                "remove: [processors, 'service::pipelines::logs::processors']")
                        .snapshot();
        assertThat(StepBlueprints.config(snapshot, Map.of()).at("processors").entriesOrEmpty())
                .containsOnlyKeys("filter/sample-logs");
    }
}
