package dev.myriarch.delivery.edit.draft;

import static dev.myriarch.delivery.edit.draft.DraftFixture.BLUEPRINT;
import static dev.myriarch.delivery.edit.draft.DraftFixture.FLEET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReferenceEditsTest {
    private static final String EXPORTER = "otlp_http/otlp-http";
    private static final String CONNECTOR = "forward/otlp-http.logs.export";
    private static final String RECEIVER = "file_log/log-files";

    @TempDir private Path folder;
    private DraftFixture edit;
    private String starter;

    @BeforeEach
    void saveASourceAndADestination() throws IOException {
        edit = DraftFixture.starter(folder);
        starter = edit.onDisk(BLUEPRINT);
        edit.add("log-files", "include: /var/log/a.log");
        edit.add("otlp-http", "endpoint: 'https://a.example.com'");
        edit.flush();
    }

    @Test
    void addsAndAmendsToTheBytesThatTheAddCommandWrites() throws IOException {
        edit.add("otlp-http", "endpoint: 'https://b.example.com'");
        set("otlp_http/otlp-http-2", "pipelines: 'traces,logs', where: a=b");

        CommandRun.in(
                folder,
                "add otlp-http --name otlp-http-2 --blueprint linux-host --pipeline logs --pipeline traces --param endpoint=https://b.example.com --param where=a=b"
                        .split(" "));

        assertThat(edit.text(BLUEPRINT)).isEqualTo(edit.onDisk(BLUEPRINT));
        assertThat(edit.draft.changes().titles()).hasSize(1);
    }

    @Test
    void reopensASavedDestinationAndChangesItsRouteInPlace() throws IOException {
        assertThat(form(EXPORTER))
                .containsEntry("endpoint", "https://a.example.com")
                .containsEntry("pipelines", "logs")
                .containsEntry("minSeverity", "any");

        set(
                EXPORTER,
                "minSeverity: ERROR, whenFull: drop, endpoint: 'https://b.example.com/?token=hunter2hunter2'");

        assertThat(edit.changedLines(BLUEPRINT))
                .hasSize(2)
                .allMatch(line -> line.contains("with: {"));
        assertThat(form(CONNECTOR)).containsEntry("minSeverity", "ERROR");
        assertThat(shown(CONNECTOR).at("isNew")).isEqualTo(Value.of(false));
        assertThat(members("logs/otlp-http.export", "exporters")).containsExactly(EXPORTER);
        Draft.Changes changes = edit.draft.changes();
        assertThat(changes.titles())
                .containsExactly(
                        "Change endpoint, minSeverity, whenFull of the destination otlp-http");
        assertThat(changes.details().getFirst())
                .contains(
                        "minSeverity from any to ERROR",
                        "from https://a.example.com to https://b.example.com")
                .doesNotContain("hunter2");
        assertThat(changes.notes()).anyMatch(note -> note.contains("its new data is lost"));

        set(CONNECTOR, "minSeverity: any, whenFull: block, endpoint: 'https://a.example.com'");
        assertThat(edit.changedLines(BLUEPRINT)).isEmpty();
    }

    @Test
    void changesThePipelinesAndSaysWhenOneComesBeforeTheMasks() throws IOException {
        set(EXPORTER, "pipelines: 'logs/otlp,traces'");

        assertThat(edit.changedLines(BLUEPRINT))
                .containsExactly("-pipelines: [logs]", "+pipelines: [logs/otlp, traces]");
        assertThat(members("traces", "exporters")).contains(EXPORTER);
        assertThat(edit.draft.changes().notes())
                .anyMatch(note -> note.contains("a mask there does not apply"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    pipelines: ''                              | at least one pipeline
                    pipelines: nope                            | possible pipelines
                    pipelines: traces, minSeverity: WARN       | only logs have a severity
                    pipelines: logs/otlp, minSeverity: WARN    | a mask there does not apply
                    where: a                                   | FIELD=VALUE
                    matches: a=(                               | regular expression
                    endpoint: ''                               | must not be empty
                    endpoint: 'https://a:b@c'                  | password
                    queueMiB: '1'                              | at least
                    other: x                                   | no parameter
                    """)
    void rejectsAChangeThatAnAdditionWouldReject(String values, String message) {
        assertThatThrownBy(() -> set(EXPORTER, values))
                .isInstanceOf(EditRejectedException.class)
                .hasMessageContaining(message);
    }

    @Test
    void rejectsARouteThatAChildWouldDisconnect() {
        CommandRun.object(
                edit.root,
                "blueprints/child.yaml",
                "Blueprint",
                "child",
                "extends: linux-host\nconfig: {service: {pipelines: {logs: {exporters: [otlp_grpc]}}}}");
        edit.refresh();

        assertThatThrownBy(() -> set(EXPORTER, "minSeverity: ERROR"))
                .hasMessageContaining("are replaced in child");
    }

    @Test
    void aParameterOfASourceChangesItsArgumentUnlessTheFleetSetsIt() throws IOException {
        edit.apply("type: parameters, values: {logFilesStartAt: beginning}");
        assertThat(edit.changedLines(BLUEPRINT))
                .contains("+with: {include: [/var/log/a.log], startAt: beginning}");

        edit.editOnDisk(
                FLEET, "  parameters:\n", "  parameters:\n    logFilesInclude: [/own.log]\n");
        set(RECEIVER, "include: /var/log/b.log");
        assertThat(edit.draft.changes().notes())
                .anyMatch(note ->
                        note.contains(
                                "the fleet linux-hosts keeps its own value of logFilesInclude"));
    }

    @Test
    void removalRestoresTheBlueprintAndDeletesTheFleetsValues() throws IOException {
        String fleet = edit.onDisk(FLEET);
        edit.editOnDisk(
                FLEET, "  parameters:\n", "  parameters:\n    logFilesInclude: [/own.log]\n");
        edit.add("loki", "endpoint: 'http://loki/otlp', minSeverity: WARN");
        set(EXPORTER, "minSeverity: ERROR");

        Stream.of("forward/loki.logs.export", CONNECTOR, RECEIVER).forEach(edit::remove);

        assertThat(edit.text(BLUEPRINT)).isEqualTo(starter);
        assertThat(edit.text(FLEET)).isEqualTo(fleet);
        assertThat(edit.draft.changes().titles())
                .containsExactly("Remove the destination otlp-http", "Remove the source log-files");
        assertThat(edit.draft.changes().losses())
                .singleElement()
                .asString()
                .contains("queue stays");
    }

    @Test
    void aSourceStaysWhileAStepIsLimitedToIt() {
        edit.add("parse-json", "source: log-files");

        assertThatThrownBy(() -> edit.remove(RECEIVER))
                .isInstanceOf(EditRejectedException.class)
                .hasMessageContaining("log-files");
    }

    @Test
    void anOutsideChangeOfTheSameArgumentIsAConflict() throws IOException {
        set(EXPORTER, "endpoint: 'https://b.example.com'");
        edit.editOnDisk(BLUEPRINT, "a.example.com'", "a.example.com', queueMiB: 64");
        assertThat(edit.text(BLUEPRINT)).contains("b.example.com', queueMiB: 64");

        edit.editOnDisk(BLUEPRINT, "a.example.com", "c.example.com");
        assertThatThrownBy(edit.draft::changes).hasMessageContaining("endpoint has changed");
    }

    @Test
    void aFleetSetsTheParametersOfASharedDestinationAndCannotRemoveIt() throws IOException {
        DraftTest.shareBlueprint(edit);

        assertThat(form(EXPORTER)).containsKey("otlpHttpEndpoint").doesNotContainKey("minSeverity");
        set(EXPORTER, "otlpHttpEndpoint: 'https://b.example.com'");

        assertThat(edit.changedLines(BLUEPRINT)).isEmpty();
        assertThat(edit.changedLines(FLEET))
                .containsExactly("+otlpHttpEndpoint: 'https://b.example.com'");
        assertThatThrownBy(() -> edit.remove(EXPORTER))
                .hasMessageContaining("this destination is shared");
    }

    @Test
    void aProcessorOfASourceLeavesOnlyWithIt() {
        edit.apply("type: add, pipeline: metrics, entry: nginx, values: {}");

        assertThatThrownBy(
                        () -> edit.apply("type: remove, pipeline: metrics, step: transform/nginx"))
                .hasMessageContaining("part of the source nginx");
        edit.apply("type: remove, pipeline: metrics, step: forward/nginx.host");
        assertThat(edit.draft.changes().files()).isEmpty();
    }

    private void set(String id, String values) {
        edit.apply("type: parameters, step: %s, values: {%s}".formatted(id, values));
    }

    private List<String> members(String pipeline, String role) {
        return edit.draft
                .after()
                .orElseThrow()
                .config()
                .at("service")
                .at("pipelines")
                .at(pipeline)
                .at(role)
                .textsOrEmpty();
    }

    private Value shown(String id) {
        return edit.draft.toValue().at("pipelines").elementsOrEmpty().stream()
                .flatMap(each -> each.at("exporters").elementsOrEmpty().stream())
                .filter(each -> each.at("id").equals(Value.of(id)))
                .findFirst()
                .orElseThrow();
    }

    private Map<String, String> form(String id) {
        return shown(id).at("fields").elementsOrEmpty().stream()
                .collect(
                        Collectors.toMap(
                                each -> ParameterValues.text(each.at("name")),
                                each -> ParameterValues.text(each.at("value"))));
    }
}
