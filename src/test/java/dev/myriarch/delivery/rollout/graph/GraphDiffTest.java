package dev.myriarch.delivery.rollout.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.ComponentRef;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pipeline is written as {@code name: receivers > processors > exporters}. */
final class GraphDiffTest {
    private static final String COMPONENTS =
            """
            receivers:
              otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}
              otlp/same: {protocols: {grpc: {endpoint: ":4317"}}}
              otlp/local: {protocols: {grpc: {}}}
              otlp/http: {protocols: {http: {endpoint: "0.0.0.0:4317"}}}
              otlp/env: {protocols: {grpc: {endpoint: "${env:IP}:4317"}}}
              syslog: {tcp: {listen_address: "0.0.0.0:514"}}
              syslog/udp: {udp: {listen_address: "0.0.0.0:514"}}
              nginx: {endpoint: "localhost:80"}
              file_log: {include: [a.log], start_at: beginning, storage: file_storage}
              filelog: {include: [a.log], start_at: beginning, storage: file_storage}
              file_log/new: {include: [a.log], start_at: beginning, storage: file_storage}
              file_log/json: {include: [a.log], operators: [{type: json_parser}]}
            processors: {batch: {}, transform: {a: 1}, transform/same: {a: 1}, transform/other: {a: 2}, filter: {}}
            connectors: {forward: {}, routing: {}, count: {}}
            exporters:
              otlp: {endpoint: a}
              otlp/same: {endpoint: a, timeout: 1s}
              otlp/tenant: {endpoint: a, headers: {tenant: b}}
              otlp/other: {endpoint: b}
              debug: {}
              debug/same: {}
              debug/all: {verbosity: detailed}
              file: {path: out}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    logs: otlp >> otlp | logs: otlp >> otlp; logs/2: otlp >> otlp | second_path otlp
                    logs: otlp >> otlp | logs: otlp >> otlp/same, otlp | second_path otlp/same
                    logs: otlp >> otlp | logs: otlp >> otlp, forward; logs/2: forward >> otlp | second_path otlp
                    logs: file_log >> otlp | logs: file_log, file_log/json >> otlp | second_path otlp
                    logs: otlp >> otlp | logs: otlp >> otlp, otlp/tenant, otlp/other | ''
                    logs: otlp >> otlp | logs: otlp >> otlp; traces: otlp >> otlp | ''
                    logs: otlp >> otlp | logs: otlp >> routing; logs/1: routing >> otlp; logs/2: routing >> otlp | ''
                    logs: otlp >> otlp | logs: otlp >> routing; logs/1: routing >> otlp, otlp/same | second_path otlp/same
                    metrics: otlp >> otlp | metrics: otlp >> otlp, count; metrics/2: count >> otlp | ''
                    logs: otlp >> otlp, otlp/same | logs: otlp/same >> otlp; logs/2: otlp/same >> otlp | ''
                    logs: otlp >> otlp | logs: otlp/local >> otlp | closed_address otlp
                    logs: otlp >> otlp | logs: otlp/http >> otlp | closed_address otlp
                    logs: otlp >> otlp | logs: otlp/env >> otlp | closed_address otlp
                    logs: syslog >> otlp | logs: syslog/udp >> otlp | closed_address syslog
                    logs: otlp/local, otlp/env, nginx >> otlp | logs: otlp >> otlp | ''
                    logs: otlp > transform > otlp | logs: otlp >> otlp/other | leaves_path transform
                    logs: otlp > transform > otlp | logs/2: otlp >> otlp/other | leaves_path transform
                    logs: otlp > transform > otlp | logs: otlp > transform/other > otlp | leaves_path transform
                    logs: otlp, syslog > filter > otlp | logs: otlp > filter > otlp; logs/2: syslog >> otlp | leaves_path filter
                    logs: otlp > filter > otlp | logs: otlp >> routing; logs/1: routing > filter > otlp; logs/2: routing >> otlp | leaves_path filter
                    logs: otlp > filter > otlp | logs: otlp >> forward; logs/2: forward > filter > otlp | ''
                    logs: otlp > filter > otlp | logs: otlp > filter > otlp; logs/2: otlp >> otlp/other | ''
                    logs: otlp > transform, batch > otlp | logs/2: otlp > transform/same > otlp/same | ''
                    logs: otlp >> otlp | logs: otlp >> otlp, debug, nop | local_sink debug
                    logs: otlp >> otlp | logs: otlp >> otlp, forward; logs/2: forward >> file | local_sink file
                    logs: otlp >> debug | logs: otlp >> debug/all | local_sink debug/all
                    logs: otlp >> debug | logs: otlp, syslog >> debug/same | ''
                    logs: file_log >> otlp | logs: file_log/new >> otlp | sent_again file_log/new
                    logs: filelog >> otlp | logs: file_log >> otlp | ''
                    """)
    void namesWhatTheGraphsShow(String before, String after, String expected) {
        assertThat(String.join(", ", names(diff(before, after)))).isEqualTo(expected);
    }

    @Test
    void aReceiverWithoutStorageSendsItsFilesAgainAtEveryChange() {
        String config =
                """
                receivers: {file_log: {start_at: beginning}}
                service: {pipelines: {logs: {receivers: [file_log], exporters: [otlp]}}}
                """;
        assertThat(
                        GraphDiff.of(
                                        Topology.of(config.getBytes(StandardCharsets.UTF_8)),
                                        Topology.of(
                                                config.replace("otlp", "kafka")
                                                        .getBytes(StandardCharsets.UTF_8)))
                                .changes())
                .singleElement()
                .extracting(GraphChange::text)
                .asString()
                .contains("has no storage", "every change pauses until it has one");
    }

    @Test
    void eachSignalNeedsItsOwnDeclaration() {
        assertThat(
                        diff(
                                        "logs: otlp > filter > otlp; traces: otlp > filter > otlp",
                                        "logs: otlp >> otlp; traces: otlp >> otlp")
                                .changes())
                .extracting(each -> each.declaration().yaml())
                .containsExactly(
                        "{processor: filter, signal: logs, effect: leavesPath}",
                        "{processor: filter, signal: traces, effect: leavesPath}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    logs: otlp > transform/same, filter, batch > otlp/other | ''
                    logs: otlp > transform > otlp | filter
                    logs: otlp > filter, transform > otlp | filter transform
                    logs: otlp > transform, filter, transform/other > otlp | transform/other
                    logs: otlp, file_log/json > transform, filter > otlp | file_log/json
                    """)
    void findsTheChangedProcessorsAndParsers(String after, String expected) {
        GraphDiff diff = diff("logs: otlp > transform, filter > otlp", after);

        assertThat(
                        diff.contentEditors().stream()
                                .map(ComponentRef::id)
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void aCycleOfConnectorsIsReportedAsNotChecked() {
        GraphDiff diff =
                diff(
                        "logs: otlp >> otlp",
                        "logs: otlp/local, forward >> forward, otlp; logs/2: forward >> forward");

        assertThat(names(diff)).containsExactly("closed_address otlp");
        assertThat(GraphDiff.notChecked(List.of(diff), false))
                .singleElement()
                .asString()
                .contains("too many to compare");
    }

    @Test
    void inAnyGraphRenamesShowNothingAndACopiedPipelineIsASecondPath() {
        Random random = new Random(7);
        for (int run = 0; run < 200; run++) {
            List<String> pipelines = new ArrayList<>();
            for (int index = 0; index < 5; index++) {
                pipelines.add(
                        "logs/%d: %s > %s > %s"
                                .formatted(
                                        index,
                                        index < 3
                                                ? pick(random, "otlp", "syslog", "otlp, file_log")
                                                : pick(random, "forward", "routing"),
                                        pick(
                                                random,
                                                "",
                                                "transform",
                                                "filter",
                                                "filter, transform"),
                                        index == 1 || index == 2
                                                ? pick(random, "forward", "routing", "debug")
                                                : pick(random, "otlp/other", "otlp/tenant, file")));
            }
            String graph = String.join("; ", pipelines);
            String text = text(graph);
            String renamed =
                    text.replace("logs/", "logs/new")
                            .replaceAll(
                                    "(otlp|syslog|transform|filter|forward|routing|debug)/?",
                                    "$1/new");

            assertThat(GraphDiff.of(parse(text), parse(renamed)).changes()).as(graph).isEmpty();
            assertThat(
                            names(
                                    diff(
                                            graph,
                                            graph
                                                    + "; "
                                                    + pipelines.getFirst().replace("/0", "/copy"))))
                    .as(graph)
                    .isNotEmpty()
                    .allMatch(each -> each.startsWith("second_path"));
        }
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static List<String> names(GraphDiff diff) {
        return diff.changes().stream()
                .map(each -> each.kind().text() + " " + each.component().id())
                .toList();
    }

    private static GraphDiff diff(String before, String after) {
        return GraphDiff.of(parse(text(before)), parse(text(after)));
    }

    private static String text(String pipelines) {
        return COMPONENTS
                + "service:\n  pipelines:\n"
                + pipelines.replaceAll(
                        "(\\S+): ([^>]*)>([^>]*)>([^;]*);? ?",
                        "    $1: {receivers: [$2], processors: [$3], exporters: [$4]}\n");
    }

    private static Topology parse(String text) {
        Topology config = Topology.of(text.getBytes(StandardCharsets.UTF_8));
        assertThat(config.pipelines()).as(text).isNotEmpty();
        return config;
    }
}
