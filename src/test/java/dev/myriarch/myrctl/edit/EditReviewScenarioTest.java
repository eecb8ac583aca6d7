package dev.myriarch.myrctl.edit;

import static dev.myriarch.myrctl.edit.RunningEditor.object;
import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.edit.search.SecretLines;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The editor's findings and its review, with a real collector. */
final class EditReviewScenarioTest {
    private static final String TOKEN = "FAKEq8Zr3LmX0pWv7TkN2bYd9HsG";
    private static final String METRICS =
            """
            {"resourceMetrics": [{"scopeMetrics": [{"metrics": [
              {"name": "up", "gauge": {"dataPoints": [{"asInt": "1"}]}},
              {"name": "go_threads", "gauge": {"dataPoints": [{"asInt": "8"}]}}]}]}]}
            """;

    @TempDir private Path folder;

    @BeforeEach
    void repository() {
        RunningEditor.starter(folder);
    }

    private RunningEditor start() throws IOException {
        return RunningEditor.start(folder, RunningEditor.collector(), Map.of());
    }

    private static Value load(RunningEditor editor, String text) {
        return editor.post("records", "kind", "text", "text", text);
    }

    private static Value add(RunningEditor editor, String pipeline, String entry, Value values) {
        return editor.post(
                "operations",
                new Value.Mapping(
                        Map.of(
                                "type", Value.of("add"),
                                "pipeline", Value.of(pipeline),
                                "entry", Value.of(entry),
                                "values", values)),
                200);
    }

    private static Value click(RunningEditor editor, Value mask) {
        return add(editor, text(mask, "pipeline"), "mask", mask.at("values"));
    }

    private static String exported(RunningEditor editor, String query) {
        return list(editor.get("rows?limit=200" + query), "rows").stream()
                .map(each -> Json.write(each.at("after")))
                .collect(Collectors.joining("\n"));
    }

