package dev.myriarch.myrctl.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Where the rules end. {@code DataDiffScenarioTest} has each finding on a real collector. */
final class ReplayFindingsTest {
    private static final String LINE = "ada@example.com password=hunter2";

    @Test
    void onlyAValueOfTheInputCountsAsUnmasked() {
        assertThat(masking("**** password=***", "ada@example.com password=***"))
                .containsExactly("unmasked");
        assertThat(masking("password=5e884898da28", "password=hunter2"))
                .containsExactly("unmasked");
        assertThat(masking("ada@example.com", LINE)).containsExactly("unmasked");
        assertThat(masking("password=***", "password=5e884898da28")).isEmpty();
        assertThat(masking("**** password=***", "<email> password=***")).isEmpty();
        assertThat(masking(LINE, "**** password=hunter2")).isEmpty();
        assertThat(masking("**** password=***", "password=***")).isEmpty();
    }

    @Test
    void seriesCollideUnlessTheyAreAggregatedOrRenamed() {
        List<Value> before =
                List.of(point("a", 1, 5), point("b", 1, 5), point("a", 2, 0), point("b", 2, 7));

        assertThat(
                        kinds(
                                before,
                                List.of(
                                        point("", 1, 5),
                                        point("", 1, 5),
                                        point("", 2, 0),
                                        point("", 2, 7))))
                .containsExactly("collision");
        assertThat(kinds(before, List.of(point("", 1, 10), point("", 2, 7))))
                .containsExactly("dropped");
        assertThat(
                        kinds(
                                before,
                                List.of(
                                        point("c", 1, 5),
                                        point("d", 1, 5),
                                        point("c", 2, 0),
                                        point("d", 2, 7))))
                .isEmpty();
        assertThat(
                        kinds(
                                before,
                                Stream.concat(before.stream(), before.reversed().stream())
                                        .toList()))
                .containsExactly("duplicates");
    }

    private static List<String> masking(String before, String after) {
        return kinds(
                List.of(Value.ofTexts(Map.of("signal", "logs", "body", before))),
                List.of(Value.ofTexts(Map.of("signal", "logs", "body", after))));
    }

    private static Value point(String route, int time, int value) {
        return Json.read(
                """
                {"signal": "metrics", "name": "requests", "attributes": {"route": "%s"}, "time": %d, "value": %d}
                """
                        .formatted(route, time, value));
    }

    private static List<String> kinds(List<Value> before, List<Value> after) {
        return ReplayFindings.of(
                        replay(before),
                        replay(after),
                        SecretRedactor.withoutHashes(),
                        MaskedValues.of())
                .stream()
                .map(each -> each.kind().text())
                .toList();
    }

    private static Replay replay(List<Value> records) {
        return new Replay(
                Value.emptyMapping(),
                Map.of("out", RecordSet.of(records)),
                List.of(),
                List.of(new Input.Lines("file_log", LINE, Optional.empty())),
                List.of(),
                List.of(),
                List.of());
    }
}
