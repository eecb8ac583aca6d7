package dev.myriarch.delivery.edit.draft;

import static dev.myriarch.delivery.edit.draft.DraftFixture.BLUEPRINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StepEditsTest {
    private static final String DROP = "filter/drop-logs-by-field";

    @TempDir private Path folder;

    @Test
    void aSavedStepHasTheFormOfANewOneWhateverItsText() throws IOException {
        Random random = Seeds.random();
        List<String> parts = List.of("[[", "]]", "${a}", "'", "\"", " #", ",", ": ", "\\", "é");
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add("drop-logs-by-field", "field: path, value: a, where: a=b, source: otlp");
        Value fields = view(edit, DROP).at("fields");
        edit.flush();
        assertThat(view(edit, DROP).at("fields")).isEqualTo(fields);
        for (int round = 0; round < 8; round++) {
            String text =
                    random.ints(5, 0, parts.size())
                            .mapToObj(parts::get)
                            .collect(Collectors.joining("", "a", "" + round));
            change(edit, "field: %s, value: %<s".formatted(Json.write(Value.of(text))));
            assertThat(edit.changedLines(BLUEPRINT)).hasSize(2);
            assertThat(edit.draft.changes().details())
                    .singleElement()
                    .asString()
                    .contains("value " + text, "where a=b");
            edit.flush();
            assertThat(view(edit, DROP).at("title"))
                    .isEqualTo(Value.of("Drop logs by field (" + text + ")"));
            assertThat(view(edit, DROP).at("fields").elementsOrEmpty().get(1).at("value"))
                    .isEqualTo(Value.of(text));
        }
    }

    @Test
    void overwritesNoOutsideEditNoTemplateAndNoOtherFleetsStep() throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add("drop-logs-by-field", "field: path, value: first");
        edit.flush();
        assertThatThrownBy(() -> change(edit, "value: '(', match: regex"))
                .hasMessageContaining("regular expression");
        change(edit, "value: second");
        edit.editOnDisk(BLUEPRINT, "value: first", "value: '[[ .params.gatewayEndpoint ]]'");
        assertThatThrownBy(edit.draft::changes).hasMessageContaining("value has changed");
        edit.open("linux-hosts");
        assertThatThrownBy(() -> change(edit, "value: second")).hasMessageContaining("template");

        DraftTest.shareBlueprint(edit);
        assertThatThrownBy(() -> change(edit, "field: url")).hasMessageContaining("Apply to");
        assertThatThrownBy(() -> edit.remove(DROP)).hasMessageContaining("Apply to");
        edit.apply("type: scope, scope: blueprint");
        edit.remove(DROP);
        assertThat(edit.processors()).containsExactly("resource/host");
    }

    @Test
    void movesAndRemovesAllComponentsOfAStep() throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.paste("log-files include=/var/log/a.log");
        String original = edit.onDisk(BLUEPRINT);
        edit.add("sample-logs", "");
        edit.add("deduplicate-logs", "");
        edit.add("join-multiline", "firstLine: ^a");
        edit.flush();
        List<String> parts = edit.processors().subList(2, 5);
        edit.move(parts.getFirst(), 2);
        assertThat(edit.processors()).containsSequence(parts).endsWith("filter/sample-logs");
        assertThatThrownBy(() -> edit.move("operator/join-multiline", 1))
                .hasMessageContaining("stays first");
        List.of(parts.getFirst(), "operator/join-multiline", "filter/sample-logs")
                .forEach(edit::remove);
        assertThat(edit.text(BLUEPRINT)).isEqualTo(original);
    }

    @Test
    void aPastedProcessorAmongStepsCanStillBeTurnedOffAndRemoved() {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.paste("delete-field field=a");
        edit.add("sample-logs", "");
        edit.move("filter/sample-logs", 1);
        assertThat(edit.processors()).endsWith("transform/delete-field");
        edit.apply("type: parameters, values: {deleteFieldEnabled: 'false'}");
        assertThat(edit.processors()).endsWith("filter/sample-logs");
        edit.draft = edit.draft.undo();
        edit.remove("transform/delete-field");
        assertThat(edit.text(BLUEPRINT)).doesNotContain("delete-field", "deleteField");
    }

    @Test
    void aPastedParserDoesNotMoveBehindTheProcessorsOfAChild() {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.paste("parse-json");
        CommandRun.object(
                edit.root,
                "blueprints/child.yaml",
                "Blueprint",
                "child",
                """
                extends: linux-host
                config: {processors: {transform/own: {}}}
                lists: [{path: "service::pipelines::logs::processors", add: transform/own}]
                """);
        edit.refresh();
        edit.add("sample-logs", "");
        assertThatThrownBy(() -> edit.move("filter/sample-logs", 1))
                .hasMessageContaining("after transform/own in blueprint child");
    }

    @Test
    void aDestinationJoinsOnlyTheOpenPipeline() {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add(
                "otlp-http",
                "endpoint: 'https://second.example.com/?api_key=hunter2', minSeverity: ERROR");
        Map<String, Value> others = new HashMap<>(edit.draft.before().orElseThrow().pipelines());
        others.remove("logs");
        assertThat(edit.draft.after().orElseThrow().pipelines()).containsAllEntriesOf(others);
        assertThat(edit.draft.changes().details())
                .singleElement()
                .asString()
                .contains("minSeverity ERROR", "endpoint https://second.example.com")
                .doesNotContain("hunter2", "queueMiB");
    }

    private static void change(DraftFixture edit, String values) {
        edit.apply("type: parameters, step: %s, values: {%s}".formatted(DROP, values));
    }

    private static Value view(DraftFixture edit, String id) {
        return edit.draft.toValue().at("pipelines").elementsOrEmpty().stream()
                .flatMap(each -> each.at("processors").elementsOrEmpty().stream())
                .filter(each -> each.at("id").equals(Value.of(id)))
                .findFirst()
                .orElseThrow();
    }
}
