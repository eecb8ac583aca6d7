package dev.myriarch.myrctl.edit;

import static dev.myriarch.myrctl.edit.RunningEditor.LIMIT;
import static dev.myriarch.myrctl.edit.RunningEditor.object;
import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.pipeline.SampleFiles;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.repo.OutputRedaction;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.GitRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code myrctl edit} as a process with a real collector, through the API of its page. */
final class EditScenarioTest {
    private static final String BLUEPRINT = "gitops/blueprints/linux-host.yaml";
    private static final String LINES =
            "{\"path\":\"/health\"}\n".repeat(150)
                    + "{\"path\":\"/pay\",\"user\":{\"email\":\"ada@example.com\"}}\n".repeat(49)
                    + "panic: <b>${env:HOME}</b>\n";
    private static final String OTLP =
            """
            {"resourceLogs": [{"scopeLogs": [{"logRecords": [
              {"body": {"stringValue": "GET /health"}}, {"body": {"stringValue": "pin=[REDACTED]"}}]}]}]}
            """;

    @TempDir private Path folder;

    @BeforeEach
    void repository() {
        RunningEditor.starter(folder);
    }

    private RunningEditor start(String... options) throws IOException {
        return RunningEditor.start(folder, RunningEditor.collector(), Map.of(), options);
    }

    @Test
    void actionsOfRecordsArePreviewedAndSavedWithATestThatPasses() throws IOException {
        String original = blueprint();
        CommandRun.write(folder, "shop.log", LINES);
        try (RunningEditor editor =
                start("--records", folder + "/shop.log", "--records-per-second", "1000")) {
            act(editor, 0, "Parse JSON", "");
            act(editor, 0, "Drop lines like this", "");
            Value state = act(editor, 150, "Mask this field", "body.user.email");
            Value masked =
                    editor.get("rows?filter=changed&step=" + text(step(state, "mask"), "id"));

            assertThat(counts(step(state, "parse").at("effect")))
                    .isEqualTo("200 in, 199 changed, 200 out");
            assertThat(counts(step(state, "filter").at("effect")))
                    .isEqualTo("200 in, 0 changed, 50 out");
            assertThat(counts(step(state, "mask").at("effect")))
                    .isEqualTo("50 in, 49 changed, 50 out");
            assertThat(ResponseFields.decimal(state, "preview.total.gbPerDayOut"))
                    .isEqualTo(
                            ResponseFields.number(state, "preview.total.bytesOut")
                                    * 5
                                    * 86_400
                                    / 1e9);
            assertThat(list(state, "preview.findings")).isEmpty();
            assertThat(text(state, "preview.notes.0"))
                    .endsWith("dropped by source: 150 of 200 from \"file_log/shop\"");
            assertThat(text(state, "preview.notes.1")).contains("assumes a file name");
            assertThat(text(state, "preview.volume.0.text"))
                    .matches("200 → 50 records, [\\d.]+ GB → [\\d.]+ GB a day \\(−\\d+%\\)");
            assertThat(list(list(masked, "rows").getFirst(), "after.fields"))
                    .contains(
                            object("name", "body.user.email", "value", "****", "change", "changed"),
                            object("name", "body.path", "value", "/pay"));
            assertThat(list(editor.get("rows?filter=dropped&offset=140"), "rows")).hasSize(10);
            assertThat(text(editor.get("rows?search=PANIC"), "rows.0.after.summary"))
                    .isEqualTo("panic: <b>${env:HOME}</b>");
            assertThat(blueprint()).isEqualTo(original);
            assertThat(folder.resolve(".tmp")).isEmptyDirectory();

            saveAfterAnOutsideEdit(editor);
        }
        CommandRun tests = CommandRun.in(folder, "test", "--collector", RunningEditor.collector());
        assertThat(tests.exitCode()).as(tests.transcript()).isZero();
    }

