package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pipeline tests that prove nothing, on a real collector whose processors remove no password. */
final class PipelineWarningsScenarioTest {
    private static final String CONFIG =
            """
            config:
              receivers:
                otlp: {protocols: {grpc: {}}}
                file_log: {include: [/log/*.log], exclude: [/log/audit.log]}
                file_log/bytes: {include: [/log/*.bin], encoding: nop}
                file_log/parsed:
                  include: [/log/*.kv]
                  operators:
                    - {type: regex_parser, regex: '^(?P<at>.{16}) pin=(?P<pin>.*)'}
                    - {type: time_parser, parse_from: attributes.at, layout: '%Y-%m-%d %H:%M'}
              processors:
                attributes: {actions: [{key: pin, action: delete}]}
              exporters: {debug: {}}
              service:
                pipelines:
                  logs:
                    receivers: [otlp, file_log, file_log/bytes, file_log/parsed]
                    processors: [attributes]
                    exporters: [debug]
            """;

    private static final String LOGIN = "receiver: file_log, lines: login password=hunter2";

    @TempDir private Path folder;

    @BeforeEach
    void repository() {
        CommandRun.object(folder, "blueprint.yaml", "Blueprint", "one", CONFIG);
        CommandRun.object(
                folder,
                "fleet.yaml",
                "Fleet",
                "one",
                "selector: {matchAttributes: {site: a}}\nblueprint: one");
        CommandRun.object(
                folder, "samples/agents/one.yaml", "SampleAgent", "one", "attributes: {site: a}");
    }

    private void test(String name, String input, String expect, String... more) {
        CommandRun.write(
                folder,
                "samples/tests/" + name + ".yaml",
                "sample: one\ninput: [{%s}]\nexpect: {debug: {%s}}\n%s"
                        .formatted(input, expect, String.join("\n", more)));
    }

    private String run(String command, String... options) {
        return CommandRun.in(
                        folder,
                        Stream.concat(
                                        Stream.of(
                                                command,
                                                ".",
                                                "--collector",
                                                RealCollectorScenarioTest.collector()),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .transcript();
    }

    @Test
    void warningsFailOnlyWithStrict() {
        test("map", LOGIN, "count: 1, notContains: [{body: hunter2}]");
        test(
                "key",
                "receiver: otlp, otlp: {resourceLogs: [{scopeLogs: [{logRecords: [{body: {stringvalue: hunter2}}]}]}]}",
                "count: 1, notContains: [hunter2]");
        test("path", LOGIN + ", path: /logs/app.log", "notContains: [hunter2]");
        CommandRun.write(folder, "samples/tests/data/hosts.yaml", "hosts: [a]");
        CommandRun.write(folder, "samples/tests/.drafts/old.yaml", "{");

        assertThat(run("test"))
                .contains(
                        "exit code 0",
                        "map: warning: debug: notContains {\"body\":\"hunter2\"} cannot fail",
                        "key.yaml:2: the collector drops the unknown key \"stringvalue\"",
                        "key: warning: debug: notContains \"hunter2\" cannot fail",
                        "path: warning: debug: notContains proves nothing",
                        "path: file_log does not read /logs/app.log: include has only /log/*.log",
                        "data/hosts.yaml: warning: not run",
                        "3 of 3 as expected")
                .doesNotContain("drafts");
        assertThat(run("test", "--strict")).contains("exit code 1", "0 of 4 as expected");
        assertThat(CommandRun.in(folder, "test", "--strict").transcript())
                .contains("exit code 2", "--strict needs them to run");
    }

    @Test
    void valueInIgnoredFieldsOrBytesFailsAndSoDoesAnExcludedPath() {
        test("ignored", LOGIN, "notContains: [hunter2]", "ignore: [body]");
        test("bytes", "receiver: file_log/bytes, lines: x hunter2", "notContains: [hunter2]");
        test("excluded", LOGIN + ", path: /log/audit.log", "count: 1");
        test("web/nested", LOGIN, "notContains: [hunter2]");

        String result = run("test");

        assertThat(result)
                .contains(
                        "exit code 1",
                        "debug got 0 records, expected 1",
                        "exclude has /log/audit.log",
                        "0 of 4 as expected");
        assertThat(Stream.of("ignored", "bytes", "web/nested"))
                .allMatch(name -> result.contains(name + " failed\n  debug must not get"));
    }

    @Test
    void soundTestsPassWithStrict() {
        String parsed = "receiver: file_log/parsed, linesFile: app.kv";
        CommandRun.write(folder, "samples/tests/web/app.kv", "2020-03-01 10:00 pin=77");
        test(
                "web/utc",
                parsed,
                "golden: true, contains: {time: '2020-03-01T10:00:00Z', attributes: {pin: null}}");
        test(
                "web/tokyo",
                parsed,
                "contains: {time: '2020-03-01T01:00:00Z'}",
                "timeZone: Asia/Tokyo");
        test("excluded", LOGIN + ", path: /log/audit.log", "count: 0, notContains: [hunter2]");

        assertThat(run("test", "--strict", "--update"))
                .contains("exit code 0", "web/utc: written", "3 of 3 as expected");
        assertThat(folder.resolve("samples/tests/web/golden/utc.yaml")).exists();
    }

    @Test
    void updateKeepsTheGoldenFileOfANestedTestThatCannotBeRead() {
        test("web/sound", LOGIN, "count: 1");
        test("web/typo", LOGIN, "golden: [true");
        CommandRun.write(folder, "samples/tests/web/golden/typo.yaml", "debug: []");

        assertThat(run("test", "--update")).contains("web/typo.yaml: warning: not run");
        assertThat(folder.resolve("samples/tests/web/golden/typo.yaml")).exists();
    }

    @Test
    void validateCreatesNoFileOutsideItsDirectory(@TempDir Path outside) throws IOException {
        String config =
                CONFIG.replace(
                                "exporters: {debug: {}}",
                                """
                                exporters:
                                    debug: {use_internal_logger: false, output_paths: [OUT/a, "file://OUT/b", ../..OUT/c, "${env:D:-OUT/d}"]}\
                                """)
                        .replace(
                                "service:\n",
                                "service:\n    telemetry: {logs: {output_paths: [OUT/e], error_output_paths: [OUT/f]}}\n")
                        .replace("OUT", outside.toString());
        CommandRun.object(folder, "blueprint.yaml", "Blueprint", "one", config);

        assertThat(run("validate"))
                .contains("exit code 0", "on 1 distinct configuration")
                .doesNotContain("collector_");
        try (Stream<Path> files = Files.list(outside)) {
            assertThat(files).isEmpty();
        }
    }
}
