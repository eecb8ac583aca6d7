package dev.myriarch.myrctl.edit.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TextSamplesTest {
    private static final Value CONFIG =
            Json.read(
                    """
                    {"connectors": {"forward": {}}, "service": {"pipelines": {
                      "logs/in": {"receivers": ["otlp", "syslog"], "exporters": ["forward"]},
                      "logs": {"receivers": ["forward", "file_log/app"], "exporters": ["debug"]},
                      "logs/audit": {"receivers": ["file_log/audit"], "exporters": ["debug"]},
                      "metrics": {"receivers": ["otlp"], "exporters": ["debug"]}}}}
                    """);
    private static final String OTLP =
            "{\"resourceLogs\": [{\"scopeLogs\": [{\"logRecords\": [{\"body\": {\"stringValue\": \"a\"}}]}]}]}\n";

    private final TextSamples logs = new TextSamples(CONFIG, "logs");

    private static PreviewSample parse(String pipeline, String text) {
        return new TextSamples(CONFIG, pipeline)
                .parse("a.log", text, Optional.empty(), Optional.empty());
    }

    @Test
    void linesPreferAFileReceiverAndOtlpItsOwn() {
        assertThat(logs.lineReceivers()).containsExactly("file_log/app", "syslog", "otlp");
        assertThat(parse("logs", "{\"msg\": 1}").test().inputs())
                .containsExactly(
                        new Input.Lines("file_log/app", "{\"msg\": 1}\n", Optional.empty()));
        assertThat(parse("logs", OTLP + OTLP).label()).isEqualTo("a.log (into otlp)");
        assertThat(PreviewSample.records(parse("logs", OTLP + OTLP).test())).isEqualTo(2);
        assertThat(logs.parse("a.log", OTLP, Optional.of(false), Optional.empty()).label())
                .contains("file_log/app");
    }

    @Test
    void fileInUtf16GetsAFindingUntilItsReceiverReadsThat(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("a.log"), "\uFEFFtoken=a\r\n", StandardCharsets.UTF_16LE);
        String config =
                """
                {"receivers": {"file_log": {"encoding": "%s"}},
                 "service": {"pipelines": {"logs": {"receivers": ["file_log"], "exporters": ["debug"]}}}}
                """;

        Value unset = Json.read(config.formatted("utf-8"));
        PreviewSample sample = new TextSamples(unset, "logs").read(CommandRun.context(false), file);

        assertThat(EncodingMismatch.of(sample, unset))
                .map(PreviewFinding::text)
                .singleElement()
                .asString()
                .contains("pass every mask", "encoding to utf-16le");
        assertThat(EncodingMismatch.of(sample, Json.read(config.formatted("utf-16be")))).hasSize(1);
        assertThat(EncodingMismatch.of(sample, Json.read(config.formatted("UTF-16LE")))).isEmpty();
    }

    @Test
    void linesOfAnotherReceiverBecomeBodiesWithANote() {
        PreviewSample sample =
                logs.parse("a.log", "a\r\n\r\n\"b\"", Optional.empty(), Optional.of("otlp"));

        assertThat(
                        OtlpRecords.of(
                                sample.test().inputs().getFirst().requests().getFirst(),
                                _ -> false))
                .map(each -> each.at("body"))
                .containsExactly(Value.of("a"), Value.of("\"b\""));
        assertThat(sample.notes()).singleElement().asString().contains("that otlp would set");
    }

    @Test
    void unusableTextIsRefusedWithTheReason() {
        Map.of(
                        " \n",
                        "is empty",
                        "a\0",
                        "NUL bytes",
                        OTLP + "{",
                        "not OTLP JSON",
                        "{\"resourceLogs\": []}",
                        "needs records of one signal",
                        "a\n".repeat(PreviewSample.MAX_RECORDS + 1),
                        "at most 10000",
                        "é".repeat(PreviewSample.MAX_BYTES / 2 + 1),
                        "larger than 4 MiB")
                .forEach((text, reason) ->
                        assertThatThrownBy(() -> parse("logs", text))
                                .hasMessageContainingAll("a.log", reason));
        assertThatThrownBy(() -> parse("metrics", "a"))
                .hasMessageContaining("select another pipeline");
        assertThatThrownBy(() ->
                        logs.parse("a.log", "a", Optional.empty(), Optional.of("file_log/audit")))
                .hasMessageContaining("choose one of");
    }

    @Test
    void damagedOtlpHasRecordsOrIsRefused() {
        Random random = Seeds.random();
        for (int round = 0; round < 2_000; round++) {
            int start = random.nextInt(OTLP.length());
            String text =
                    new StringBuilder(OTLP)
                            .replace(
                                    start,
                                    start + random.nextInt(40),
                                    List.of("", "1", "null", "[", "}", "\"").get(round % 6))
                            .toString();
            try {
                assertThat(PreviewSample.records(parse("logs", text).test())).as(text).isPositive();
            } catch (PipelineException e) {
                assertThat(e).hasMessageContaining("a.log");
            }
        }
    }
}