    private void saveAfterAnOutsideEdit(RunningEditor editor) throws IOException {
        Value outdated = editor.post("save/plan");
        CommandRun.write(folder, BLUEPRINT, "# From my editor.\n" + blueprint());
        assertThat(text(editor.post("save", object("id", text(outdated, "id")), 409), "message"))
                .contains("nothing was written");

        Value plan = editor.post("save/plan", Json.read("{\"test\": true}"), 200);
        editor.post("save", "id", text(plan, "id"));

        assertThat(text(plan, "findings"))
                .contains("the test's input puts email addresses")
                .doesNotContain("golden");
        assertThat(text(plan, "effects.0.factor")).isEqualTo("0.12 to 1");
        assertThat(
                        list(plan, "files").stream()
                                .filter(each -> text(each, "kind").equals("test"))
                                .map(Json::write)
                                .collect(Collectors.joining()))
                .as("a record of each outcome")
                .contains("/health", "/pay", "panic");
        assertThat(blueprint())
                .startsWith("# From my editor.\n")
                .contains("use: parse-json@", "use: mask@");
        assertThat(list(editor.get("state"), "draft.operations")).isEmpty();
        assertThat(text(editor.get("state"), "preview.total.recordsOut")).isEqualTo("50");
    }

    @Test
    void leaksAreShownWithTheirMaskAndReachThePullRequestWithoutValues() throws IOException {
        CommandRun.in(folder, "add", "parse-json", "--blueprint", "linux-host");
        CommandRun.in(
                folder, "add", "mask", "--blueprint", "linux-host", "--param", "fields=customer");
        GitRepository.in(folder, EditScenarioTest.class).commit("Mask customers");
        CommandRun.write(
                folder,
                "shop.log",
                """
                {"customer":"Lovelace7","seen":{"Lovelace7":"ada@example.com"},"ip":"10.1.2.3","token":"hunter2"}
                """);
        try (RunningEditor editor = start("--records", folder + "/shop.log")) {
            Value state = editor.get("state");
            assertThat(text(state, "preview.findings"))
                    .contains(
                            "transform/mask masks is still exported",
                            "IPv4 addresses reach otlp_grpc unmasked, in 1 record of logs (body.ip)")
                    .doesNotContain("secrets");

            state =
                    editor.add(
                            "mask",
                            object(
                                    "find",
                                    text(state, "preview.findings.1.mask.values.find"),
                                    "fields",
                                    "body.ip"));
            assertThat(list(state, "preview.findings")).as("only the survivor").hasSize(1);

            editor.post("undo");
            state =
                    editor.post(
                            "operations",
                            "type",
                            "remove",
                            "pipeline",
                            "logs",
                            "step",
                            "transform/mask");
            assertThat(text(state, "preview.findings.0.text")).contains("no longer masked");
            Value plan = editor.post("save/plan");
            assertThat(text(plan, "findings.0")).contains("mask no longer finds secrets");
            editor.post("save", "id", text(plan, "id"));

            // The removal is on disk now, but a commit that includes it still loses the masking.
            editor.add("mask-field", object("field", "bob@example.com"));
            editor.add("delete-field", object("field", "resource.host.name"));
            plan =
                    editor.post(
                            "save/plan",
                            Json.read("{\"test\": true, \"includeUncommitted\": true}"),
                            200);
            Value saved = editor.post("save", "id", text(plan, "id"));
            assertThat(
                            List.of(
                                    text(plan, "findings"),
                                    text(plan, "message"),
                                    text(saved, "description")))
                    .allSatisfy(each ->
                            assertThat(each)
                                    .contains(
                                            "no longer masked",
                                            "transform/mask-field masked nothing",
                                            "find=secrets",
                                            "changes: resource.host.name",
                                            "the originals of masked values (1 record) into Git",
                                            "the golden file records email addresses")
                                    .doesNotContain(
                                            "Lovelace7",
                                            "ada@",
                                            "bob",
                                            "test-host",
                                            "10.1.2.3",
                                            "hunter2"));
        }
    }

    @Test
    void aSavedTestHasNoCopyOfASecretAndTheReviewNoShortValue() throws IOException {
        CommandRun.in(folder, "add", "parse-json", "--blueprint", "linux-host");
        GitRepository.in(folder, EditScenarioTest.class).commit("Parse JSON");
        CommandRun.write(
                folder,
                "shop.log",
                """
                {"password":"Hunter2xyz","note":"retry with Hunter2xyz","card":"4111111111111111"}
                {"user":"bob","by":{"bob":{"mail":"x@example.org"}}}
                request 00000000-0000-0000-0000-000000000000 used Hunter2xyz
                """);
        try (RunningEditor editor = start("--records", folder + "/shop.log")) {
            editor.add("mask", object("find", "secrets,cards", "fields", "user"));

            Value plan = editor.post("save/plan", Json.read("{\"test\": true}"), 200);

            assertThat(text(plan, "files"))
                    .contains("retry with [REDACTED]")
                    .doesNotContain("Hunter2xyz");
            assertThat(text(plan, "findings"))
                    .contains(
                            "body.note",
                            "(body.by.[MASKED].mail)",
                            "the originals of masked values (2 records) into Git",
                            "redacted secrets that no step masks (2 records)")
                    .doesNotContain("bob");
        }
    }

