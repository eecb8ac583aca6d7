package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddChangeTest {
    private static final String REPOSITORY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: "1001"}
            spec: {selector: {matchAttributes: {os.type: linux}}, blueprint: b, selfTelemetry: {enabled: true}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: b}
            spec:
              config:
                receivers:
                  otlp: {protocols: {grpc: {endpoint: "localhost:4317"}}}
                  hostmetrics: {scrapers: {cpu: {}}}
                  prometheus:
                    config:
                      global: {scrape_interval: 15s}
                      scrape_configs: [{job_name: a}, {job_name: b}]
                processors:
                  probabilistic_sampler: {sampling_percentage: 50}
                  filter: {traces: {span: [name == "ping"]}}
                exporters: {otlp/old: {endpoint: "backend.test:4000"}}
                service:
                  pipelines:
                    traces: {receivers: [otlp], processors: [filter, probabilistic_sampler], exporters: [otlp/old]}
                    metrics: {receivers: [hostmetrics, prometheus], exporters: [otlp/old]}
            """;
    private static final String ROOT =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Boundary
            metadata: {name: team}
            spec: {directory: team, agents: {}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec: {waves: [{name: all, percent: 100}], dataFlow: {onUndeclaredEffect: pause}}
            """;

    private Path folder;

    @BeforeEach
    void writeBothSides(@TempDir Path temporary) throws IOException {
        folder = temporary;
        for (String side : List.of("main", "gitops")) {
            Files.writeString(
                    Files.createDirectories(folder.resolve(side + "/team")).resolve("all.yaml"),
                    REPOSITORY);
            Files.writeString(folder.resolve(side + "/root.yaml"), ROOT);
            Files.writeString(
                    Files.createDirectories(folder.resolve(side + "/samples/agents"))
                            .resolve("a.yaml"),
                    "name: a\nattributes: {os.type: linux}\n");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    percentage: 50 | percentage: 12.5 | {processor: probabilistic_sampler, signal: traces, factor: 0.25}
                    {scrapers | {collection_interval: 10s, scrapers | {receiver: hostmetrics, signal: metrics, factor: 6}
                    15s | 45s | {receiver: prometheus, signal: metrics, factor: 0.33}
                    [hostmetrics, | [ | {receiver: hostmetrics, signal: metrics, effect: removed}
                    job_name: a | job_name: a, scrape_interval: 5s | {receiver: prometheus, signal: metrics, between: [1, 3]}
                    cpu: {} | cpu: {}, disk: null | {receiver: hostmetrics, signal: metrics, effect: more}
                    , {job_name: b}] | ] | {receiver: prometheus, signal: metrics, effect: fewer}
                    "ping" | "ping", name == "pong" | {processor: filter, signal: traces, effect: fewer}
                    4317 | 4417 | {receiver: otlp, effect: closedAddress}
                    , probabilistic_sampler] | ] | {processor: probabilistic_sampler, signal: traces, factor: 2}
                    """)
    void writesWhatTheDiffShowsOnceAndInsideTheBoundary(String old, String next, String entry)
            throws IOException {
        CommandRun run = addAfter(old, next);

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run("add", "change", "--base", "main").err()).contains("no undeclared effect");
        assertThat(written()).contains(entry);
        assertThat(run("validate").transcript()).doesNotContain("declaration_unmatched");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ping | health | processor: filter, signal: traces, effect: DIRECTION
                    cpu | disk | receiver: hostmetrics, signal: metrics, effect: DIRECTION
                    filter | filter/renamed | processor: filter/renamed
                    {scrapers | {timeout: 5s, scrapers | no undeclared effect
                    {scrapers: { | {collection_interval: 10s, scrapers: {disk: {}, | receiver: hostmetrics
                    percentage: 50 | percentage: 0 | processor: probabilistic_sampler
                    otlp/old | otlp/new | no undeclared effect
                    """)
    void guessesNoFactor(String old, String next, String note) throws IOException {
        CommandRun run = addAfter(old, next);

        assertThat(run.err()).contains(note);
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(folder.resolve("gitops/team/changes")).doesNotExist();
    }

    @Test
    void declaresANewSourceBesideARenamedOne() throws IOException {
        Files.writeString(
                folder.resolve("gitops/team/all.yaml"),
                REPOSITORY
                        .replace("[hostmetrics,", "[otlp, hostmetrics,")
                        .replace("hostmetrics", "host_metrics"));

        assertThat(run("add", "change", "--base", "main").exitCode()).isZero();
        assertThat(written())
                .contains("{receiver: otlp, signal: metrics, effect: new}")
                .doesNotContain("receiver: host");
    }

    @ParameterizedTest
    @CsvSource({"/crash/*.log, true", "/app/debug.log, false", "/**/debug.log, false"})
    void aNewReceiverHidesTheDirectionOnlyIfItCanTakeOverTheFiles(String glob, boolean isKnown)
            throws IOException {
        String before =
                REPOSITORY.replace(
                                "    receivers:\n",
                                "    receivers:\n      filelog: {include: [/app/*.log]}\n")
                        + "        logs: {receivers: [filelog], exporters: [otlp/old]}\n";
        Files.writeString(folder.resolve("main/team/all.yaml"), before);
        Files.writeString(
                folder.resolve("gitops/team/all.yaml"),
                before.replace(
                                "*.log]}",
                                "*.log], exclude: [/app/debug.log]}\n      filelog/new: {include: [%s]}"
                                        .formatted(glob))
                        .replace("[filelog]", "[filelog, filelog/new]"));

        assertThat(run("add", "change", "--base", "main").exitCode()).isZero();
        assertThat(written().contains("effect: fewer")).isEqualTo(isKnown);
    }

    @Test
    void aDryRunOfAnEntrySaysThatItRunsNoSample() {
        assertThat(
                        run("add", "nginx", "--blueprint", "b", "--dry-run", "--collector", "auto")
                                .err())
                .contains("what is dropped is not checked");
    }

    @Test
    void namesAFleetWithoutASampleAgent() throws IOException {
        Files.delete(folder.resolve("gitops/samples/agents/a.yaml"));
        assertThat(addAfter("15s", "45s").err())
                .contains("no sample agent shows the effect on 1001");
    }

    @Test
    void writesTheEntryThatAFindingAboutContentsPrints() throws IOException {
        String entry = "{processor: filter, signal: logs, effect: changesSeverity}";

        assertThat(run("add", "change", "--fleet", "1001", "--expect", entry).exitCode()).isZero();
        assertThat(written()).contains("- " + entry);
    }

    @Test
    void writesAGivenEntryAndRejectsAWrongOne() throws IOException {
        assertThat(
                        run(
                                        "add",
                                        "change",
                                        "--fleet",
                                        "1001",
                                        "--expect",
                                        "processor: filter, factor: 0")
                                .err())
                .contains("--expect factor: must be from");
        assertThat(
                        run(
                                        "add",
                                        "change",
                                        "--fleet",
                                        "1001",
                                        "--expect",
                                        "processor: filter, factor: 0.4")
                                .exitCode())
                .isZero();

        assertThat(written()).contains("- {processor: filter, factor: 0.4}");
        assertThat(addAfter("ping", "health").err()).contains("no undeclared effect");
    }

    @Test
    void aCatalogueEntryIsDeclaredOnlyIfThePolicyAsksForIt() throws IOException {
        CommandRun run = run("add", "nginx", "--blueprint", "b");
        assertThat(run.out()).as(run.err()).contains("declared the effect on 1001 in ");
        Files.writeString(folder.resolve("gitops/root.yaml"), ROOT.replace("pause", "continue"));
        assertThat(run("add", "sample-traces", "--blueprint", "b").exitCode()).isZero();

        assertThat(written())
                .contains("{receiver: nginx, signal: metrics, effect: new, mayBeIdle: true}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"sample-logs | between: [0.1, 1]", "drop-debug-logs | effect: fewer"})
    void aStepThatDropsRecordsIsDeclaredWithoutASample(String step, String effect)
            throws IOException {
        Files.writeString(
                folder.resolve("gitops/team/all.yaml"),
                REPOSITORY + "        logs: {receivers: [otlp], exporters: [otlp/old]}\n");

        CommandRun run = run("add", "step", step, "--blueprint", "b");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(written())
                .contains("{processor: filter/%s, signal: logs, %s}".formatted(step, effect));
    }

    @Test
    void declaresTheRemovalOfAConnectorThatMakesAnotherSignal() throws IOException {
        Files.writeString(
                folder.resolve("main/team/all.yaml"),
                REPOSITORY
                        .replace("    service:", "    connectors: {count: {}}\n    service:")
                        .replace("sampler], exporters: [", "sampler], exporters: [count, ")
                        .replace("[hostmetrics,", "[count, hostmetrics,"));

        assertThat(run("add", "change", "--base", "main").exitCode()).isZero();
        assertThat(written()).contains("{connector: count, signal: metrics, effect: removed}");
        assertThat(run("add", "change", "--base", "main").err()).contains("no undeclared effect");
        assertThat(run("validate").transcript()).doesNotContain("declaration_unmatched");
    }

    private CommandRun addAfter(String old, String next) throws IOException {
        Files.writeString(folder.resolve("gitops/team/all.yaml"), REPOSITORY.replace(old, next));
        return run("add", "change", "--base", "main");
    }

    private CommandRun run(String... arguments) {
        return CommandRun.in(folder, arguments);
    }

    private String written() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("gitops/team/changes"))) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            return Files.readString(all.getFirst());
        }
    }
}
