package dev.myriarch.myrctl.edit;

import static dev.myriarch.myrctl.edit.RunningEditor.object;
import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loaded lines, from the editor's preview to the test that it saves. */
final class LoadedLinesScenarioTest {
    @TempDir private Path folder;

    @Test
    void linesForSyslogShowTheCopyThatAMaskOfTheBodyMisses() throws IOException {
        succeed("init", ".");
        succeed("add", "syslog", "--blueprint", "linux-host", "--param", "protocol=rfc3164");
        String usual =
                "Dec 10 06:55:46 web cron[1]: ok\nDec 10 06:55:46 db cron[1]: ok\n".repeat(10);
        String lines = usual + "Dec 10 06:55:47 web sshd[7]: from 192.0.2.9\n" + usual;
        try (RunningEditor editor =
                RunningEditor.start(folder, RunningEditor.collector(), Map.of())) {
            editor.add("mask-field", object("field", ".", "pattern", "192[.\\d]+"));
            Value state = editor.post("records", "kind", "text", "text", lines);

            assertThat(Json.write(state.at("sample"))).contains("41 lines had no priority");
            assertThat(fields(editor, "sshd"))
                    .contains(
                            "body=<13>Dec 10 06:55:47 web sshd[7]: from ****",
                            "attributes.message=from 192.0.2.9",
                            "resource.host.name=web");
            assertThat(saveWithTest(editor))
                    .contains("<13>Dec 10 06:55:47 web sshd", "ignore:")
                    .doesNotContain(" time:");
        }
    }

    @Test
    void linesOfKubectlReachAStepForTheirContainer() throws IOException {
        succeed("init", "--kubernetes", ".");
        String lines =
                """
                {"level":"debug"}
                {"level":"info","msg":"paid","credentials":{"a":"MadeUp1"},"password":["MadeUp2"]}
                2026-01-05T10:00:00.000000000Z stderr F {"level":"debug"}
                {"log":"{\\"level\\":\\"debug\\"}\\n","stream":"stdout","time":"2026-01-05T10:00:00.1Z"}
                """;
        try (RunningEditor editor =
                RunningEditor.start(
                        folder, RunningEditor.collector(), Map.of(), "kubernetes-node")) {
            editor.add("parse-json", object("where", "k8s.container.name=cart"));
            editor.add("drop-logs-by-field", object("field", "level", "value", "debug"));
            Value unnamed = editor.post("records", "kind", "text", "text", lines);
            Value named =
                    editor.post(
                            "records",
                            "kind",
                            "text",
                            "text",
                            lines,
                            "namespace",
                            "shop",
                            "container",
                            "cart");

            assertThat(list(named, "sources.podReceivers"))
                    .containsExactly(Value.of("file_log/kubernetes-pod-logs"));
            assertThat(number(unnamed, "preview.total.recordsOut")).isEqualTo(4);
            assertThat(number(named, "preview.total.recordsOut")).isEqualTo(1);
            assertThat(Json.write(named.at("preview")))
                    .doesNotContain("failed to", "not checked whether");
            assertThat(fields(editor, "paid"))
                    .contains("body.msg=paid", "resource.k8s.namespace.name=shop");
            assertThat(saveWithTest(editor)).contains("/cart/0.log").doesNotContain("MadeUp");
        }
    }

    @Test
    void samplersKeepTheSameLinesAfterAnUnrelatedEdit() throws IOException {
        RunningEditor.starter(folder);
        succeed("add", "step", "sample-logs", "--blueprint=linux-host", "--param=percent=50");
        succeed(
                "add",
                "step",
                "sample-logs",
                "--blueprint=linux-host",
                "--param=percent=50",
                "--name=again");
        try (RunningEditor editor =
                RunningEditor.start(folder, RunningEditor.collector(), Map.of())) {
            Value before = editor.post("records", "kind", "text", "text", "paid\n".repeat(400));
            Value after = editor.add("delete-field", object("field", "absent"));

            assertThat(number(after, "preview.total.recordsOut"))
                    .isEqualTo(number(before, "preview.total.recordsOut"))
                    .isBetween(70L, 130L);
            assertThat(Json.write(after.at("preview"))).doesNotContain("dropped by source");
        }
    }

    @Test
    void samplingWarnsUntilANumericLevelIsParsed() throws IOException {
        RunningEditor.starter(folder);
        try (RunningEditor editor =
                RunningEditor.start(folder, RunningEditor.collector(), Map.of())) {
            editor.add("parse-json", object());
            editor.add("sample-logs", object("percent", "0"));
            Value before =
                    editor.post(
                            "records",
                            "kind",
                            "text",
                            "text",
                            "{\"level\":50}\n{\"level\":\"info\"}\n");
            Value after = editor.add("parse-severity", object("error", "50"));

            assertThat(Json.write(before.at("preview")))
                    .contains("drops 1 record without a severity");
            assertThat(Json.write(after.at("preview"))).doesNotContain("may include errors");
            assertThat(number(after, "preview.total.recordsOut")).isEqualTo(1);
        }
    }

    private static List<String> fields(RunningEditor editor, String search) {
        return list(list(editor.get("rows?search=" + search), "rows").getFirst(), "after.fields")
                .stream()
                .map(each ->
                        ResponseFields.text(each, "name")
                                + "="
                                + ResponseFields.text(each, "value"))
                .toList();
    }

    /** Runs the saved test, and returns its files. */
    private String saveWithTest(RunningEditor editor) {
        Value plan = editor.post("save/plan", Json.read("{\"test\": true}"), 200);
        editor.post("save", "id", ResponseFields.text(plan, "id"));
        assertThat(succeed("test", "--collector", RunningEditor.collector()))
                .doesNotContain("had no priority", "not checked whether");
        return list(plan, "files").stream()
                .filter(each -> each.at("kind").equals(Value.of("test")))
                .map(Json::write)
                .collect(Collectors.joining());
    }

    private String succeed(String... arguments) {
        CommandRun run = CommandRun.in(folder, arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.transcript();
    }
}