    @Test
    void aSavedTestHasARecordForEachKindThatAMaskFound() throws IOException {
        CommandRun.write(folder, "shop.log", "from 10.1.2.3\n".repeat(30) + "from 2001:db8::1:2\n");
        try (RunningEditor editor = start("--records", folder + "/shop.log")) {
            editor.add("mask", object("find", "ipv4,ipv6"));

            Value plan = editor.post("save/plan", Json.read("{\"test\": true}"), 200);

            assertThat(text(plan, "files")).contains("from 10.1.2.3", "from 2001:db8::1:2");
        }
    }

    @Test
    void aSavedTestHasNoCopyOfASecretThatOnlyAnUnsavedRecordNames() throws IOException {
        String copy =
                "{'body':{'stringValue':'used 7351902846'},'attributes':[{'key':'n','value':{'intValue':'7351902846'}}]},";
        String records =
                copy.repeat(101)
                        + "{'body':{'stringValue':'login password=7351902846'}},"
                        + copy.repeat(100);
        CommandRun.write(
                folder,
                "shop.json",
                "{'resourceLogs':[{'scopeLogs':[{'logRecords':[%s{}]}]}]}"
                        .formatted(records)
                        .replace('\'', '"'));
        try (RunningEditor editor = start("--records", folder + "/shop.json")) {
            editor.add("delete-field", object("field", "absent"));

            Value plan = editor.post("save/plan", Json.read("{\"test\": true}"), 200);

            assertThat(text(plan, "files"))
                    .contains("used [REDACTED]")
                    .doesNotContain("login password", "7351902846");
        }
    }

    @Test
    void offersNoButtonWhereAddingTheMaskIsNotEnough() throws IOException {
        CommandRun.write(
                folder,
                BLUEPRINT,
                withProcessor(
                        withProcessor(blueprint(), "batch", "{}")
                                .replace("[batch, resource/host]", "[batch, resource/owner]"),
                        "resource/owner",
                        "{attributes: [{key: owner, value: ada@example.com, action: upsert}]}"));
        try (RunningEditor editor = start()) {
            assertThat(
                            text(
                                    editor.post("records", "kind", "text", "text", OTLP),
                                    "preview.findings"))
                    .contains("(resource.owner)", "move the batch processor to the end")
                    .doesNotContain("title");

            editor.post("target", "pipeline", "metrics");
            String metric =
                    """
                    {"resourceMetrics": [{"scopeMetrics": [{"metrics": [{"name": "up", "gauge": {"dataPoints": [
                      {"asInt": "1", "attributes": [{"key": "peer", "value": {"stringValue": "10.1.2.3"}}]}]}}]}]}]}
                    """;
            assertThat(
                            text(
                                    editor.post("records", "kind", "text", "text", metric),
                                    "preview.findings"))
                    .contains("(attributes.peer)", "metrics=true")
                    .doesNotContain("title");
        }
    }

    @Test
    void previewFollowsTheFilesAndSaysWhatItCannotShow() throws IOException {
        try (RunningEditor editor = start()) {
            assertThat(text(editor.post("tap/plan", object(), 422), "message"))
                    .contains("myrctl login");
            editor.post("records", "kind", "text", "text", OTLP);
            editor.add("drop-logs-by-text", object("text", "/health"));
            String valid = blueprint();

            assertThat(text(writeAndAwait(editor, valid + "\t:"), "preview.message"))
                    .contains("files on disk have errors");
            Value state =
                    writeAndAwait(
                            editor,
                            withProcessor(valid, "resource_detection", "{detectors: [env]}"));
            assertThat(text(step(state, "resource_detection"), "notPreviewed"))
                    .contains("may call other systems");
            assertThat(text(state, "preview.total.dropped")).isEqualTo("1");
            assertThat(text(editor.post("undo"), "preview.total.dropped")).isEqualTo("0");

            rejectedProcessorIsLocatedAndNotSaved(editor, valid);
            savedSampleDoesNotPassAProcessorTwice(editor);
            writeAndAwait(
                    editor,
                    valid.replace(
                            "\n    receivers:\n",
                            "\n    receivers:\n      file_log/shop: {multiline: {line_start_pattern: '('}}\n"));
            assertThat(
                            text(
                                    editor.post("records", "kind", "text", "text", "a"),
                                    "issues.0.message"))
                    .endsWith("rejects file_log/shop");
            assertThat(editor.process().terminate(LIMIT)).isEqualTo(143);
        }
    }

