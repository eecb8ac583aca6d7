package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DestinationPlannerTest {
    private static final String COPY =
            "otlp-http --name=copy endpoint=https://b.example.com minSeverity=ERROR whenFull=drop";
    private static final String COUNT = "count-logs metric=n labels=user";

    @TempDir private Path folder;
    private StepRepository repository;

    @BeforeEach
    void init() {
        repository = new StepRepository(folder);
        repository.succeed("init");
    }

    @Test
    void requiredMaskCoversBothPathsInAnyOrderOfAdditions() {
        List<String> additions =
                new ArrayList<>(
                        List.of(
                                COPY,
                                COUNT,
                                "mask metrics=true",
                                "log-files include=/a.log",
                                "host-metrics",
                                "datadog whenFull=drop"));
        Collections.shuffle(additions, Seeds.random());
        additions.forEach(each -> repository.add(each.split(" ")));
        CommandRun.object(
                folder,
                "gitops/team/f.yaml",
                "Fleet",
                "team",
                """
                blueprint: linux-host
                priority: 500
                selector: {matchAttributes: {team: a}}
                parameters: {gatewayEndpoint: "gateway:4317"}
                """);
        CommandRun.object(
                folder,
                "gitops/boundary.yaml",
                "Boundary",
                "team",
                """
                directory: team
                agents: {matchAttributes: {team: a}}
                fleets: [team]
                requiredProcessors:
                  - {id: transform/mask, blueprint: linux-host, signals: [logs, metrics], allowHostReferences: true}
                """);

        repository.succeed("render", "--attr", "team=a");
        Value pipelines = repository.render().at("service").at("pipelines");
        assertThat(pipelines.at("logs/copy.export").at("processors").textsOrEmpty())
                .containsExactly("filter/copy.logs.export", "batch/copy.logs.export");
        assertThat(pipelines.at("logs").at("exporters").textsOrEmpty())
                .containsOnlyOnce("nop/keep-original");
        assertThat(pipelines.entriesOrEmpty()).doesNotContainKey("traces/copy.export");
    }

    @Test
    void validationAndFixLeaveTheirBatchProcessorsAlone() {
        repository.add(COPY.split(" "));
        repository.add(COUNT.split(" "));
        repository.add("datadog", "--pipeline=metrics", "where=team=a");

        repository.succeed("validate", "--strict");
        assertThat(repository.succeed("fix", "--check")).doesNotContain("batch", "edited");
        assertThat(repository.succeed("fix", "--check", "--only=batch")).doesNotContain(".export");
        assertThat(repository.add("persistent-queue")).doesNotContain("batch/", "nop");
    }

    @Test
    void elasticsearchGetsOnlyHistogramsAsDeltasAndCanDrop() {
        repository.add("elasticsearch", "endpoint=https://b.example.com", "whenFull=drop");

        Value config = repository.render();
        assertThat(
                        config.at("processors")
                                .at("cumulative_to_delta/elasticsearch")
                                .at("include")
                                .at("metric_types")
                                .textsOrEmpty())
                .containsExactly("histogram", "exponentialhistogram");
        assertThat(
                        config.at("exporters")
                                .at("elasticsearch")
                                .at("sending_queue")
                                .at("block_on_overflow"))
                .isEqualTo(Value.of(false));
    }

    @ParameterizedTest
    @CsvSource({
        COPY + " --pipeline=logs/otlp, a mask there does not apply",
        COUNT + " --pipeline=logs/otlp, a mask there does not apply",
        COPY + " --pipeline=traces, only logs have a severity",
        COUNT + " into=logs, pipeline for the metric: metrics",
        COUNT + " minSeverity=error, must be one of",
        COUNT + " then=drop, would drop all logs",
        COUNT + " matches=a=(, regular expression",
        COUNT + " matches=a!=b, no other operator",
        "count-logs metric=${env:A}, must match",
        "count-logs metric=n labels=a${env:A}, rename-field"
    })
    void refusesWhatWouldLeakOrStopACollector(String words, String reason) {
        CommandRun run = repository.tryAdd("linux-host", words.split(" "));

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains(reason);
    }

    @Test
    void destinationsMoveBehindACounterUnderTheirOwnConditions() {
        repository.add(COPY.split(" "));
        repository.add((COUNT + " --name=all").split(" "));
        repository.add((COUNT + " --name=errors minSeverity=ERROR then=drop").split(" "));
        String after = "logs/errors.after.export";

        assertThat(exporters(repository.render(), after))
                .containsExactlyInAnyOrder("otlp_grpc", "forward/copy.logs.export");
        assertThat(exporters(repository.render(), "logs"))
                .containsExactlyInAnyOrder(
                        "forward/all.logs.export",
                        "forward/errors.logs.export",
                        "forward/errors.after.export");
        assertThat(exporters(repository.render("copyEnabled=false"), after))
                .containsExactly("otlp_grpc");
        assertThat(exporters(repository.render("errorsEnabled=false"), "logs"))
                .contains("otlp_grpc", "forward/copy.logs.export");

        repository.succeed("add", "step", "mask", "--blueprint", "linux-host");
        assertThat(
                        repository
                                .render()
                                .at("service")
                                .at("pipelines")
                                .at("logs")
                                .at("processors")
                                .textsOrEmpty())
                .contains("transform/mask");
        assertThat(repository.tryAdd("linux-host", "otlp-http", "endpoint=https://c").transcript())
                .contains("use --pipeline " + after);
    }

    private static List<String> exporters(Value config, String pipeline) {
        return Pipelines.of(config).get(pipeline).exporters().stream()
                .filter(id -> !id.startsWith("nop/"))
                .toList();
    }

    @Test
    void refusesToMoveADestinationThatAChildRemoves() {
        CommandRun.object(
                folder,
                "gitops/child.yaml",
                "Blueprint",
                "child",
                "extends: linux-host\nlists: [{path: 'service::pipelines::logs::exporters', remove: [otlp_grpc]}]");

        assertThat(repository.tryAdd("linux-host", (COUNT + " then=continue").split(" ")).err())
                .contains("child removes exporters");
    }

    @ParameterizedTest
    @CsvSource({"'logs: {exporters: [otlp_grpc]}'", "'metrics: {receivers: [otlp]}'"})
    void refusesAConnectorThatAChildWouldDisconnect(String pipeline) {
        CommandRun.object(
                folder,
                "gitops/child.yaml",
                "Blueprint",
                "child",
                "extends: linux-host\nconfig: {service: {pipelines: {%s}}}".formatted(pipeline));

        assertThat(repository.tryAdd("linux-host", COUNT.split(" ")).err())
                .contains("are replaced in child");
    }
}
