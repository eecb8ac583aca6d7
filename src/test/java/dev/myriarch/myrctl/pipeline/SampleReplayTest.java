package dev.myriarch.myrctl.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SampleReplayTest {
    private static final String CONFIG =
            """
            {"processors": {"filter": {"log_conditions": ["resource.attributes[\\"myriarch.source\\"] != nil"]}},
             "service": {"pipelines": {"logs": {"processors": [%s]}}}}
            """;

    @Test
    void measuresAStepOfOneSourceOnlyOnASampleThatNamesItsSources() {
        assertThat(replay("host.name").needsSourceMark("filter")).isTrue();
        assertThat(replay("host.name").unseenChanges())
                .singleElement()
                .asString()
                .contains("limited to a source");
        assertThat(replay("myriarch.source").needsSourceMark("filter")).isFalse();
    }

    @Test
    void aConfigurationWithoutMarksGetsTheSampleWithoutThem() {
        SampleReplay replay = replay("myriarch.source");

        assertThat(replay.input(replay.after()).requests().toString()).contains("myriarch.source");
        assertThat(replay.input(Value.emptyMapping()).requests().toString())
                .contains("logRecords")
                .doesNotContain("myriarch.source");
    }

    private static SampleReplay replay(String attribute) {
        Value request =
                Json.read(
                        "{\"resourceLogs\": [{\"resource\": {\"attributes\": [{\"key\": \"%s\"}]}, \"scopeLogs\": [{\"logRecords\": [{}]}]}]}"
                                .formatted(attribute));
        return new SampleReplay(
                new PipelineCase.Input.Tapped(
                        "logs", false, "web-1", Map.of(), Optional.empty(), List.of(request)),
                Json.read(CONFIG.formatted("")),
                Json.read(CONFIG.formatted("\"filter\"")),
                Set.of());
    }
}
