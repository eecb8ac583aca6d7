package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.pipeline.SampleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code diff --data} with a saved sample and no assertion, for changes that a canary passes. */
final class DataDiffScenarioTest {
    private static final String CONFIG =
            """
            receivers:
              otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
              file_log:
                include: [/var/log/*.log]
                include_file_path: true
                operators:
                  - type: regex_parser
                    regex: '^(?P<day>\\S+)'
                    timestamp: {parse_from: attributes.day, layout: '%Y-%m-%d'}
            processors:
              memory_limiter: {check_interval: 1s, limit_mib: 4000}
              resource: {attributes: [{key: service.name, value: unknown, action: insert}]}
              transform/mask: {log_statements: ['replace_pattern(log.body, "password=\\\\S+", "password=***")']}
              transform/labels: {metric_statements: ['delete_key(datapoint.attributes, "pid")']}
              filter: {log_conditions: ['IsMatch(log.body, "GET /health")']}
              k8s_attributes: {}
            connectors: {forward: {}}
            exporters:
              otlp_http: {endpoint: "https://backend.test"}
              otlp_http/slow: {endpoint: "https://backend.test", timeout: 1m}
              otlp_http/archive: {endpoint: "https://archive.test"}
            service:
              pipelines:
                metrics: {receivers: [otlp], processors: [transform/labels], exporters: [otlp_http]}
                logs/otlp: {receivers: [otlp], processors: [memory_limiter], exporters: [forward]}
                logs: {receivers: [forward, file_log], processors: [resource, transform/mask, filter], exporters: [otlp_http]}
            """;

    private static final String ADD_CHANGE = "add change --dir new --base old --fleet one";
    private static final List<String> PROCESSORS = List.of("resource", "transform/mask", "filter");

    private static final List<String> LOGS =
            List.of(
                    sent("shop", "login password=hunter2"),
                    sent("clinic", "health record saved"),
                    line("web.log", "2026-03-04 GET /cart"),
                    line("web.log", "2026-03-04 GET /shop/health-food"),
                    line("db.log", "2026-03-04 replica unhealthy"));

    @TempDir private Path folder;

    @Test
    void anOverwrittenServiceNameIsAChangedIdentity() {
        save("logs", List.of(), LOGS);

        assertThat(diff(CONFIG.replace("insert", "upsert"), "-o", "markdown"))
                .contains(
                        "### the data of 1 of 1 pipeline test changes; 1 warning\n",
                        "! warning: live, otlp_http: the identity of 2 records changes: resource.service.name \"shop\" → \"unknown\"");
    }

    @Test
    void aDeletedLabelMakesSeriesCollide() {
        save(
                "metrics",
                List.of(),
                Stream.of("/cart", "/pay", "/")
                        .map(
                                """
                                {"record": {"name": "requests", "gauge": {"dataPoints": [{"asInt": "1", "timeUnixNano": "1700000000000000000",
                                 "attributes": [{"key": "route", "value": {"stringValue": "%s"}}]}]}}}
                                """
                                        ::formatted)
                        .toList());

        assertThat(diff(CONFIG.replace("\"pid\"", "\"route\"")))
                .contains("3 metric series become 1 without aggregation", "; 1 warning\n");
    }

    @Test
    void aPatternThatNoLongerMatchesUnmasksASecret() {
        save("logs", List.of(), LOGS);

        assertThat(diff(CONFIG.replace("body, \"password", "body, \"passwd"), "-o", "json"))
                .contains("\"unmasked\"", "a value is no longer masked in 1 record: body")
                .doesNotContain("hunter2");
    }

    @Test
    void removedMaskingShowsInASampleThatIsAlreadyMasked() {
        save("logs", PROCESSORS, List.of(sent("shop", "login password=***")));

        String archive =
                "    logs/archive: {receivers: [otlp, file_log], exporters: [otlp_http/archive]}\n";

        assertThat(diff(CONFIG.replace("transform/mask, ", "") + archive))
                .contains(
                        "exit code 1",
                        "logs/archive changes, but the sample had passed the processors of another pipeline",
                        "no longer passes transform/mask",
                        "already passed it; tap with --before-processors");
    }

    @Test
    void tappedLinesPassAChangedParserOfTheirReceiver() {
        save("logs", PROCESSORS, LOGS);

        assertThat(diff(CONFIG.replace("%m-%d", "%d-%m").replace("/*.log]", "/*]")))
                .contains(
                        "the timestamp of 3 records changes: time \"2026-03-04T00:00:00Z\" → \"2026-04-03T00:00:00Z\"",
                        "5 → 5 records",
                        "file_log changes, but a replay replaces its include\n",
                        "; 1 warning;");
    }