    private void rejectedProcessorIsLocatedAndNotSaved(RunningEditor editor, String valid)
            throws IOException {
        String broken =
                withProcessor(valid, "transform/typo", "{log_statements: ['sett(log.body, 1)']}");

        Value state =
                editor.post(
                        "operations",
                        "type",
                        "yaml",
                        "file",
                        "blueprints/linux-host.yaml",
                        "before",
                        blueprint(),
                        "text",
                        broken);

        assertThat(text(state, "preview.message")).contains("sett");
        assertThat(broken.lines().toList().get(Integer.parseInt(text(state, "issues.0.line")) - 1))
                .contains("sett");
        assertThat(text(editor.post("save/plan", object(), 409), "message"))
                .contains("rejects transform/typo");
        editor.post("undo");
        writeAndAwait(editor, valid);
    }

    private void savedSampleDoesNotPassAProcessorTwice(RunningEditor editor) {
        Value config =
                YamlReader.read(
                                CommandRun.in(folder, "render", "--sample", "linux").out(),
                                YamlLimits.defaults())
                        .getFirst()
                        .toValue();
        SampleFiles saved =
                SampleFiles.of(
                        new SampleFiles.Origin(
                                "web-1",
                                "logs",
                                List.of("resource/host"),
                                true,
                                100,
                                List.of(),
                                Instant.EPOCH),
                        List.of(),
                        new SampleFiles.Target(
                                "web.json", "linux", config, new OutputRedaction().redactor()));
        CommandRun.write(folder, "gitops/samples/tests/web.yaml", saved.test());
        CommandRun.write(folder, "gitops/samples/tests/web.json", OTLP);

        Value state = editor.post("records", "kind", "saved", "name", "web");

        assertThat(text(step(state, "resource/host"), "notPreviewed"))
                .isEqualTo("the sample was taken after it");
        assertThat(text(state, "sample.notes.0")).contains("can match differently in production");
        assertThat(text(state, "preview.volume.0.text")).endsWith("MB a day on web-1");
        editor.post("records", object("kind", "saved", "name", "../agents/linux"), 404);
    }

