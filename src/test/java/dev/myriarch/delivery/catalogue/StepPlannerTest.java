package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.PastedCopy;
import dev.myriarch.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps, and the copies of steps that {@code myrctl fix} pastes again, beside pasted sources. */
final class StepPlannerTest {
    @TempDir private Path folder;
    private StepRepository repository;

    @BeforeEach
    void createRepository() {
        repository = new StepRepository(folder);
        repository.succeed("init");
        paste("log-files", "--name=app", "include=/var/log/app/*.log");
        paste("log-files", "--name=other", "include=/var/log/other/*.log");
    }

    @ParameterizedTest(name = "round {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void stepsRunByStageInAnyOrderOfAdditionAndWithAnyOneDisabled(long round) {
        List<String> commands =
                new ArrayList<>(
                        List.of(
                                "drop-logs-by-text --name=a text=x source=app",
                                        "parse-json --name=b source=other",
                                "parse-severity --name=c", "drop-debug-logs --name=d source=app"));
        Collections.shuffle(commands, new Random(Seeds.get() + round));
        commands.forEach(each -> paste(each.split(" ")));
        List<String> steps =
                List.of(
                        "filter/drop-logs-by-text.a",
                        "transform/parse-json.b",
                        "transform/parse-severity.c",
                        "filter/d");

        assertThat(logs(repository.render(), "processors"))
                .containsSubsequence(steps)
                .endsWith(SourceRoute.UNMARK);
        for (String off : steps) {
            Value config = repository.render(off.substring(off.length() - 1) + "Enabled=false");
            assertThat(logs(config, "processors"))
                    .doesNotContain(off)
                    .containsSubsequence(steps.stream().filter(each -> !each.equals(off)).toList());
            assertThat(logs(config, "receivers"))
                    .hasSize(3)
                    .contains("forward/file_log.app.source");
        }
    }

    @Test
    void aLimitedStepFollowsTheSwitchesOfItselfAndOfItsSource() {
        Value before = repository.render();
        paste("parse-json", "source=app");
        paste("join-multiline", "source=app", "firstLine=^a");

        assertThat(repository.render("parseJsonEnabled=false", "joinMultilineEnabled=false"))
                .isEqualTo(before);
        assertThat(logs(repository.render("appEnabled=false"), "receivers"))
                .containsExactly("forward/otlp", "file_log/other");
    }

    @Test
    void declaresTheDirectionOfAFilterAndLeavesFixNothingToDo() {
        assertThat(repository.add("drop-debug-logs", "source=app"))
                .contains("accepts any fall at filter/drop-debug-logs");
        assertThat(repository.succeed("fix")).doesNotContain("fragment");
    }

    @Test
    void namesProcessorsThatGetFieldsOrComeTooLate() {
        paste("remove-secrets");
        child("");

        assertThat(PastedCopy.add(folder, "child", "parse-json"))
                .contains("redaction/remove-secrets runs after the parser");
        assertThat(paste("drop-debug-logs")).doesNotContain("must run first");
        assertThat(paste("sample-logs"))
                .contains("in the blueprint child, transform/parse-json must run first");
    }

    @Test
    void aRequiredRedactionStillGetsLines() {
        requireRedaction();

        assertThat(paste("parse-logfmt"))
                .contains("a boundary requires redaction/remove-secrets")
                .doesNotContain("runs after the parser");
        paste("parse-severity");
        paste("drop-logs-by-text", "text=x");

        assertThat(logs(repository.render(), "processors"))
                .endsWith(
                        "filter/drop-logs-by-text",
                        "transform/remove-secrets",
                        "redaction/remove-secrets",
                        "transform/parse-logfmt",
                        "transform/parse-severity");
    }

    @Test
    void refusesAParserBeforeARequiredRedaction() {
        paste("drop-debug-logs");
        requireRedaction();
        child(
                """
                lists:
                  - {path: "service::pipelines::logs::processors", add: redaction/remove-secrets, before: filter/drop-debug-logs}
                """);

        for (String pipeline : List.of("logs", "logs/otlp")) {
            assertThatThrownBy(() -> paste("parse-json", "--pipeline=" + pipeline))
                    .hasMessageContaining("a boundary requires redaction/remove-secrets");
        }
        assertThat(repository.tryAdd("child", "parse-json").exitCode()).isZero();
    }

    @Test
    void parsersRunBeforeAMaskThatWasAddedFirst() {
        repository.add("mask");
        repository.add("parse-json");

        assertThat(logs(repository.render(), "processors"))
                .endsWith("transform/parse-json", "transform/mask");
    }

