package dev.myriarch.fleet.blueprint.collector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Configurations that a collector accepts, and that lose all their data. */
final class DataLossRemarksTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    file_log | | | probabilistic_sampler | | 1
                    filelog/a | | fail_closed: true | batch, probabilistic_sampler, transform | | 1
                    journald | | | batch | probabilistic_sampler | 1
                    syslog | | | probabilistic_sampler | probabilistic_sampler | 1
                    file_log | include: [/trace_id.log] | | probabilistic_sampler | | 1
                    otlp | | | probabilistic_sampler | | 0
                    file_log | | | batch | | 0
                    file_log | | fail_closed: false | probabilistic_sampler | | 0
                    file_log | | from_attribute: id | probabilistic_sampler | | 0
                    file_log | | sampling_priority: keep | probabilistic_sampler | | 0
                    file_log | | | transform | probabilistic_sampler | 0
                    file_log | operators: [{type: trace_parser}] | | probabilistic_sampler | | 0
                    file_log | operators: [{type: json_parser, trace: {}}] | | probabilistic_sampler | | 0
                    """)
    void samplerIsReportedOnlyWhenItsLinesHaveNoTraceId(ArgumentsAccessor row) {
        String config =
                """
                receivers: {%1$s: {%2$s}}
                connectors: {forward: {}}
                processors:
                  batch: {}
                  probabilistic_sampler: {sampling_percentage: 20, %3$s}
                  transform: {log_statements: ['set(log.trace_id.string, log.body)']}
                service:
                  pipelines:
                    logs: {receivers: [%1$s], processors: [%4$s], exporters: [forward]}
                    logs/next: {receivers: [forward], processors: [%5$s], exporters: [debug]}
                """
                        .formatted(
                                row.toList().stream()
                                        .map(each -> Objects.toString(each, ""))
                                        .toArray());

        assertThat(remarks(config, IssueCode.SAMPLER_DROPS_LOGS))
                .hasSize(Objects.requireNonNull(row.getInteger(5)))
                .allMatch(each -> each.contains("sample-logs"));
    }

    @ParameterizedTest
    @CsvSource({
        "otlp_http, https://h/private/v1/logs, logs, /v1/logs/v1/logs",
        "otlphttp/a, ${env:URL}/v1/traces/, logs/a, /v1/traces/v1/logs",
        "otlp_http, https://h/v1/metrics, metrics, ''",
        "otlp_http, https://h/v1/logs/otlp, logs, ''",
        "splunk_hec, https://h/v1/logs, logs, ''"
    })
    void endpointIsReportedOnlyWhenTheExporterAppendsASecondPath(
            String id, String url, String pipeline, String path) {
        String config =
                """
                exporters: {%1$s: {endpoint: "%2$s", metrics_endpoint: "https://h/v1/metrics"}}
                service: {pipelines: {%3$s: {receivers: [otlp], exporters: [%1$s]}}}
                """
                        .formatted(id, url, pipeline);

        assertThat(remarks(config, IssueCode.ENDPOINT_HAS_SIGNAL_PATH))
                .hasSize(path.isEmpty() ? 0 : 1)
                .allMatch(each -> each.contains(path) && !each.contains("private"));
    }

    @ParameterizedTest
    @CsvSource({
        "probabilistic_sampler/sample-traces, '', traces, 1",
        "probabilistic_sampler/mine, '', traces/a, 1",
        "probabilistic_sampler/sample-traces, 'fail_closed: false', traces, 0",
        "probabilistic_sampler/sample-traces, 'mode: equalizing', traces, 0",
        "probabilistic_sampler/sample-traces, '', logs, 0",
        "probabilistic_sampler, '', traces, 0"
    })
    void traceSamplerIsReportedOnlyInTheFormOfTheReleasedEntry(
            String id, String setting, String pipeline, int count) {
        String config =
                """
                processors: {%1$s: {sampling_percentage: 20, %2$s}}
                service: {pipelines: {%3$s: {receivers: [otlp], processors: [%1$s], exporters: [debug]}}}
                """
                        .formatted(id, setting, pipeline);

        assertThat(remarks(config, IssueCode.SAMPLER_DROPS_SAMPLED_SPANS)).hasSize(count);
    }

    @ParameterizedTest
    @CsvSource({
        "count, batch, '', 1",
        "count, '', deltatocumulative, 0",
        "count, transform, '', 0",
        "span_metrics, '', '', 0",
        "span_metrics/delta, '', batch, 1",
        "otlp, cumulative_to_delta, '', 1",
        "otlp, 'cumulative_to_delta, delta_to_cumulative', '', 0",
        "otlp, '', '', 0"
    })
    void remoteWriteIsReportedOnlyWhenDeltasReachIt(
            String source, String first, String second, int count) {
        String config =
                """
                processors: {cumulative_to_delta: {}}
                connectors:
                  count: {}
                  span_metrics: {}
                  span_metrics/delta: {aggregation_temporality: AGGREGATION_TEMPORALITY_DELTA}
                exporters: {prometheusremotewrite: {}}
                service:
                  pipelines:
                    metrics: {receivers: [%s], processors: [%s], exporters: [forward]}
                    metrics/next: {receivers: [forward], processors: [%s], exporters: [prometheusremotewrite]}
                    metrics/other: {receivers: [count], exporters: [debug]}
                """
                        .formatted(source, first, second);

        assertThat(remarks(config, IssueCode.DELTA_TO_REMOTE_WRITE)).hasSize(count);
    }

    @ParameterizedTest
    @CsvSource({"10s, otlp, 1", "0s, otlp, 0", "10s, otlp/routed, 0"})
    void tailSamplingIsReportedOnlyBehindAReceiverThatSpreadsItsSenders(
            String age, String receiver, int count) {
        String config =
                """
                receivers:
                  otlp: {protocols: {grpc: {keepalive: {server_parameters: {max_connection_age: %s}}}}}
                  otlp/routed: {protocols: {grpc: {}}}
                processors: {tail_sampling: {}}
                service:
                  pipelines:
                    traces/in: {receivers: [otlp], exporters: [load_balancing]}
                    traces: {receivers: [%s], processors: [tail_sampling], exporters: [debug]}
                """
                        .formatted(age, receiver);

        assertThat(remarks(config, IssueCode.TAIL_SAMPLING_ON_REPLICAS)).hasSize(count);
    }

    @ParameterizedTest
    @CsvSource({
        "opensearch, opensearch, 1",
        "opensearch/main, opensearch/main, 1",
        "opensearch, debug, 0",
        "elasticsearch, elasticsearch, 0"
    })
    void openSearchExporterIsReportedWhenAPipelineUsesIt(String id, String used, int count) {
        String config =
                """
                exporters: {%s: {sending_queue: {storage: file_storage}}, debug: {}}
                service: {pipelines: {logs: {receivers: [otlp], exporters: [%s]}}}
                """
                        .formatted(id, used);

        assertThat(remarks(config, IssueCode.EXPORTER_DROPS_IN_OUTAGE))
                .hasSize(count)
                .allMatch(each -> each.contains(id));
    }

    private static List<String> remarks(String config, IssueCode code) {
        Optional<String> version = Optional.of("0.164.0");
        List<Finding> found =
                CollectorConfig.check(
                                FieldCheckTest.read(config),
                                Optional.empty(),
                                version,
                                ComponentFields.bundled().basis(version))
                        .stream()
                        .filter(each -> each.code() == code)
                        .toList();
        assertThat(found).allMatch(each -> each.equals(each.asRemark()));
        return found.stream().map(Finding::message).toList();
    }
}
