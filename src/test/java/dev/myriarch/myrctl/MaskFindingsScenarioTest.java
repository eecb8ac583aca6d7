package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.PastedCopy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code test} and {@code diff --data} say about masks that run on a real collector. */
final class MaskFindingsScenarioTest {
    private static final String BLUEPRINT =
            """
            config:
              receivers: {file_log: {include: [/var/log/app.log]}}
              processors:
                redaction/cards: {allow_all_keys: true, summary: silent, blocked_values: ["\\b[0-9]{16}\\b"]}
              exporters: {otlp_http: {endpoint: "https://backend.test"}}
              service:
                pipelines:
                  logs: {receivers: [file_log], processors: [redaction/cards], exporters: [otlp_http]}
            """;

    private static final String TEST =
            """
            sample: one
            input:
              - receiver: file_log
                lines:
                  - '{"client_ip":"203.0.113.9","headers":{"X-Forwarded-For":["203.0.113.9"]}}'
                  - '{"user":{"name":"Lovelace"},"to":"ada@example.com","password":"hunter2"}'
                  - 'not parsed: 203.0.113.9 pin=9876'
            ignore: [body.client_ip]
            expect: {otlp_http: {count: 3, golden: true}}
            """;

    private static final String SURVIVING =
            "a value that transform/mask-field masks is still exported in 2 records: body, body.headers.X-Forwarded-For";
    private static final String GARBLED =
            "in redaction/cards, a pattern has a backspace in place of the word boundary";

    @TempDir private Path folder;

    @BeforeEach
    void writeRepositories() {
        for (String side : List.of("old", "new")) {
            Path root = folder.resolve(side);
            CommandRun.object(root, "blueprint.yaml", "Blueprint", "one", BLUEPRINT);
            CommandRun.object(
                    root,
                    "fleet.yaml",
                    "Fleet",
                    "one",
                    "selector: {matchAttributes: {site: a}}\nblueprint: one");
            CommandRun.object(
                    root, "samples/agents/one.yaml", "SampleAgent", "one", "attributes: {site: a}");
        }
        CommandRun.write(folder, "new/samples/tests/lines.yaml", TEST);
        add("parse-json");
        add("mask-field --param field=client_ip --param replacement=0");
    }

    @Test
    void theCommentNamesEachFaultAndNoValue() {
        PastedCopy.add(folder.resolve("new"), "one", "remove-secrets", "--name=own");
        add("mask --param find=emails --param fields=user.name,pin,usr.näme,body.to");
        add("delete-field --param field=absent");

        assertThat(run("diff old new --data -o markdown"))
                .contains(
                        "; 5 warnings; 1 changed part not covered",
                        "! warning: lines, otlp_http: " + SURVIVING,
                        "! warning: " + GARBLED,
                        "! warning: redaction/cards masked nothing",
                        "! warning: transform/mask masked no field usr.näme;",
                        "! warning: transform/mask masked no field body.to;",
                        "transform/delete-field in logs changes, but it affected no record",
                        "not parsed: [MASKED]")
                .doesNotContain("203.0.113", "Lovelace", "ada@", "hunter2", "9876");
    }

    @Test
    void findingsAreNoDifference() {
        assertThat(run("diff new new --data -o json"))
                .contains("exit code 0", "\"surviving\"", SURVIVING, GARBLED, "\"unmatched\"");
    }

    @Test
    void aStrictTestPassesAndSaysThatItsGoldenFileHasAMaskedValue() {
        assertThat(run("test new --strict --update"))
                .contains(
                        "exit code 0",
                        "lines: masking: otlp_http: " + SURVIVING,
                        "lines: written, although a masked value is still exported",
                        "masking: " + GARBLED,
                        "masking: redaction/cards masked nothing",
                        "1 of 1 as expected")
                .doesNotContain("203.0.113");
        assertThat(run("test new --strict -o junit")).contains("exit code 0", SURVIVING, GARBLED);
    }

    @Test
    void theAdvisedStepMasksTheCopiesAndNeedsNoHashKeyInATest() {
        assertThat(run("test new --update"))
                .contains(
                        SURVIVING + "; after the other steps, add the step mask with find=ipv4\n");

        add("mask --param find=ipv4 --param metrics=true");

        assertThat(run("test new --update"))
                .contains("exit code 0")
                .doesNotContain("still exported", "not checked");
    }

    private void add(String entry) {
        assertThat(
                        CommandRun.in(
                                        folder.resolve("new"),
                                        ("add " + entry + " --blueprint one").split(" ", -1))
                                .transcript())
                .contains("exit code 0");
    }

    private String run(String command) {
        Stream<String> collector = Stream.of("--collector", RealCollectorScenarioTest.collector());
        return CommandRun.in(
                        folder,
                        Stream.concat(Stream.of(command.split(" ", -1)), collector)
                                .toArray(String[]::new))
                .transcript();
    }
}
