package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.pipeline.PipelineReader;
import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code init}, {@code add} and {@code fix} give a repository the pipeline for retries. */
final class RetryCopyTest {
    private static final String REMARK = "retry_repeats_processor";
    private static final String BLUEPRINT = "gitops/blueprints/linux-host.yaml";
    private static final String OWN_COMPONENTS =
            """
              fragments:
                - name: own
                  config:
                    receivers:
                      file_log/own: {include: [/a.log], storage: file_storage/state, retry_on_failure: {enabled: true}}
                    processors:
                      attributes/own: {actions: [{key: user, action: hash}]}
                  lists:
                    - {path: "service::pipelines::logs::receivers", add: [file_log/own]}
                    - {path: "service::pipelines::logs::processors", add: [attributes/own]}
            """;

    @TempDir private Path directory;

    @BeforeEach
    void init() {
        run("init");
    }

    @Test
    void starterCoversExactlyTheReceiversThatRetryAlsoWhenTheyAreWrittenLater() throws IOException {
        assertThat(run("render", "--sample", "linux")).doesNotContain("copy-for-retry");

        edit(text -> text + OWN_COMPONENTS);
        run("add", "log-files", "--name=app", "--blueprint=linux-host", "--param=include=/b.log");

        assertThat(covered())
                .hasSize(2)
                .contains("file_log/own")
                .anyMatch(id -> id.endsWith("log/app"));
        assertThat(run("validate", "--strict")).doesNotContain(REMARK);
        assertThat(Files.readString(directory.resolve(BLUEPRINT)))
                .containsOnlyOnce("copy-for-retry");

        edit(text -> text.replace("add: [file_log/own]", "add: [otlp]"));
        assertThat(covered()).hasSize(1).doesNotContain("file_log/own");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"step sample-logs --param=percent=5", "parse-json", "kubernetes-attributes"})
    void additionToAnOlderBlueprintBringsTheFragment(String entry) throws IOException {
        asOlderRepository();

        assertThat(run(("add " + entry + " --blueprint=linux-host").split(" ", -1)))
                .contains("also gets the fragment copy-for-retry");

        assertThat(covered()).contains("file_log/own");
        assertThat(run("fix")).doesNotContain("copy-for-retry");
    }

    @Test
    void sourceBringsTheExporterWithoutAFragment() throws IOException {
        asOlderRepository();

        run("add", "journald", "--blueprint=linux-host");

        assertThat(covered()).contains("file_log/own", "journald");
        assertThat(directory.resolve(BLUEPRINT)).content().doesNotContain("copy-for-retry");
        assertThat(run("fix")).doesNotContain("copy-for-retry");
    }

    @Test
    void destinationBringsTheFragmentForTheReceiverOfAChild() throws IOException {
        edit(text -> text.replace("      nop/copy-for-retry: {}\n", ""));
        CommandRun.object(
                directory,
                "gitops/child.yaml",
                "Blueprint",
                "child",
                "extends: linux-host\n" + OWN_COMPONENTS.indent(-2));

        assertThat(run("add", "loki", "--blueprint=linux-host", "--param=endpoint=http://a/otlp"))
                .contains("also gets the fragment copy-for-retry");

        assertThat(directory.resolve(BLUEPRINT))
                .content()
                .contains("- name: copy-for-retry", "- use: loki");
    }

    @Test
    void olderRepositoryStaysValidAndItsRepairChangesNoPath() throws IOException {
        asOlderRepository();
        Value before = rendered();
        assertThat(RetryCopy.isIn(before)).isFalse();
        assertThat(run("validate", "--strict")).contains(REMARK, "attributes/own");

        assertThat(run("fix")).contains("updated blueprint linux-host with nop/copy-for-retry");

        Value after = rendered();
        assertThat(covered()).containsExactly("file_log/own");
        assertThat(run("validate", "--strict")).doesNotContain(REMARK);
        assertThat(run("fix")).isEqualTo("nothing to change\n");
        assertThat(GraphDiff.of(new Topology(before), new Topology(after)).changes()).isEmpty();
        assertThat(PipelineReader.read(after)).isEqualTo(PipelineReader.read(before));
        assertThat(Pipelines.forReplay(after).config())
                .isEqualTo(Pipelines.forReplay(before).config());
    }

    @Test
    void noEntryJoinsThePipelineOfAnImportedConfiguration() throws IOException {
        edit(text -> text + OWN_COMPONENTS + importedPipeline("nop/copy-for-retry"));

        run("add", "step", "mask", "--blueprint=linux-host");
        run("add", "otlp-http", "--blueprint=linux-host", "--param=endpoint=https://b.example.com");

        assertThat(rendered().at("service").at("pipelines").at(RetryCopy.PIPELINE))
                .isEqualTo(RetryCopy.pipeline(List.of("file_log/own")));
    }

    @Test
    void maskJoinsAPipelineOfTheSameNameThatHasADestination() throws IOException {
        edit(text -> text + OWN_COMPONENTS + importedPipeline("nop/copy-for-retry, otlp_grpc"));

        run("add", "step", "mask", "--blueprint=linux-host");

        Value pipeline = rendered().at("service").at("pipelines").at(RetryCopy.PIPELINE);
        assertThat(pipeline.at("processors").textsOrEmpty()).anyMatch(id -> id.contains("mask"));
    }

    @Test
    void pipelineOfTheSameNameIsShownIfItHasADestination() {
        String config =
                "service: {pipelines: {logs/copy-for-retry: {receivers: [otlp], exporters: [nop/copy-for-retry, otlp]}}}";

        assertThat(new Topology(parse(config)).pipelines()).hasSize(1);
        assertThat(PipelineReader.read(parse(config)).pipelines()).hasSize(1);
    }

    private static String importedPipeline(String exporters) {
        return """
            - name: imported
              config:
                service:
                  pipelines:
                    logs/copy-for-retry: {receivers: [file_log/own], exporters: [%s]}
        """
                .formatted(exporters);
    }

    private void asOlderRepository() throws IOException {
        edit(text -> text.replace("      nop/copy-for-retry: {}\n", "") + OWN_COMPONENTS);
    }

    private void edit(UnaryOperator<String> change) throws IOException {
        Path file = directory.resolve(BLUEPRINT);
        Files.writeString(file, change.apply(Files.readString(file)));
    }

    private List<String> covered() {
        return rendered()
                .at("service")
                .at("pipelines")
                .at(RetryCopy.PIPELINE)
                .at("receivers")
                .textsOrEmpty();
    }

    private Value rendered() {
        return parse(run("render", "--sample", "linux"));
    }

    private static Value parse(String config) {
        return PipelineReader.parse(config.getBytes(StandardCharsets.UTF_8)).orElseThrow();
    }

    private String run(String... arguments) {
        CommandRun run = CommandRun.in(directory, arguments);
        assertThat(run.exitCode()).as("%s", run.transcript()).isZero();
        return run.out();
    }
}
