package dev.myriarch.fleet.dataflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.testing.TestRedactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExporterFeedsTest {
    /** A pipeline is written as receivers, processors and exporters. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "otlp, file_log > batch > otlp | file_log otlp",
                "statsd > > otlp | ''",
                "otlp > resource, filter, batch > otlp, otlp/b | filter",
                "otlp > filter > otlp; file_log > filter > otlp | filter",
                "otlp > filter > otlp; file_log > filter > otlp/b | ''",
                "otlp > filter > otlp; file_log > filter, transform > otlp | transform",
                "otlp > memory_limiter, batch > otlp; file_log > memory_limiter > otlp/b | otlp",
                "otlp > batch, memory_limiter > otlp; file_log > memory_limiter > otlp/b | ''",
                "otlp > filter > forward; forward, file_log > batch > otlp | file_log filter",
                "otlp > memory_limiter > forward; forward > resource > otlp | resource",
                "otlp > filter > routing; routing > > otlp | ''",
                "forward > > forward, otlp | ''"
            })
    void countsOnlyWhatCertainlyReachesTheExporter(String pipelines, String expected) {
        String[] all = pipelines.split(";", -1);
        String text =
                IntStream.range(0, all.length)
                        .mapToObj(index ->
                                "logs/%d: {receivers: [%s]}"
                                        .formatted(
                                                index,
                                                all[index]
                                                        .replaceFirst(">", "], processors: [")
                                                        .replace(">", "], exporters: [")))
                        .collect(Collectors.joining(", "));
        assertThat(counters("pipelines: {" + text + "}")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "instrument_name: 'otelcol_exporter_sent_*' | aggregation: {drop: {}} | ''",
                "instrument_type: counter | name: other | ''",
                "instrument_name: '*', meter_name: otelhttp | aggregation: {drop: {}} | otlp",
                "instrument_name: 'otelcol_exporter_enqueue_size*' | aggregation: {drop: {}} | otlp",
                "instrument_name: 'otelcol_exporter_send_failed_*' | attribute_keys: {excluded: [error.type, error.permanent]} | otlp"
            })
    void aViewThatHidesTheOutputTurnsTheCheckOff(String selector, String stream, String expected) {
        assertThat(
                        counters(
                                "pipelines: {logs: {receivers: [otlp], exporters: [otlp]}}, telemetry: {metrics: {views: [{selector: {%s}, stream: {%s}}]}}"
                                        .formatted(selector, stream)))
                .isEqualTo(expected);
    }

    @Test
    void anEffectiveConfigurationThatLacksTheAppliedChangeIsNotUsed() {
        Value earlier = ConfigText.parse(CountingCollector.CONFIG).orElseThrow();
        Value applied =
                ConfigText.parse(
                                CountingCollector.CONFIG.replace(
                                        "[resource]", "[resource, filter]"))
                        .orElseThrow();
        assertThat(ExporterFeeds.of(earlier, applied)).isEqualTo(ExporterFeeds.NONE);
    }

    @Test
    void theViewsForBytesKeepTheCheckOn() throws IOException {
        Value rendered =
                ConfigText.parse(
                                Files.readString(
                                        Path.of(
                                                "src/test/resources/golden/blueprint/self-telemetry/bytes.yaml")))
                        .orElseThrow();
        String telemetry = StoredText.json(rendered.at("service").at("telemetry"));
        assertThat(telemetry).contains("otelcol_exporter_send_failed_*");
        assertThat(
                        counters(
                                "pipelines: {logs: {receivers: [otlp], exporters: [otlp]}}, telemetry: "
                                        + telemetry))
                .isEqualTo("otlp");
    }

    /** Effective configurations are stored redacted. */
    private static String counters(String service) {
        Value config =
                ConfigText.parse(
                                TestRedactor.create()
                                        .redactConfig(
                                                "connectors: {forward: {}, routing: {}}\nservice: {"
                                                        + service
                                                        + "}"))
                        .orElseThrow();
        return Stream.ofNullable(
                        ExporterFeeds.of(config, config).byExporter().get(FlowReports.EXPORTER))
                .flatMap(each -> each.counters().stream())
                .map(key -> key.component().id())
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
