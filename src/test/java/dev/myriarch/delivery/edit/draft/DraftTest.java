package dev.myriarch.delivery.edit.draft;

import static dev.myriarch.delivery.edit.draft.DraftFixture.BLUEPRINT;
import static dev.myriarch.delivery.edit.draft.DraftFixture.FLEET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.DefaultCollector;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DraftTest {
    private static final String WEB = "teams/web/fleets.yaml";

    @Test
    void addsTheBytesThatTheAddCommandWrites(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add("mask-field", "field: user");
        edit.add("parse-json", "");
        edit.apply("type: parameters, step: transform/mask-field, values: {field: user.email}");

        CommandRun.in(
                folder,
                "add step mask-field --blueprint linux-host --param field=user.email".split(" "));
        CommandRun.in(folder, "add step parse-json --blueprint linux-host".split(" "));

        assertThat(edit.text(BLUEPRINT)).isEqualTo(edit.onDisk(BLUEPRINT));
        assertThat(Json.write(edit.draft.toValue().at("pipelines")))
                .contains("\"value\":\"user.email\"", "queueMiB");
        assertThat(edit.draft.undo().changes().titles())
                .containsExactly("Mask a field (user)", "Parse JSON");
        assertThat(edit.draft.discard(0).toValue().at("operations").elementsOrEmpty()).hasSize(1);
    }

    @Test
    void theActionForEmailAddressesAddsAMaskBehindALaterParser(@TempDir Path folder)
            throws IOException {
        Value action =
                RecordActions.ofRecord(
                                Value.ofTexts(Map.of("signal", "logs", "body", "to a@example.com")))
                        .elementsOrEmpty()
                        .getFirst();
        assertThat(action.at("title")).isEqualTo(Value.of("Mask email addresses"));
        assertThat(action.at("entry")).isEqualTo(Value.of("mask"));
        assertThat(action.at("values")).isEqualTo(Value.ofTexts(Map.of("find", "emails")));
        DraftFixture edit = DraftFixture.starter(folder);

        edit.add("mask", "find: emails");
        edit.add("parse-json", "");

        assertThat(edit.processors()).endsWith("transform/parse-json", "transform/mask");
        assertThat(edit.draft.changes().titles())
                .containsExactly("Mask sensitive data (emails)", "Parse JSON");
    }

    @Test
    void aFleetWithoutASampleAgentRunsTheDefaultCollector(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.editOnDisk("samples/agents/linux.yaml", DefaultCollector.VERSION, "0.161.0");
        assertThat(edit.draft.after().orElseThrow().collectorVersion()).contains("0.161.0");

        edit.editOnDisk(FLEET, "os.type: linux", "os.type: linux, site.type: staging");
        edit.flush();

        assertThat(edit.draft.after().orElseThrow().collectorVersion())
                .contains(DefaultCollector.VERSION);
    }

    @Test
    void doesNotDescribeAStepThatWasAddedAndRemoved(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add("mask-field", "field: user");
        edit.add("parse-json", "");
        edit.move("transform/mask-field", edit.processors().indexOf("transform/parse-json"));
        edit.remove("transform/mask-field");
        edit.add("mask-field", "field: email");

        assertThat(edit.draft.changes().titles())
                .containsExactly("Parse JSON", "Mask a field (email)");

        edit.flush();
        edit.remove("transform/mask-field");
        assertThat(edit.draft.changes().titles())
                .containsExactly("Remove \"Mask a field (email)\" from logs");
    }

    @Test
    void changesOnlyTheLineThatHasTheValue(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.editOnDisk(FLEET, "gateway.example.com:4317", "\"old:4317\" # ours");
        edit.apply(
                "type: parameters, values: {queueMiB: '64', memoryLimitPercent: '50', gatewayEndpoint: 'new:4317'}");

        assertThat(edit.changedLines(BLUEPRINT)).containsExactly("-default: 256", "+default: 64");
        assertThat(edit.changedLines(FLEET))
                .hasSize(2)
                .contains("+gatewayEndpoint: 'new:4317' # ours");
    }

    @Test
    void rejectsBadValuesAndNamesTheLineOfBadYaml(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.paste("mask-field field=user");

        Map.of(
                        "queueMiB: '1'",
                        "32",
                        "queueMiB: lots",
                        "must be a number",
                        "maskFieldPattern: '('",
                        "regular expression",
                        "other: x",
                        "no parameter",
                        "gatewayEndpoint: 'https://a:b@c'",
                        "password")
                .forEach((values, message) ->
                        assertThatThrownBy(() ->
                                        edit.apply(
                                                "type: parameters, values: {%s}".formatted(values)))
                                .isInstanceOf(EditRejectedException.class)
                                .hasMessageContaining(message));
        long line =
                edit.text(BLUEPRINT)
                                .lines()
                                .takeWhile(each -> !each.contains("check_interval"))
                                .count()
                        + 1;
        for (String broken :
                List.of("check_interval: a: b", "check_interval: '[[ .params.nope ]]'")) {
            assertThatThrownBy(() -> edit.editYaml(BLUEPRINT, "check_interval: 1s", broken))
                    .isInstanceOfSatisfying(
                            EditRejectedException.class,
                            e ->
                                    assertThat(e.problems().elementsOrEmpty().getFirst().at("line"))
                                            .isEqualTo(Value.of(line)));
        }
        assertThatThrownBy(() -> edit.editYaml(FLEET, "blueprint: linux-host", "blueprint: nope"))
                .isInstanceOf(EditRejectedException.class)
                .hasMessageContaining("nope");
        assertThatThrownBy(() ->
                        edit.editYaml(BLUEPRINT, "displayName: Linux host", "extends: linux-host"))
                .isInstanceOf(EditRejectedException.class);
        assertThatThrownBy(() -> edit.apply("type: yaml, file: ../x.yaml, before: '', text: x"))
                .hasMessageContaining("no file");
    }

    @Test
    void keepsOutsideEditsAndShowsWhatTheyContradict(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.apply("type: parameters, values: {queueMiB: '64'}");
        edit.editYaml(BLUEPRINT, "check_interval: 1s", "check_interval: 2s");
        edit.add("parse-json", "");

        edit.editOnDisk(BLUEPRINT, "timeout: 10s", "timeout: [");
        assertThat(edit.draft.after()).isEmpty();
        assertThat(edit.draft.toValue().at("problems").elementsOrEmpty()).isNotEmpty();
        edit.editOnDisk(BLUEPRINT, "timeout: [", "timeout: 20s");
        assertThat(edit.text(BLUEPRINT))
                .contains("timeout: 20s", "default: 64", "check_interval: 2s");

        edit.editOnDisk(BLUEPRINT, "default: 256", "default: 512");
        edit.editOnDisk(BLUEPRINT, "check_interval: 1s", "check_interval: 3s");
        assertThat(edit.text(BLUEPRINT)).contains("default: 512", "check_interval: 3s");
        assertThatThrownBy(edit.draft::changes).hasMessageContaining("queueMiB has changed");
        assertThatThrownBy(edit.draft.discard(0)::changes).hasMessageContaining("the same lines");
        assertThat(edit.draft.discard(0).discard(0).changes().titles())
                .containsExactly("Parse JSON");
    }

    @Test
    void movesWithOneLineAndTakesCommentsAlong(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.editOnDisk(
                BLUEPRINT,
                "processors: [resource/host]",
                "processors:\n          # first\n          - resource/host # name\n          - memory_limiter");
        edit.paste("mask-field field=a");
        edit.paste("delete-field field=b");

        edit.move("transform/mask-field", 3);
        assertThat(edit.changedLines(BLUEPRINT)).containsExactly("+before: [transform/mask-field]");
        edit.move("resource/host", 1);
        assertThat(edit.text(BLUEPRINT))
                .contains(
                        "- memory_limiter\n          # first\n          - resource/host # name\n");
    }

    @Test
    void removingAPastedEntryRemovesItsSourceMarkAndTheFleetsValues(@TempDir Path folder)
            throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        String blueprint = edit.onDisk(BLUEPRINT);
        String fleet = edit.onDisk(FLEET);
        edit.paste("sample-logs source=otlp");
        edit.paste("parse-timestamp source=otlp format=%Y");
        edit.editOnDisk(FLEET, "  parameters:\n", "  parameters:\n    sampleLogsPercent: 5\n");

        assertThatThrownBy(() -> edit.move("filter/sample-logs", 3))
                .hasMessageContaining("limited to one source");
        edit.remove("filter/sample-logs");
        assertThat(edit.processors())
                .endsWith("transform/parse-timestamp", "resource/unmark.source");
        edit.remove("transform/parse-timestamp");

        assertThat(edit.text(BLUEPRINT)).isEqualTo(blueprint);
        assertThat(edit.text(FLEET)).isEqualTo(fleet);
    }

    @Test
    void aTeamGetsItsOwnBlueprintForAllStages(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.teams(folder);
        edit.apply("type: parameters, values: {backend: 'https://web.example.com'}");
        assertThat(edit.draft.changes().files()).map(RepositoryFile::path).containsExactly(WEB);
        edit.draft = edit.draft.undo();
        edit.add("parse-json", "");

        assertThat(edit.draft.changes().files())
                .map(RepositoryFile::path)
                .containsExactly("teams/web/blueprints/web.yaml", WEB);
        assertThat(edit.changedLines(WEB))
                .containsExactly(
                        "-blueprint: base",
                        "+blueprint: web",
                        "-blueprint: base",
                        "+blueprint: web");
        assertThatThrownBy(() -> edit.move("transform/parse-json", 0))
                .hasMessageContaining("requires redaction/secrets");
        assertThatThrownBy(() -> edit.remove("redaction/secrets"))
                .hasMessageContaining("requires redaction/secrets");
        assertThatThrownBy(() -> edit.editYaml("platform/blueprints.yaml", "30s", "5s"))
                .hasMessageContaining("outside the boundary");
        assertThatThrownBy(() -> edit.apply("type: scope, scope: blueprint"))
                .hasMessageContaining("not offered");

        edit.apply("type: scope, scope: fleet");
        assertThat(edit.changedLines(WEB))
                .containsExactly("-blueprint: base", "+blueprint: web-production");
    }

    @Test
    void anInheritedStepCanStillBeTurnedOffAfterAMove(@TempDir Path folder) throws IOException {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.paste("parse-json");
        shareBlueprint(edit);

        edit.move("transform/parse-json", 0);
        assertThat(edit.processors()).containsExactly("transform/parse-json", "resource/host");
        edit.apply("type: parameters, values: {parseJsonEnabled: 'false'}");

        assertThat(edit.processors()).containsExactly("resource/host");
        assertThat(edit.changedLines(BLUEPRINT)).isEmpty();
    }

    static void shareBlueprint(DraftFixture edit) throws IOException {
        CommandRun.write(
                edit.root,
                "fleets/mac.yaml",
                edit.onDisk(FLEET)
                        .replace("linux-hosts", "mac")
                        .replace("os.type: linux", "os.type: darwin"));
        edit.refresh();
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "crlf", "inherited"})
    void randomOperationsDoWhatTheySayAndNothingElse(String layout, @TempDir Path folder)
            throws IOException {
        Random random = new Random(Seeds.get() + layout.hashCode());
        DraftFixture edit = DraftFixture.starter(folder);
        edit.editOnDisk(BLUEPRINT, "[resource/host]", "[memory_limiter, resource/host, batch]");
        edit.editOnDisk(
                BLUEPRINT, "      memory_limiter:\n", "      batch: {}\n      memory_limiter:\n");
        if (layout.equals("crlf")) {
            edit.editOnDisk(BLUEPRINT, "\n", "\r\n");
        } else if (layout.equals("inherited")) {
            shareBlueprint(edit);
        }
        List<String> comments =
                edit.onDisk(BLUEPRINT)
                        .lines()
                        .filter(each -> each.strip().startsWith("#"))
                        .toList();
        Map<String, Value> others = new HashMap<>(edit.draft.before().orElseThrow().pipelines());
        others.remove("logs");

        for (int round = 0; round < 20; round++) {
            Draft previous = edit.draft;
            applyRandomOperation(edit, random);
            assertThat(edit.draft.after().orElseThrow().pipelines()).containsAllEntriesOf(others);
            assertThat(edit.text(BLUEPRINT).lines()).containsSubsequence(comments);
            assertThat(edit.text(BLUEPRINT))
                    .doesNotContainPattern(layout.equals("crlf") ? "[^\r]\n" : "\r");
            if (!edit.draft.equals(previous)) {
                assertThat(
                                edit.draft
                                        .undo()
                                        .files()
                                        .orElseThrow()
                                        .changedSince(previous.files().orElseThrow()))
                        .isEmpty();
            }
            if (round == 12) {
                edit.flush();
            }
        }
        Value config = edit.draft.after().orElseThrow().config();
        edit.editOnDisk(FLEET, "# Which agents", "# The agents that");
        assertThat(edit.draft.after().orElseThrow().config()).isEqualTo(config);
        edit.processors().forEach(edit::remove);
        assertThat(edit.draft.after().orElseThrow().parameterTexts().keySet())
                .isEqualTo(Set.of("gatewayEndpoint", "memoryLimitPercent", "queueMiB"));
    }

    private static void applyRandomOperation(DraftFixture edit, Random random) {
        List<String> expected = new ArrayList<>(edit.processors());
        int choice = expected.size() < 2 ? 0 : random.nextInt(8);
        if (choice < 2) {
            List<String> entries =
                    List.of("parse-json", "parse-timestamp", "sample-logs", "drop-debug-logs");
            edit.add(entries.get(random.nextInt(entries.size())), "");
            assertThat(edit.processors())
                    .hasSize(expected.size() + 1)
                    .filteredOn(expected::contains)
                    .isEqualTo(expected);
            return;
        }
        if (choice == 2) {
            String text =
                    random.ints(6, 0, 12)
                            .mapToObj(index -> "a'\"#,:{] \\é*".substring(index, index + 1))
                            .collect(Collectors.joining("", "h", ":1"));
            edit.apply(
                    "type: parameters, values: {gatewayEndpoint: %s}"
                            .formatted(Json.write(Value.of(text))));
            assertThat(
                            edit.draft
                                    .after()
                                    .orElseThrow()
                                    .config()
                                    .at("exporters")
                                    .at("otlp_grpc")
                                    .at("endpoint"))
                    .isEqualTo(Value.of(text));
        } else if (choice == 3) {
            edit.remove(expected.remove(random.nextInt(expected.size())));
        } else {
            String step = expected.remove(random.nextInt(expected.size()));
            expected.add(random.nextInt(expected.size() + 1), step);
            if (edit.draft.after().orElseThrow().items("logs").stream()
                    .anyMatch(each ->
                            each.step().isPresent()
                                    && expected.contains("batch")
                                    && expected.indexOf(each.id()) > expected.indexOf("batch"))) {
                assertThatThrownBy(() -> edit.move(step, expected.indexOf(step)))
                        .hasMessageContaining("before the batch processor");
                return;
            }
            edit.move(step, expected.indexOf(step));
        }
        assertThat(edit.processors()).isEqualTo(expected);
    }

    @Test
    void aPatchOfRepeatedLinesGivesTheEditedText() {
        Random random = Seeds.random();
        Supplier<String> text =
                () ->
                        random.ints(random.nextInt(20), 0, 2)
                                .mapToObj(each -> "a".repeat(each))
                                .collect(Collectors.joining("\n"));
        for (int round = 0; round < 2000; round++) {
            String before = text.get();
            String after = text.get();
            assertThat(TextPatch.between(before, after).applyTo(before, "\n")).contains(after);
        }
    }
}
