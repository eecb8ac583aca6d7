package dev.myriarch.delivery.edit.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordActionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    '10.0.0.1 - [01/Jan/2026] "GET /v1/health HTTP/1.1" 200' | {text: 'GET /v1/health '}
                    '{"ts":17,"msg":"request","path":"/api/v1/health"}' | {text: '"path":"/api/v1/health"'}
                    'ts=17 level=info msg="cache warmed" n=4' | {text: 'msg="cache warmed"'}
                    '2026-01-01T10:00:00Z session opened for ada@example.com in 3ms' | {text: session opened for}
                    {msg: request, path: /api/v1/health} | {field: path, value: /api/v1/health, match: equals}
                    {msg: heartbeat sent after 30s} | {field: msg, value: heartbeat sent after, match: contains}
                    """)
    void dropsByThePartOfALineThatDoesNotVary(String body, String values) {
        assertThat(RecordActions.ofRecord(log(body)).elementsOrEmpty().getLast().at("values"))
                .isEqualTo(DraftFixture.yaml(values));
    }

    @Test
    void offersNothingForAFieldThatNoStepFinds() {
        Value record = log("{a: {b.c: x, b.c.d.e: y}}");
        assertThat(RecordActions.ofField(record, "body.a.b.c").elementsOrEmpty()).hasSize(3);
        assertThat(RecordActions.ofField(record, "body.a.b.c.d.e").elementsOrEmpty()).isEmpty();
        assertThat(RecordActions.ofField(record, "signal").elementsOrEmpty()).isEmpty();
    }

    @Test
    void everyProposalApplies(@TempDir Path folder) {
        Draft draft = DraftFixture.starter(folder).draft;
        List<Value> actions =
                Stream.of(
                                RecordActions.ofRecord(
                                        log("\"a=[[x]] b=${env:Y} 'ada@example.com\\n\"")),
                                RecordActions.ofRecord(
                                        DraftFixture.yaml("{signal: metrics, name: 'a,b'}")),
                                RecordActions.ofField(
                                        DraftFixture.yaml(
                                                "{signal: traces, attributes: {'a,b': c}}"),
                                        "attributes.a,b"),
                                RecordActions.ofField(
                                        log("{'k\"[[': '{\"${a}\": 1}'}"), "body.k\"[["))
                        .flatMap(each -> each.elementsOrEmpty().stream())
                        .toList();

        assertThat(actions)
                .hasSize(10)
                .allSatisfy(action ->
                        assertThat(
                                        draft.apply(
                                                        new PageObject()
                                                                .with("type", "add")
                                                                .with("entry", action.at("entry"))
                                                                .with("values", action.at("values"))
                                                                .toValue(),
                                                        new ShownFields(List.of()))
                                                .changes()
                                                .files())
                                .hasSize(1));
    }

    private static Value log(String body) {
        return DraftFixture.yaml("{signal: logs, body: %s}".formatted(body));
    }
}