    @Test
    void aMaskSaysWhenItsChoicesLeaveOutSecrets() {
        assertThat(repository.add("mask", "find=emails")).contains("add secrets to find");
        assertThat(repository.add("mask", "--name=b", "fields=pin"))
                .doesNotContain("add secrets to find");
    }

    @Test
    void aMaskJoinsMetricsOnlyOnRequestAndNamesItsKey() {
        assertThat(repository.add("mask"))
                .contains("pipelines: traces, logs\n")
                .doesNotContain("HASH_KEY");
        assertThat(repository.tryAdd("linux-host", "mask", "--name=b", "--pipeline=metrics").err())
                .contains("only with metrics=true");
        assertThat(repository.add("mask", "--name=labels", "metrics=true", "--pipeline=metrics"))
                .contains("set the variable LABELS_HASH_KEY");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    find=email             | did you mean
                    find=                  | must not be empty unless
                    fields=a,.             | must name a field
                    patterns=(             | must be a regular expression
                    patterns=\\d*          | matches the empty text
                    patterns=a"ssn":"\\d+" | name the key in fields
                    patterns=["\\b[0-9]+"] | is a backspace
                    """)
    void rejectsAMaskThatWouldNotWork(String parameter, String message) {
        CommandRun run = repository.tryAdd("linux-host", "mask", parameter);

        assertThat(run.exitCode()).isOne();
        assertThat(run.err()).contains(message);
    }

    @Test
    void theConnectorOfADestinationCountsNothing() {
        repository.add("datadog");

        assertThat(repository.add("drop-metrics", "names=a")).doesNotContain("counts or measures");
    }

    @Test
    void refusesASourceThatAChildRemovesOrThatSharesItsConnector() {
        child(
                """
                config: {receivers: {nop: {}}}
                lists:
                  - {path: "service::pipelines::logs::receivers", remove: file_log/app}
                  - {path: "service::pipelines::logs/otlp::receivers", add: nop}
                """);

        assertThatThrownBy(() -> paste("parse-json", "source=app"))
                .hasMessageContaining("the blueprint child restates");
        assertThat(repository.tryAdd("child", "parse-json", "source=app").err())
                .contains("names no receiver");
        assertThatThrownBy(() -> PastedCopy.add(folder, "child", "parse-json", "source=otlp"))
                .hasMessageContaining("forward/otlp mixes");
        assertThat(
                        repository
                                .tryAdd(
                                        "child",
                                        "parse-json",
                                        "source=otlp",
                                        "--pipeline=logs/otlp")
                                .exitCode())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    parse-json source=ap                     | possible sources: otlp, file_log/app, file_log/other
                    join-multiline firstLine=a source=otlp   | possible sources: file_log/app, file_log/other
                    parse-json where=a!=b                    | must be FIELD=VALUE
                    parse-regex pattern=(a)                  | needs a named group
                    parse-regex pattern=(?P<a>b)(?=c)        | must be a regular expression
                    drop-logs-by-text text=( match=regex     | must be a regular expression
                    drop-logs-by-text text=                  | must not be empty
                    parse-timestamp timeZone=Europe/Berln    | must be Local or a zone
                    parse-timestamp format=yyyy-MM-dd        | must be a strptime format
                    parse-timestamp format=%s                | must be a strptime format
                    delete-field field=.                     | must name a field
                    mask patterns=(?<=pin:)[0-9]+            | lookbehind are not supported
                    mask patterns=a(?<!b)c>                  | lookbehind are not supported
                    mask patterns=a(?!b)                     | lookbehind are not supported
                    rename-field field=a to=a                | must differ from field
                    deduplicate-logs interval=0s             | greater than zero
                    deduplicate-logs interval=-1s            | greater than zero
                    """)
    void refusesAValueThatCannotWork(String command, String message) {
        CommandRun run = repository.tryAdd("linux-host", command.split(" "));

        assertThat(run.exitCode()).isOne();
        assertThat(run.err()).contains(message);
    }

    private String paste(String... words) {
        return PastedCopy.add(folder, "linux-host", words);
    }

    private void requireRedaction() {
        paste("remove-secrets");
        CommandRun.object(
                folder,
                "gitops/boundary.yaml",
                "Boundary",
                "team",
                """
                directory: fleets
                agents: {}
                requiredProcessors: [{id: redaction/remove-secrets, blueprint: linux-host, signals: [logs]}]
                """);
    }

    private void child(String spec) {
        CommandRun.object(
                folder,
                "gitops/fleets/child.yaml",
                "Blueprint",
                "child",
                "extends: linux-host\n" + spec);
    }

    private static List<String> logs(Value config, String role) {
        return config.at("service").at("pipelines").at("logs").at(role).textsOrEmpty();
    }
}
