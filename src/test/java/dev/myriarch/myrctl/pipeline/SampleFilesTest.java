package dev.myriarch.myrctl.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SampleFilesTest {
    private static final String CONFIG =
            """
            processors:
              transform/salted: {log_statements: ['set(log.body, "${env:SALT}")']}
              resource: {attributes: [{key: site, value: "${env:SITE:-none}"}]}
            service:
              pipelines:
                logs: {receivers: [otlp], processors: [k8s_attributes, transform/salted, resource, batch], exporters: [out]}
                metrics: {receivers: [otlp], processors: [resource_detection], exporters: [out]}
            """;

    private static SampleFiles save(String host, List<String> records) {
        return SampleFiles.of(
                new SampleFiles.Origin(
                        host,
                        "logs",
                        List.of("k8s_attributes", "batch"),
                        true,
                        1.0 / 3,
                        List.of("the sample lacks: 3 records"),
                        Instant.EPOCH),
                records.stream().map(each -> Json.read("{\"record\": " + each + "}")).toList(),
                new SampleFiles.Target(
                        "saved.json",
                        "one",
                        YamlReader.read(CONFIG, YamlLimits.defaults()).getFirst().toValue(),
                        SecretRedactor.withoutHashes()),
                40_000);
    }

    private static PipelineCase read(String test, String input) {
        return new PipelineCaseReader("saved.yaml", (_, _) -> input).read(test);
    }

    private static String body(String text) {
        return "{\"body\": {\"stringValue\": \"%s\"}}".formatted(text);
    }

    @Test
    void savedSampleIsATestThatSkipsWhatNeedsTheHost() {
        String host = "web\nexpect: {a: b} #";
        SampleFiles files = save(host, List.of(body("a"), body("b")));

        PipelineCase test = read(files.test(), files.input());

        assertThat(files.test()).contains("personal data");
        assertThat(test.warnings()).isEmpty();
        assertThat(test.expectations()).isEmpty();
        assertThat(test.setup().skippedProcessors())
                .containsExactlyInAnyOrder("k8s_attributes", "transform/salted");
        assertThat(test.inputs())
                .containsExactly(
                        new Input.Tapped(
                                "logs",
                                true,
                                host,
                                Map.of("k8s_attributes", "74234e98"),
                                Optional.of(0.333),
                                true,
                                List.of("the sample lacks: 3 records"),
                                List.of(Json.read(files.input()))));
        assertThat(files.input().lines()).contains("{\"body\":{\"stringValue\":\"a\"}},");
    }

    @Test
    void secretsAreRemovedWhereverARecordHasThem() {
        String bytes =
                Base64.getEncoder()
                        .encodeToString("password=zq5secret".getBytes(StandardCharsets.UTF_8));
        SampleFiles files =
                save(
                        "web-1",
                        List.of(
                                body("login user=ada password=zq1secret"),
                                body("{\\\"api_key\\\": \\\"zq2secret\\\"}"),
                                """
                                {"traceId": "5b8efff798038103d269b633813fc60c", "timeUnixNano": "1700000000000000000",
                                 "eventName": "https://ada:zq6secret@example.com/", "future": "zq7secret",
                                 "body": {"kvlistValue": {"values": [{"key": "db.password", "value": {"intValue": "987654321"}}]}},
                                 "attributes": [
                                  {"key": "http.request.header.authorization", "value": {"arrayValue": {"values": [{"stringValue": "Bearer zq3secret"}]}}},
                                  {"key": "url.full", "value": {"stringValue": "https://example.com/?token=zq4secret"}},
                                  {"key": "raw", "value": {"bytesValue": "%s"}},
                                  {"key": "http.response.status_code", "value": {"intValue": "200"}}]}
                                """
                                        .formatted(bytes)));

        assertThat(files.input())
                .doesNotContain("zq", "987654321", bytes)
                .contains(
                        "user=ada",
                        "5b8efff798038103d269b633813fc60c",
                        "1700000000000000000",
                        "{\"intValue\":\"200\"}",
                        "http.request.header.authorization");
        assertThat(files.redactedValues()).isEqualTo(7);
        assertThat(read(files.test(), files.input()).warnings()).isEmpty();
    }

    @Test
    void copyOfASecretIsRemovedFromOtherRecords() {
        SampleFiles files =
                save(
                        "web-1",
                        List.of(body("ada typed zq1secret twice"), body("password=zq1secret")));

        assertThat(files.input()).doesNotContain("zq1secret").contains("ada typed");
        assertThat(files.redactedValues()).isEqualTo(2);
    }

    @Test
    void jsonLineWithANumericCopyStaysValid() {
        String line = "{'password':73737373737,'copy':[73737373737,1],'text':'a 73737373737'}";

        SampleFiles files = save("web-1", List.of(body(line.replace("'", "\\\""))));

        assertThat(files.input().replace("\\\"", "'"))
                .contains(
                        "{'password':'[REDACTED]','copy':['[REDACTED]',1],'text':'a [REDACTED]'}");
    }

    @Test
    void sampleThatIsTooLargeIsThinnedEvenly() {
        List<String> records =
                IntStream.range(0, 600)
                        .mapToObj(index -> body((index < 300 ? "early" : "late") + " x".repeat(35)))
                        .toList();

        SampleFiles files = save("web-1", records);

        assertThat(files.input().length()).isBetween(30_000, 40_000);
        assertThat(files.input().lines().filter(line -> line.contains("late")).count())
                .isCloseTo(files.records() / 2, within(25L));
    }

    @Test
    void onlyASavedSampleMayLackExpectations() {
        SampleFiles files = save("web-1", List.of(body("a")));

        assertThatThrownBy(() ->
                        read(
                                "{sample: one, input: [{receiver: otlp, otlpFile: a}]}",
                                files.input()))
                .hasMessageContaining("expect is missing");
        assertThatThrownBy(() ->
                        read(
                                files.test().replace("pipeline: logs", "pipeline: traces"),
                                files.input()))
                .hasMessageContaining("not of the signal of the pipeline traces");
        assertThatThrownBy(() -> read(files.test().replace("after", "behind"), files.input()))
                .hasMessageContaining("before or after");
        assertThatThrownBy(() -> read(files.test().replace("0.333", "0"), files.input()))
                .hasMessageContaining("recordsPerSecond must be a number above 0");
    }
}
