package dev.myriarch.delivery.temporary.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import dev.myriarch.delivery.temporary.SampledRecord;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.proto.Otlp;
import dev.myriarch.myrctl.view.LogLine;
import dev.myriarch.platform.gen.view.SampledRecordView;
import dev.myriarch.testing.TestRedactor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How the requests of taps and debug logs become records. */
class SampledRecordsTest {
    private final DebugLogRecords debugLog = new DebugLogRecords(TestRedactor.create());

    @Test
    void aMetricIsOneRecordThatCountsItsDataPointsEvenWithAByteThatIsNotUtf8() {
        String request =
                """
                {"resourceMetrics": [{"scopeMetrics": [{"scope": {"name": "café"},
                  "metrics": [{"name": "m125", "gauge": {"dataPoints": [{"asInt": "1"}, {"asInt": "2"}]}}]}]}]}
                """;

        List<SampledRecord> records =
                TapRecords.read("metrics", request.getBytes(StandardCharsets.ISO_8859_1));

        assertThat(records).map(SampledRecord::items).containsExactly(2);
        assertThat(records.getFirst().bytes()).isEqualTo(30);
        assertThat(Json.write(records.getFirst().scope())).contains("caf");
    }

    @Test
    void debugLinesAreInTheOrderOfTheirTimesAndWithoutSecrets() throws IOException {
        Otlp.ResourceRecords resource =
                Otlp.ResourceRecords.newBuilder()
                        .addScopes(scope(2, "second").toByteString())
                        .addScopes(
                                scope(1, "first https://app:hunter2-x9@db.example.com")
                                        .toByteString())
                        .build();
        byte[] request =
                Otlp.ExportRequest.newBuilder()
                        .addResources(resource.toByteString())
                        .build()
                        .toByteArray();

        List<String> lines =
                debugLog.read(request).stream().map(each -> Json.write(each.record())).toList();

        assertThat(lines).hasSize(2).noneMatch(line -> line.contains("hunter2"));
        assertThat(lines.getFirst()).contains("first https://", "db.example.com", "password");
    }

    @Test
    void aDebugLineKeepsListsWithoutSecretsUpToALimit() throws IOException {
        assertThat(
                        line(
                                "paths",
                                list(
                                        text("/a.log"),
                                        Otlp.AnyValue.newBuilder().setIntValue(7).build(),
                                        list(text("nested")))))
                .endsWith("paths=[/a.log, 7, …]");
        assertThat(line("paths", list())).endsWith("paths=[]");
        assertThat(
                        line(
                                "paths",
                                list(
                                        Collections.nCopies(103, text("a"))
                                                .toArray(Otlp.AnyValue[]::new))))
                .endsWith("a, … 3 more]");
        assertThat(
                        List.of(
                                line("password", list(text("hunter2-x9"))),
                                line("urls", list(text("https://app:hunter2-x9@db.example.com"))),
                                line("args", list(text("--password"), text("hunter2-x9")))))
                .allMatch(line -> line.contains("REDACTED") && !line.contains("hunter2"));
    }

    /** As myrctl prints it. */
    private String line(String key, Otlp.AnyValue value) throws IOException {
        Otlp.KeyValue pair = Otlp.KeyValue.newBuilder().setKey(key).setValue(value).build();
        Otlp.LogRecord record =
                Otlp.LogRecord.newBuilder().addAttributes(pair.toByteString()).build();
        Otlp.ScopeRecords scope =
                Otlp.ScopeRecords.newBuilder().addRecords(record.toByteString()).build();
        Otlp.ResourceRecords resource =
                Otlp.ResourceRecords.newBuilder().addScopes(scope.toByteString()).build();
        byte[] request =
                Otlp.ExportRequest.newBuilder()
                        .addResources(resource.toByteString())
                        .build()
                        .toByteArray();
        return LogLine.ofRecord(
                new SampledRecordView(
                        new Value.Mapping(
                                Map.of("record", debugLog.read(request).getFirst().record()))));
    }

    private static Otlp.AnyValue list(Otlp.AnyValue... elements) {
        UnknownFieldSet.Builder array = UnknownFieldSet.newBuilder();
        List.of(elements).forEach(each -> array.mergeLengthDelimitedField(1, each.toByteString()));
        return Otlp.AnyValue.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder()
                                .mergeLengthDelimitedField(5, array.build().toByteString())
                                .build())
                .build();
    }

    @Test
    void aBodyInAnotherEncodingIsRejected() {
        byte[] text = "not OTLP".getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> TapRecords.read("logs", text)).isInstanceOf(JsonException.class);
        assertThatThrownBy(() -> TapCounters.read(text)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> debugLog.read(text)).isInstanceOf(IOException.class);
    }

    private static Otlp.ScopeRecords scope(long time, String body) {
        Otlp.KeyValue password =
                Otlp.KeyValue.newBuilder().setKey("password").setValue(text("hunter2-y7")).build();
        Otlp.LogRecord record =
                Otlp.LogRecord.newBuilder()
                        .setTimeUnixNano(time)
                        .setBody(text(body))
                        .addAttributes(password.toByteString())
                        .build();
        return Otlp.ScopeRecords.newBuilder().addRecords(record.toByteString()).build();
    }

    private static Otlp.AnyValue text(String text) {
        return Otlp.AnyValue.newBuilder().setStringValue(text).build();
    }
}
