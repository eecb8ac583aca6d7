package dev.myriarch.delivery.temporary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a temporary change adds to a configuration, and when it cannot. */
class TemporaryConfigTest {
    private static final String URL = "https://myriarch.example.com/otlp";
    private static final String BASE =
            """
            receivers: {otlp: {}}
            processors: {redaction: {}}
            connectors: {round_robin: {}}
            exporters: {nop: {}}
            service:
              telemetry: {logs: {processors: [{batch: {exporter: {otlp: {endpoint: "https://myriarch.example.com/otlp/v1/logs", headers: {A: b}}}}}]}}
              pipelines:
                logs/in: {receivers: [otlp], processors: [redaction], exporters: [round_robin]}
                logs/out: {receivers: [round_robin], exporters: [nop]}
            """;

    private static final Map<String, List<String>> OLD_NAMES =
            Map.of(
                    "connectors", List.of("forward"),
                    "processors", List.of("filter"),
                    "exporters", List.of("otlphttp"));

    @Test
    void aTapAfterTheProcessorsIsAnotherExporterOfThePipeline() {
        Value config = with(new Probe.Tap("logs/in", false));

        assertThat(pipeline(config, "logs/in").at("exporters").textsOrEmpty())
                .containsExactly("round_robin", "forward/myriarch_tap");
        assertThat(pipeline(config, "logs/myriarch_tap"))
                .isEqualTo(
                        yaml(
                                """
                                receivers: [forward/myriarch_tap]
                                processors: [filter/myriarch_tap]
                                exporters: [otlphttp/myriarch_tap]
                                """));
        assertThat(
                        config.at("processors")
                                .at("filter/myriarch_tap")
                                .at("log_conditions")
                                .textsOrEmpty())
                .containsExactly(
                        "resource.attributes != nil and UnixSeconds(Now()) >= 60",
                        "log.severity_text != nil and UUID() >= \"40000000\"");
    }

    @Test
    void aTapAfterARequiredProcessorDoesNotBypassIt() {
        TemporaryConfig config = new TemporaryConfig(yaml(BASE), new ComponentSet(OLD_NAMES));
        RequiredProcessor required =
                new RequiredProcessor(
                        "b", "team", "redaction", "base", Set.of("logs"), false, Origin.NONE);

        assertThat(config.bypasses(new Probe.Tap("logs/in", true), required)).isTrue();
        assertThat(config.bypasses(new Probe.Tap("logs/in", false), required)).isFalse();
        assertThat(config.bypasses(new Probe.Tap("logs/out", false), required)).isFalse();
    }

    @Test
    void aTapBeforeTheProcessorsSharesTheReceiversAndLeavesThePipelineUnchanged() {
        Value config = with(new Probe.Tap("logs/in", true));

        assertThat(pipeline(config, "logs/in")).isEqualTo(pipeline(yaml(BASE), "logs/in"));
        assertThat(pipeline(config, "logs/myriarch_tap").at("receivers").textsOrEmpty())
                .containsExactly("otlp");
    }

    @Test
    void aTapOfLogsGivesEachRetryingReceiverAPipelineThatOnlyReads() {
        String base =
                BASE.replace(
                                "{otlp: {}}",
                                "{otlp: {}, file_log: {retry_on_failure: {enabled: true}}}")
                        .replace("[otlp]", "[otlp, file_log]")
                        .replace("round_robin", "forward");
        Map<String, List<String>> withNop = new HashMap<>(OLD_NAMES);
        withNop.put("exporters", List.of("otlphttp", "nop"));

        for (String tapped : List.of("logs/in", "logs/out")) {
            for (boolean isBeforeProcessors : List.of(true, false)) {
                var tap = new Probe.Tap(tapped, isBeforeProcessors);
                assertThat(pipeline(with(base, withNop, tap), RetryCopy.PIPELINE))
                        .isEqualTo(
                                yaml("{receivers: [file_log], exporters: [nop/copy-for-retry]}"));
                assertThat(refusal(base, OLD_NAMES, tap)).contains("exporter nop");
            }
        }
        assertThat(with(base, withNop, new Probe.DebugLog()).at("service").at("pipelines"))
                .isEqualTo(yaml(base).at("service").at("pipelines"));
    }

    @Test
    void aTapBeforeTheProcessorsCanShareAForwardConnector() {
        TemporaryConfig config =
                new TemporaryConfig(
                        yaml(BASE.replace("round_robin", "forward/otlp")),
                        new ComponentSet(OLD_NAMES));

        assertThat(config.obstacle(new Probe.Tap("logs/out", true), URL)).isEmpty();
    }