    /**
     * It takes fields and patterns first, so that the mask's own rules hide no failure of theirs.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOfferedFieldsAndPatternsHideEveryFindWithOneMask(boolean parses) throws IOException {
        List<SecretLines.Line> lines = SecretLines.all(Seeds.random());
        try (RunningEditor editor = start()) {
            if (parses) {
                add(editor, "logs", "parse-json", object());
            }
            Value state =
                    load(
                            editor,
                            lines.stream()
                                    .map(SecretLines.Line::text)
                                    .collect(Collectors.joining("\n")));
            for (int round = 0; round < 8 && !list(state, "preview.masks").isEmpty(); round++) {
                Value values = list(state, "preview.masks").getFirst().at("values");
                if (text(values, "fields").isEmpty() && text(values, "patterns").isEmpty()) {
                    break;
                }
                state =
                        add(
                                editor,
                                "logs",
                                "mask",
                                object(
                                        "find", "",
                                        "fields", text(values, "fields"),
                                        "patterns", text(values, "patterns")));
            }
            // What the step knows, such as the password of a URL, has only this finding.
            state = add(editor, "logs", "mask", object("find", "secrets"));
            // The list is limited, so further finds appear once the others are masked.
            List<Value> further =
                    list(state, "preview.findings").stream()
                            .filter(each -> text(each, "text").startsWith("what looks like"))
                            .toList();
            for (Value finding : further) {
                state = click(editor, finding.at("mask"));
            }

            assertThat(exported(editor, ""))
                    .contains("renewing **** for 1h")
                    .doesNotContain(
                            lines.stream()
                                    .map(each ->
                                            each.secret().substring(each.secret().length() - 8))
                                    .toArray(String[]::new));
            assertThat(Json.write(state.at("preview").at("findings")))
                    .doesNotContain("what looks like", "withh");
            assertThat(list(state, "preview.steps"))
                    .filteredOn(each -> text(each, "id").contains("mask"))
                    .hasSize(1);
        }
    }

    @Test
    void theReviewCoversEverySampleUntilItIsRemoved() throws IOException {
        GitRepository.in(folder, getClass()).commit("Start");
        try (RunningEditor editor = start()) {
            load(editor, "GET /health\nunsealed with " + TOKEN);
            add(editor, "logs", "drop-logs-by-text", object("text", "/health"));
            load(editor, "mail to ada@example.com");
            add(editor, "logs", "mask", object("find", "emails"));
            editor.post("target", "pipeline", "metrics");
            load(editor, METRICS);
            add(editor, "metrics", "drop-metrics", object("names", "go_threads"));

            Value plan = editor.post("save/plan");

            assertThat(plan.at("findings").textsOrEmpty())
                    .singleElement()
                    .asString()
                    .startsWith("in the pasted text (into file_log/shop): what looks like")
                    .contains("patterns=with ");
            assertThat(Json.write(plan)).doesNotContain(TOKEN.substring(0, 6));
            assertThat(list(plan, "effects"))
                    .map(each -> text(each, "component"))
                    .containsExactlyInAnyOrder("filter/drop-logs-by-text", "filter/drop-metrics");
            assertThat(Json.write(plan.at("drops"))).contains("1 of 3 sampled logs");
            assertThat(text(editor.post("target", "pipeline", "logs"), "sample.label"))
                    .endsWith("no. 2");

            editor.post("records/remove", "label", "the pasted text (into file_log/shop)");
            assertThat(editor.post("save/plan").at("findings").textsOrEmpty())
                    .singleElement()
                    .asString()
                    .startsWith("not covered: the processor filter/drop-logs-by-text");
        }
    }

    @Test
    void theReviewRepeatsThatAReceiverCannotReadAFileInUtf16() throws IOException {
        try (RunningEditor editor = start()) {
            add(editor, "logs", "mask", object("find", "secrets"));
            Value state =
                    editor.post(
                            "records",
                            "kind",
                            "text",
                            "text",
                            "password=a",
                            "name",
                            "a.log",
                            "encoding",
                            "utf-16le");
            load(editor, "password=b");

            assertThat(list(state, "preview.findings"))
                    .map(each -> text(each, "text"))
                    .singleElement()
                    .asString()
                    .startsWith("the file is in utf-16le");
            assertThat(editor.post("save/plan").at("findings").textsOrEmpty())
                    .singleElement()
                    .asString()
                    .startsWith("in a.log (into file_log/shop): the file is in utf-16le");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"drop", "continue"})
    void logsAreCountedBeforeTheyAreDropped(String then) throws IOException {
        String after = "logs/count-logs.after.export";
        try (RunningEditor editor = start()) {
            load(editor, "order placed\n".repeat(7) + "mail to ada@example.com");
            Value state =
                    add(
                            editor,
                            "logs",
                            "count-logs",
                            object("metric", "orders", "matches", ".=order", "then", then));
            if (then.equals("continue")) {
                state = add(editor, after, "drop-logs-by-text", object("text", "order"));
            }
            Value mask = list(state, "preview.findings").getFirst().at("mask");
            assertThat(text(mask, "pipeline")).isEqualTo("logs");
            click(editor, mask);

            assertThat(
                            text(
                                    list(
                                                    editor.get(
                                                            "rows?step=connectors::forward/count-logs.logs.export"),
                                                    "rows")
                                            .getFirst(),
                                    "after.summary"))
                    .startsWith("orders 7");
            assertThat(exported(editor, "&step=connectors::forward/count-logs.after.export"))
                    .contains("mail to ****")
                    .doesNotContain("order");
            Value plan = editor.post("save/plan");
            assertThat(Json.write(plan.at("drops"))).contains("7 of 8");
            assertThat(list(plan, "effects"))
                    .map(each -> text(each, "factor"))
                    .containsExactly("fewer");
            editor.post("save", "id", text(plan, "id"));
        }
        CommandRun run =
                CommandRun.in(
                        folder,
                        "validate",
                        "gitops",
                        "--strict",
                        "--collector",
                        RunningEditor.collector());
        assertThat(run.exitCode()).as(run.transcript()).isZero();
    }
}
