package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.PastedCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code myrctl fix} upgrades the versions of steps. */
final class FixStepsTest {
    private static final String BLUEPRINT =
            """
            config:
              receivers: {otlp: {protocols: {grpc: {endpoint: "localhost:4317"}}}}
              exporters: {debug: {}}
              service:
                pipelines:
                  traces: {receivers: [otlp], exporters: [debug]}
                  logs: {receivers: [otlp], exporters: [debug]}
            steps:
              traces: [{use: sample-traces@1, with: {percent: 20}}]
              logs: [{use: sample-logs@1, with: {percent: 25}}]\
            """;

    @TempDir private Path folder;

    @Test
    void upgradesTheStepsAndDeclaresTheirEffectOnce() throws IOException {
        write(true);
        assertThat(CommandRun.in(folder, "validate").transcript())
                .contains("sampler_drops_sampled_spans", "step_outdated");

        assertThat(CommandRun.in(folder, "fix", "--diff").out()).contains("+kind: Change");
        assertThat(folder.resolve("changes")).doesNotExist();
        assertThat(CommandRun.in(folder, "fix").out())
                .contains("to sample-traces@2", "to sample-logs@2", "declares the effect on hosts");

        try (Stream<Path> changes = Files.list(folder.resolve("changes"))) {
            assertThat(changes)
                    .singleElement()
                    .satisfies(each ->
                            assertThat(each)
                                    .content()
                                    .contains(
                                            "filter/sample-logs, signal: logs, between: [1, 4]",
                                            "sample-traces, signal: traces, between: [1, 1000]",
                                            ".presampled, signal: traces, between: [0.2, 1]"));
        }
        assertThat(CommandRun.in(folder, "validate").transcript())
                .doesNotContain("sampler_drops", "step_outdated", "declaration_unmatched");
        assertThat(CommandRun.in(folder, "fix").out()).endsWith("nothing to change\n");
    }

    @Test
    void upgradesAMaskInAllItsPipelinesWithoutADeclaration() throws IOException {
        write(true);
        Path blueprint = folder.resolve("blueprint.yaml");
        String masked =
                Files.readString(blueprint)
                        .replaceAll(
                                "sample-\\w+@1, with: \\{percent: \\d+}",
                                "mask@1, with: {fields: [pin]}");
        Files.writeString(blueprint, masked);
        assertThat(CommandRun.in(folder, "validate").transcript()).contains("mask@2 is available");

        assertThat(CommandRun.in(folder, "fix").out()).contains("the steps mask to mask@2");

        assertThat(blueprint).hasContent(masked.replace("mask@1", "mask@2"));
        assertThat(folder.resolve("changes")).doesNotExist();
        assertThat(CommandRun.in(folder, "validate").transcript())
                .doesNotContain("step_outdated", "plaintext_secret");
    }

    @Test
    void keepsMasksWhoseUpgradeWouldExceedTheSizeOfAConfiguration() throws IOException {
        write(false);
        Path blueprint = folder.resolve("blueprint.yaml");
        String masks =
                IntStream.range(0, 10)
                        .mapToObj("{use: mask@1, name: m%d}"::formatted)
                        .collect(Collectors.joining(", "));
        Files.writeString(
                blueprint, Files.readString(blueprint).replaceAll("\\{use: sample-logs.*}", masks));

        assertThat(CommandRun.in(folder, "fix").out()).contains("kept the steps mask: with mask@2");

        assertThat(blueprint).content().contains(masks);
    }

    @Test
    void declaresNothingForAFleetWithoutSelfTelemetry() throws IOException {
        write(false);

        assertThat(CommandRun.in(folder, "fix").out()).contains("to sample-traces@2");
        assertThat(folder.resolve("changes")).doesNotExist();
    }

    @Test
    void changesNoFileIfTheDeclarationCannotBeWritten() throws IOException {
        write(true);
        Files.writeString(folder.resolve("changes"), "");

        assertThat(CommandRun.in(folder, "fix").err()).contains("no file was changed");
        assertThat(folder.resolve("blueprint.yaml")).content().contains("sample-traces@1");
    }

    @Test
    void convertedCounterKeepsTheSuccessorOfBatch() throws IOException {
        CommandRun.in(folder, "init");
        Path sample = folder.resolve("gitops/samples/agents/linux.yaml");
        Files.writeString(
                sample,
                Files.readString(sample)
                        .replaceFirst("collectorVersion: .*", "collectorVersion: 0.165.0"));
        PastedCopy.add(folder, "linux-host", "count-logs", "metric=n");

        assertThat(CommandRun.in(folder, "fix").out()).contains("converted destination count-logs");

        assertThat(CommandRun.in(folder, "render", "--sample=linux").out())
                .contains(" queue_batch/count-logs", "flush_timeout: 10s", "queue_size: 200000")
                .doesNotContain(" batch/count-logs");
        assertThat(CommandRun.in(folder, "validate", "--strict").exitCode()).isZero();
    }

    private void write(boolean selfTelemetry) throws IOException {
        CommandRun.object(folder, "blueprint.yaml", "Blueprint", "b", BLUEPRINT);
        CommandRun.object(
                folder,
                "fleet.yaml",
                "Fleet",
                "hosts",
                "blueprint: b\nselector: {matchAttributes: {os.type: linux}}\nselfTelemetry: {enabled: %s}"
                        .formatted(selfTelemetry));
    }
}