    @Test
    void aBodyThatIsNotTheRawLineLeavesItsReceiverNotCovered() {
        save("logs", List.of(), List.of(line("web.log", "GET /cart")));

        assertThat(diff(CONFIG.replace("%m-%d", "%d-%m")))
                .contains(
                        "exit code 0", "the receiver file_log changes, but no raw line reached it");
    }

    @Test
    void aFilterThatIsTooWideIsCountedBySourceAndService() {
        save("logs", List.of(), LOGS);

        assertThat(diff(CONFIG.replace("GET /health", "health")))
                .contains(
                        "dropped by source: 1 of 1 from \"/var/log/db.log\", 1 of 2 from \"/var/log/web.log\"",
                        "dropped by service: 1 of 1 from \"clinic\", 2 of 3 from \"unknown\"")
                .doesNotContain("warning", "not covered");
    }

    @Test
    void aTotalLossIsDeclaredOnlyAfterTheAuthorNamesIt() {
        save(
                "logs",
                List.of(),
                Collections.nCopies(20, LOGS).stream().flatMap(List::stream).toList());
        write(CONFIG.replace("GET /health", "health"));

        assertThat(addChange("--drops-all", "clinic"))
                .contains(
                        "exit code 1",
                        "source /var/log/web.log loses 20 of 40 sampled logs",
                        "source pipeline logs loses 20 of 40 sampled logs",
                        "--drops-all /var/log/db.log");
        assertThat(folder.resolve("new/changes")).doesNotExist();
        assertThat(
                        addChange(
                                "--drops-all",
                                "clinic",
                                "--drops-all",
                                "/var/log/db.log",
                                "--dry-run"))
                .contains(
                        "exit code 0",
                        "{processor: filter, signal: logs, between: [0.2, 1]}",
                        "{signal: logs, service: 'clinic', dropped: 20, of: 20, all: true}",
                        "{signal: logs, source: '/var/log/web.log', dropped: 20, of: 40}");
    }