    @Test
    void aTapDoesNotReplaceTheDefaultMetricsReader() {
        assertThat(with(new Probe.Tap("logs/in", false)).at("service").at("telemetry"))
                .isEqualTo(yaml(BASE).at("service").at("telemetry"));
    }

    @Test
    void aDebugLogRemovesTheContentCountersWhichWouldLogEveryRecord() throws IOException {
        String base =
                Files.readString(
                                Path.of(
                                        "src/test/resources/golden/blueprint/self-telemetry/contents.yaml"))
                        .replace(SelfTelemetry.endpointAt(SelfTelemetry.PLACEHOLDER_URL), URL);

        assertThat(base).contains(ContentCheck.SAMPLER);
        assertThat(with(base, OLD_NAMES, new Probe.DebugLog()).toString())
                .doesNotContain(ContentCheck.NAME);
        assertThat(ContentBranch.isIn(with(base, OLD_NAMES, new Probe.Tap("logs", false))))
                .isTrue();
        assertThat(refusal(base, OLD_NAMES, new Probe.Tap("logs/" + ContentCheck.NAME, false)))
                .endsWith("it has logs, traces");
    }

    @Test
    void aDebugLogKeepsSelfTelemetryAndItsFormOfHeaders() {
        Value logs = with(new Probe.DebugLog()).at("service").at("telemetry").at("logs");

        assertThat(logs.at("level")).isEqualTo(Value.of("debug"));
        assertThat(logs.at("processors").elementsOrEmpty())
                .map(each -> each.at("batch").at("exporter").at("otlp").at("headers"))
                .containsExactly(yaml("A: b"), yaml("Authorization: Bearer token"));
    }

    @Test
    void refusesWhatTheCollectorCannotRunOrWouldTakeDataFromThePipeline() {
        assertThat(refusal(BASE, OLD_NAMES, new Probe.Tap("logs", false)))
                .endsWith("it has logs/in, logs/out");
        assertThat(refusal(BASE, OLD_NAMES, new Probe.Tap("logs/out", true)))
                .contains("receives from the connector round_robin");
        Probe tap = new Probe.Tap("logs/in", false);
        assertThat(refusal(BASE, Map.of("processors", List.of("batch")), tap))
                .contains("connector forward, processor filter, exporter otlp_http");
        assertThat(refusal(BASE, Map.of(), tap)).contains("has not reported its components");
        assertThat(refusal(BASE.replace("{nop: {}}", "${file:e.yaml}"), OLD_NAMES, tap))
                .contains("cannot extend exporters");
        assertThat(
                        refusal(
                                "service: {telemetry: '${file:t.yaml}'}",
                                OLD_NAMES,
                                new Probe.DebugLog()))
                .contains("cannot extend service.telemetry.logs.processors");
    }

    @Test
    void aDebugLogIsRejectedIfItsLinesWouldReachAnotherDestination() {
        for (String base :
                List.of(
                        BASE.replace("myriarch.example.com", "backend.example.com"),
                        BASE.replace("[{batch:", "[{simple: {exporter: {console: {}}}}, {batch:"),
                        BASE.replace("[{batch:", "['${file:p.yaml}', {batch:"))) {
            assertThat(refusal(base, OLD_NAMES, new Probe.DebugLog()))
                    .contains("exports the collector's log to another destination");
        }
    }

    private static String refusal(String base, Map<String, List<String>> components, Probe probe) {
        return new TemporaryConfig(yaml(base), new ComponentSet(components))
                .obstacle(probe, URL)
                .orElseThrow()
                .reason();
    }

    private static Value with(Probe probe) {
        return with(BASE, OLD_NAMES, probe);
    }

    private static Value with(String base, Map<String, List<String>> components, Probe probe) {
        TemporaryConfig config = new TemporaryConfig(yaml(base), new ComponentSet(components));
        assertThat(config.obstacle(probe, URL)).isEmpty();
        return config.with(
                new TemporaryChange.Terms(probe, 10, 4, Instant.EPOCH, Instant.ofEpochSecond(60)),
                new TemporaryConfig.Destination(
                        URL,
                        new SelfTelemetry.Tls(Optional.empty(), Optional.empty(), Optional.empty()),
                        new Secret("token")));
    }

    private static Value pipeline(Value config, String id) {
        return config.at("service").at("pipelines").at(id);
    }

    private static Value yaml(String text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }
}