    @Test
    void aStepForOneSourceActsOnATapInTheSavedTestAndAfterSaving() throws IOException {
        CommandRun.write(
                folder,
                "gitops/samples/tests/web.json",
                OTLP.replace(
                        "{\"body\"",
                        "{\"attributes\": [{\"key\": \"log.file.name\", \"value\": {\"stringValue\": \"a.log\"}}], \"body\""));
        CommandRun.write(
                folder,
                "gitops/samples/tests/web.yaml",
                "{sample: linux, input: [{otlpFile: web.json, tap: {host: web-1, pipeline: logs, position: before}}]}");
        GitRepository.in(folder, EditScenarioTest.class).commit("Save a sample");
        try (RunningEditor editor = start()) {
            editor.add("drop-logs-by-text", object("text", "/health", "source", "shop"));
            editor.post("records", "kind", "saved", "name", "web");

            Value plan = editor.post("save/plan", Json.read("{\"test\": true}"), 200);
            editor.post("save", "id", text(plan, "id"));

            assertThat(text(plan, "files")).contains("count: 1", "representative: false");
            assertThat(text(editor.get("state"), "preview.total.dropped")).isEqualTo("1");
        }
        assertThat(
                        CommandRun.in(
                                        folder,
                                        "diff",
                                        "--base",
                                        "HEAD",
                                        "gitops",
                                        "--data",
                                        "--stat",
                                        "--collector",
                                        RunningEditor.collector())
                                .out())
                .as("the estimate leaves out the test's examples")
                .contains("basis: 2 records");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void noProcessAndNoRecordOutlivesASignalDuringARun(String signal) throws IOException {
        CommandRun.write(
                folder,
                "gitops/samples/tests/slow.yaml",
                "{sample: linux, wait: 30s, input: [{receiver: file_log/shop, lines: a}], expect: {otlp_grpc: {count: 1}}}");
        try (RunningEditor editor = start()) {
            var _ = editor.begin("records", object("kind", "saved", "name", "slow"));
            List<ProcessHandle> children =
                    Await.present(
                            "the collector and its guard",
                            LIMIT,
                            () ->
                                    Optional.of(editor.process().process().children().toList())
                                            .filter(all ->
                                                    all.stream()
                                                            .anyMatch(each ->
                                                                    each.info()
                                                                            .commandLine()
                                                                            .orElse("")
                                                                            .contains(
                                                                                    "myrctl-guard"))));
            assertThat(children).hasSize(2);
            assertThat(folder.resolve(".tmp")).isNotEmptyDirectory();

            editor.process().signal(signal);

            editor.process().awaitExit(Duration.ofSeconds(20));
            // A process that has exited has no command, even before its new parent collects it.
            Await.until(
                    "they have exited",
                    Duration.ofSeconds(20),
                    () -> children.stream().allMatch(each -> each.info().command().isEmpty()));
            assertThat(folder.resolve(".tmp")).isEmptyDirectory();
        }
    }

    @Test
    void wrongArgumentsSayWhatToDo() {
        assertThat(CommandRun.in(folder, "edit").transcript())
                .contains("exit code 2", "--collector auto");
        Map.of(
                        "linux",
                        "no fleet \"linux\"; it has: linux-hosts",
                        "--sample=mac",
                        "no sample agent \"mac\"; it has: linux",
                        "--pipeline=log",
                        "no pipeline \"log\"; it has: logs",
                        "--records=absent.log",
                        "absent.log cannot be read",
                        "--records-per-second=NaN",
                        "must be above 0",
                        "--port=70000",
                        "--port must be")
                .forEach((argument, message) ->
                        assertThat(
                                        CommandRun.in(
                                                        folder,
                                                        "edit",
                                                        argument,
                                                        "--collector",
                                                        RunningEditor.collector())
                                                .transcript())
                                .contains("exit code 2", message));
    }

    private String blueprint() throws IOException {
        return Files.readString(folder.resolve(BLUEPRINT));
    }

    private static String withProcessor(String blueprint, String id, String settings) {
        return blueprint
                .replace(
                        "\n    processors:\n",
                        "\n    processors:\n      %s: %s\n".formatted(id, settings))
                .replace("[resource/host]", "[%s, resource/host]".formatted(id));
    }

    private Value writeAndAwait(RunningEditor editor, String blueprint) throws IOException {
        String version = text(editor.get("state"), "version");
        Files.move(
                Files.writeString(folder.resolve("next"), blueprint),
                folder.resolve(BLUEPRINT),
                StandardCopyOption.ATOMIC_MOVE);
        return editor.get("state?after=" + version);
    }

    private static Value act(RunningEditor editor, int row, String title, String field) {
        Value action =
                list(
                                editor.get(
                                        "actions?index=%d&version=%s"
                                                .formatted(
                                                        row, text(editor.get("rows"), "version"))),
                                "actions")
                        .stream()
                        .filter(each ->
                                text(each, "title").equals(title)
                                        && text(each, "field").equals(field))
                        .findFirst()
                        .orElseThrow();
        return editor.add(text(action, "entry"), action.at("values"));
    }

    private static Value step(Value state, String part) {
        return list(state, "preview.steps").stream()
                .filter(each -> text(each, "id").contains(part))
                .findFirst()
                .orElseThrow(() ->
                        new AssertionError(
                                "no step %s in %s"
                                        .formatted(part, Json.write(state.at("preview")))));
    }

    private static String text(Value root, String path) {
        return ApiClient.at(root, path)
                .map(each -> each instanceof Value.Text(String text) ? text : Json.write(each))
                .orElse("");
    }

    private static String counts(Value effect) {
        return "%s in, %s changed, %s out"
                .formatted(
                        text(effect, "recordsIn"),
                        text(effect, "changed"),
                        text(effect, "recordsOut"));
    }
}