    @Test
    void aSampleReplacesAnEarlierDirectionAndPutsNoSensitiveNameIntoGit() throws IOException {
        save(
                "logs",
                List.of(),
                Stream.of("it's", "ada@example.com")
                        .flatMap(service ->
                                IntStream.range(0, 10)
                                        .mapToObj(index -> sent(service, "step " + index)))
                        .toList());
        write(CONFIG.replace("log_conditions: [", "log_conditions: ['log.body == \"step 1\"', "));
        assertThat(CommandRun.in(folder, ADD_CHANGE.split(" ", -1)).err()).contains("\"fewer\"");

        assertThat(addChange()).contains("exit code 0", "updated ");

        try (Stream<Path> files = Files.list(folder.resolve("new/changes"))) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            assertThat(Files.readString(all.getFirst()))
                    .contains("between: [0.45, 1]", "service: 'it''s', dropped: 1, of: 10")
                    .doesNotContain("fewer", "ada@");
        }
    }

    @Test
    void anEditWithoutAnEffectOnTheSampleHasNothingToDeclare() {
        save("logs", List.of(), LOGS);
        write(CONFIG.replace("GET /health", "GET /(health)"));

        assertThat(addChange())
                .contains("filter in one: no effect on the sample; nothing to declare")
                .doesNotContain("note:", "--base");
    }

    @Test
    void aFileThatIsNoLongerReadIsATotalLoss() {
        save("logs", List.of(), LOGS);
        write(CONFIG.replace("/*.log]", "/web.log]"));

        assertThat(addChange())
                .contains("exit code 1", "--drops-all /var/log/db.log")
                .doesNotContain("web.log");
    }

    @Test
    void anExcludedFileGivesARangeAlsoToAFleetWithoutASample() {
        save(
                "logs",
                List.of(),
                Collections.nCopies(10, LOGS).stream().flatMap(List::stream).toList());
        write(CONFIG.replace("/*.log]", "/*.log]\n    exclude: [/var/log/web.log]"));
        for (String side : List.of("old", "new")) {
            Path root = folder.resolve(side);
            CommandRun.object(
                    root,
                    "two.yaml",
                    "Fleet",
                    "two",
                    "selector: {matchAttributes: {site: b}}\nblueprint: one");
            CommandRun.object(
                    root, "samples/agents/two.yaml", "SampleAgent", "two", "attributes: {site: b}");
        }
        String command =
                "add change --dir new --base old --fleet two --dry-run --drops-all /var/log/web.log";

        assertThat(run(Stream.of(command.split(" ", -1))))
                .contains(
                        "file_log in two: 10 instead of 30",
                        "dropped in one:",
                        "{receiver: file_log, signal: logs, between: [0.")
                .doesNotContain("drops:");
    }

    @Test
    void aSampleThatLacksANewFileGivesNoRangeForAnUnchangedFilter() {
        save(
                "logs",
                List.of(),
                List.of(
                        line("web.log", "2026-03-04 GET /health"),
                        line("web.log", "2026-03-04 GET /health"),
                        line("web.log", "2026-03-04 GET /health"),
                        line("db.log", "2026-03-04 ready")));
        write(CONFIG.replace("/*.log]", "/db.log, /srv/new.log]"));

        assertThat(addChange("--dry-run"))
                .contains("file_log in one: not measured")
                .doesNotContain("filter in one");
    }

    @Test
    void namingAServiceConfirmsTheLossOfItsOwnFiles() {
        String resource =
                "{\"resource\": {\"attributes\": [{\"key\": \"service.name\", \"value\": {\"stringValue\": \"probe\"}}]},";
        save(
                "logs",
                List.of(),
                Stream.concat(
                                Stream.of("pod-1.log", "pod-2.log", "shared.log")
                                        .map(file ->
                                                resource
                                                        + line(file, "2026-03-04 healthy")
                                                                .substring(1)),
                                Stream.of(
                                        line("shared.log", "2026-03-04 unhealthy"),
                                        line("db.log", "2026-03-04 ready")))
                        .toList());
        write(CONFIG.replace("GET /health", "health"));

        assertThat(addChange())
                .contains("--drops-all probe", "--drops-all /var/log/shared.log")
                .doesNotContain("pod-");
    }

    @Test
    void aLossConfirmedForOneFleetIsNotWrittenIntoAChangeOfSeveral() {
        save("logs", List.of(), LOGS);
        write(CONFIG.replace("GET /health", "record saved"));
        Path root = folder.resolve("new");
        CommandRun.object(
                root,
                "two.yaml",
                "Fleet",
                "two",
                "selector: {matchAttributes: {site: b}}\nblueprint: one");
        String change =
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Change
                metadata: {name: c}
                spec:
                  fleets: [one, two]
                  expect:
                    - {processor: filter, signal: logs, effect: fewer}
                """;
        CommandRun.write(root, "c.yaml", change);

        assertThat(addChange("--drops-all", "clinic")).contains("c.yaml was not updated");
        assertThat(root.resolve("c.yaml")).hasContent(change);

        addChange("--drops-all", "clinic", "--fleet", "two");
        assertThat(root.resolve("c.yaml")).content().contains("all: true");
    }

    @Test
    void whatASamplerDropsByChanceIsNoTotalLoss() {
        save("logs", List.of(), LOGS);
        write(CONFIG);
        CommandRun.in(
                folder,
                "add step sample-logs --dir new --blueprint one --param percent=1".split(" ", -1));

        assertThat(addChange("--dry-run"))
                .contains("exit code 0", "0 instead of", "between: [0.01, 1]");
    }

    private String addChange(String... options) {
        return run(Stream.concat(Stream.of(ADD_CHANGE.split(" ", -1)), Stream.of(options)));
    }

    @Test
    void aSecondPipelineDuplicatesOnlyAtTheSameDestinationAndChangesNoTest() throws IOException {
        save("logs", List.of(), LOGS);
        Path test = folder.resolve("new/samples/tests/live.yaml");
        Files.writeString(
                test,
                Files.readString(test)
                        + "expect: {otlp_http: {count: 5}, otlp_http/slow: {count: 0}}\n");
        String added =
                """
                logs/again: {receivers: [file_log], processors: [k8s_attributes], exporters: [otlp_http/slow]}
                logs/archive: {receivers: [otlp], exporters: [otlp_http/archive]}
                """;

        assertThat(diff(CONFIG + added.indent(4)))
                .contains(
                        "otlp_http, otlp_http/slow: the destination gets 3 duplicate records",
                        "otlp_http/archive: a value is no longer masked in 1 record",
                        "k8s_attributes in logs/again changes, but it is skipped",
                        "; 2 warnings");
        assertThat(run(Stream.of("test", "new"))).contains("1 of 1 as expected");
    }

    @Test
    void changesThatNoRecordReachesAreNamedAndAreNoDifference() {
        String changed = CONFIG.replace("4317", "4319").replace("\"pid\"", "\"route\"");
        String[] expected = {
            "exit code 0",
            "! not covered: in one, the receiver otlp changes, but a replay runs only file and syslog receivers",
            "the processor transform/labels in metrics changes, but no record reached it"
        };
        assertThat(diff(changed)).contains(expected).contains("there are no pipeline tests");

        save("logs", List.of(), LOGS);

        assertThat(diff(changed))
                .contains(expected)
                .contains("0 of 1 pipeline test changes; 2 changed parts not covered");
    }

    @Test
    void theEstimateHasTheDropsOfAStepForOneSource() {
        save("logs", List.of(), LOGS);
        write(CONFIG);
        CommandRun added =
                CommandRun.in(
                        folder.resolve("new"),
                        "add",
                        "drop-logs-by-text",
                        "--blueprint",
                        "one",
                        "--param",
                        "text=health",
                        "--param",
                        "source=file_log");

        assertThat(run(Stream.of("diff", "old", "new", "--data")))
                .as(added.transcript())
                .contains("5 → 3 records", "otlp_http: saves about")
                .doesNotContain("is not included", "not covered");
    }

    @Test
    void aFleetWithoutASampleAgentAndAReceiverThatLosesASignalAreNotCovered() {
        for (String side : List.of("old", "new")) {
            CommandRun.object(
                    folder.resolve(side),
                    "two.yaml",
                    "Fleet",
                    "two",
                    "selector: {matchAttributes: {site: b}}\nblueprint: one");
        }
        String changed = CONFIG.replaceFirst(" +metrics: .*\n", "");

        assertThat(diff(changed))
                .contains(
                        "in two, the blueprint one changes, but the fleet has no sample agent",
                        "in one, the receiver otlp changes");
        assertThat(diff(changed, "--fleet", "one")).doesNotContain("in two");
        assertThat(diff(CONFIG)).doesNotContain("not covered");
    }

    private static String sent(String service, String body) {
        return """
        {"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "%s"}}]},
         "record": {"body": {"stringValue": "%s"}}}
        """
                .formatted(service, body);
    }

    private static String line(String file, String body) {
        return """
        {"record": {"timeUnixNano": "1772582400000000000", "body": {"stringValue": "%s"}, "attributes": [
         {"key": "day", "value": {"stringValue": "2026-03-04"}},
         {"key": "log.file.name", "value": {"stringValue": "%s"}},
         {"key": "log.file.path", "value": {"stringValue": "/var/log/%s"}}]}}
        """
                .formatted(body, file, file);
    }

    /** As {@code tap --save} does. */
    private void save(String pipeline, List<String> passed, List<String> items) {
        Value config = YamlReader.read(CONFIG, YamlLimits.defaults()).getFirst().toValue();
        SampleFiles sample =
                SampleFiles.of(
                        new SampleFiles.Origin(
                                "web-1",
                                pipeline,
                                passed,
                                !passed.isEmpty(),
                                20,
                                List.of(),
                                Instant.EPOCH),
                        items.stream().map(Json::read).toList(),
                        new SampleFiles.Target(
                                "live.json", "one", config, SecretRedactor.withoutHashes()));
        CommandRun.write(folder, "new/samples/tests/live.yaml", sample.test());
        CommandRun.write(folder, "new/samples/tests/live.json", sample.input());
    }

    private String diff(String changed, String... options) {
        write(changed);
        return run(Stream.concat(Stream.of("diff", "old", "new", "--data"), Stream.of(options)));
    }

    private void write(String changed) {
        Map.of("old", CONFIG, "new", changed)
                .forEach((name, config) -> {
                    Path root = folder.resolve(name);
                    CommandRun.object(
                            root,
                            "blueprint.yaml",
                            "Blueprint",
                            "one",
                            "config:\n" + config.indent(2));
                    CommandRun.object(
                            root,
                            "fleet.yaml",
                            "Fleet",
                            "one",
                            "selector: {matchAttributes: {site: a}}\nblueprint: one");
                    CommandRun.object(
                            root,
                            "samples/agents/one.yaml",
                            "SampleAgent",
                            "one",
                            "attributes: {site: a}");
                });
    }

    private String run(Stream<String> arguments) {
        Stream<String> collector = Stream.of("--collector", RealCollectorScenarioTest.collector());
        return CommandRun.in(folder, Stream.concat(arguments, collector).toArray(String[]::new))
                .transcript();
    }
}
