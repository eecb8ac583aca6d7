package dev.myriarch.myrctl.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class OtlpJsonTest {
    @Test
    void requestsInARowAreSplitWhateverTheirTextsAndLayout() {
        Random random = new Random(16);
        List<String> gaps = List.of("", "\n", "\r\n\r\n", " ");
        for (int round = 0; round < 200; round++) {
            List<Value> requests = new ArrayList<>();
            StringBuilder file = new StringBuilder();
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                StringBuilder text = new StringBuilder();
                random.ints(6, 0, 5).forEach(index -> text.append("{}\"\\a".charAt(index)));
                Value inner = Value.ofTexts(Map.of("k", text.toString()));
                requests.add(new Value.Mapping(Map.of("r", inner)));
                String gap = gaps.get(random.nextInt(gaps.size()));
                file.append("{%1$s\"r\":%1$s%2$s%1$s}%1$s".formatted(gap, Json.write(inner)));
            }

            assertThat(OtlpJson.requests(file.toString())).as(file.toString()).isEqualTo(requests);
        }
    }

    @Test
    void errorHasTheLineInTheFile() {
        assertThatThrownBy(() -> OtlpJson.requests("{}\n{\n}\n{\"a\": x}\n"))
                .hasMessageContaining("line 4");
        for (String text : List.of("", "{}{", "{} x", "{}}")) {
            assertThatThrownBy(() -> OtlpJson.requests(text)).isInstanceOf(JsonException.class);
        }
    }

    @Test
    void keysThatTheCollectorDropsAreNamedOnce() {
        String request =
                """
                {"resourceLogs": [{"attributes": [], "scopeLogs": [{"logRecords": [
                  {"body": {"stringvalue": "a"}, "severity_text": "INFO", "time_unixNano": "1"},
                  {"body": {"stringvalue": "b"}, "attributes": [{"key": "k", "value": {"int_value": 1}}]}]}]}]}
                """;

        assertThat(OtlpJson.unknownKeys(OtlpJson.requests(request)))
                .containsExactly(
                        "the collector drops the unknown key \"attributes\" in resourceLogs; known: resource, schemaUrl, scopeLogs",
                        "the collector drops the unknown key \"stringvalue\" in body; did you mean stringValue?",
                        "the collector drops the unknown key \"time_unixNano\" in logRecords; did you mean timeUnixNano?");
    }
}
