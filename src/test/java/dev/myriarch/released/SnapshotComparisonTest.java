package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The comparison reports each kind of break, and no addition. */
class SnapshotComparisonTest {
    private static final String CONTRACT =
            """
            paths:
              /things:
                get:
                  operationId: listThings
                  x-permission: read
                  parameters:
                    - {$ref: "#/components/parameters/limit"}
                    - {name: color, in: query, schema: {type: string, enum: [red, green]}}
                  responses: {"200": {$ref: "#/components/responses/Things"}}
                post:
                  operationId: createThing
                  x-permission: things:write
                  requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/NewThing"}}}}
                  responses: {"201": {description: created}}
            components:
              parameters:
                limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 500, default: 50}}
              responses:
                Things: {content: {application/json: {schema: {$ref: "#/components/schemas/Thing"}}}}
              schemas:
                NewThing: {type: object, required: [name], properties: {name: {type: string, maxLength: 99}, size: {type: integer}}}
                Thing: {type: object, required: [id, parts], properties: {id: {type: string}, state: {enum: [new, old]}, parts: {type: array, items: {$ref: "#/components/schemas/Thing"}}}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    post: | put: | api POST /things: is gone
                    operationId: listThings | operationId: getThings | api GET /things: operationId is getThings, was listThings
                    x-permission: read | x-permission: things:read | api GET /things: permission is things:read, was read
                    name: color | name: colour | api GET /things query color: is gone
                    name: color, | name: color, required: true, | api GET /things query color: is required
                    [red, green] | [red] | api GET /things query color: the value green is gone
                    maximum: 500 | maximum: 100 | api GET /things query limit: maximum is 100, was 500
                    default: 50 | default: 20 | api GET /things query limit: default is 20, was 50
                    minimum: 1 | minimum: 2 | api GET /things query limit: minimum is 2, was 1
                    requestBody: { | requestBody: {required: true, | api POST /things request: is required
                    required: [name] | required: [name, size] | api POST /things request json.size: is required
                    [name], properties: { | [name, age], properties: {age: {}, | api POST /things request json.age: is new and required
                    size: {type: integer} | length: {type: integer} | api POST /things request json.size: is gone
                    size: {type: integer} | size: {type: integer, maximum: 9} | api POST /things request json.size: maximum is 9, was not set
                    maxLength: 99 | enum: [a] | api POST /things request json.name: accepts only a fixed set of values
                    "201" | "200" | api POST /things response 201: is gone
                    id: {type: string} | id: {type: integer} | api GET /things response 200 json.id: type is integer, was string
                    id: {type: string} | id: {} | api GET /things response 200 json.id: type is not set, was string
                    required: [id, parts] | required: [parts] | api GET /things response 200 json.id: may be missing
                    [new, old] | [new] | api GET /things response 200 json.state: the value old is gone
                    """)
    void reportsBreakOfTheApi(String before, String after, String expected) {
        assertThat(apiBreaks(before, after)).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [red, green] | [red, green, blue]
                    maximum: 500 | maximum: 1000
                    required: [name] | required: []
                    size: {type: integer} | size: {type: [integer, string]}
                    size: {type: integer} | size: {type: integer}, box: {required: [id], properties: {id: {}}}
                    id: {type: string} | id: {type: string}, note: {type: string}
                    required: [id, parts] | required: [id, parts, state]
                    """)
    void acceptsAdditionToTheApi(String before, String after) {
        assertThat(apiBreaks(before, after)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "api GET /agents/{id}/events",
        "command myrctl validate --strict",
        "command myriarchd migrate exit code 3",
        "command myriarch-updater status --json",
        "command myriarch-sim run",
        "gitops Fleet.spec.priority",
        "issue code yaml_syntax",
        "metric myriarch_agents",
        "metric myriarch_agents label status",
        "setting myriarchd server.publicUrl",
        "setting myriarch-updater stateDir",
        "webhook executor.targets[].agentId",
        "webhook notification.title"
    })
    void namesEntryThatIsRemovedFromTheLatestRelease(String name) {
        Snapshot released = Release.latest().snapshot();
        String rest =
                released.text()
                        .lines()
                        .filter(line -> !line.split("\t")[0].equals(name))
                        .collect(Collectors.joining("\n"));
        assertThat(SnapshotComparison.breaks(released, Snapshot.parse(rest)))
                .contains(name + ": is gone");
    }

    @ParameterizedTest
    @CsvSource({
        "type=text, type=list, 'setting a: type is list, was text'",
        "default=90s, default=60s, 'setting a: default is 60s, was 90s'",
        "default=[], default=[a], 'setting a: default is [a], was []'",
        "variable=A, variable=B, 'setting a: variable is B, was A'"
    })
    void reportsChangedSetting(String before, String after, String expected) {
        assertThat(
                        SnapshotComparison.breaks(
                                Snapshot.parse("setting a\tdirection=in\t" + before),
                                Snapshot.parse("setting a\tdirection=in\t" + after)))
                .containsExactly(expected);
    }

    @Test
    void reportsChangedFlagAndExitCode() {
        Snapshot released =
                command(OptionSpec.builder("--all"), "Exit codes: 0 done, 3 timed out.");
        Snapshot current =
                command(
                        OptionSpec.builder("--all").type(String.class).arity("1"),
                        "Exit codes: 0 done, 4 timed out.");
        assertThat(SnapshotComparison.breaks(released, current))
                .containsExactly(
                        "command tool --all: type is text, was flag",
                        "command tool exit code 3: is gone");
    }

    @Test
    void reportsChangedDefaultOfAFlagWhetherDeclaredOrInitial() {
        Snapshot released =
                command(OptionSpec.builder("--limit").type(int.class).defaultValue("50"), "");
        Snapshot current =
                command(OptionSpec.builder("--limit").type(int.class).initialValue(20), "");
        assertThat(SnapshotComparison.breaks(released, current))
                .containsExactly("command tool --limit: default is 20, was 50");
    }

    @Test
    void acceptedBreakMustOccurAndHaveAReason() {
        AcceptedBreaks accepted = AcceptedBreaks.parse("# Reason.\na: is gone\nb: is gone\n");
        assertThat(accepted.problems(List.of("a: is gone", "c: is gone")))
                .containsExactly("c: is gone", "accepted, but does not occur: b: is gone");
        assertThatThrownBy(() -> AcceptedBreaks.parse("# Reason.\n\na: is gone\n"))
                .hasMessage("no reason is given for: a: is gone");
    }

    @Test
    void acceptedBreakOfAnInterfaceMustHaveAnUpgradeStep() {
        AcceptedBreaks accepted = AcceptedBreaks.parse("# Old flags.\na: is gone\n");
        assertThat(accepted.requireSteps("- **Old flags.** Use `--b`.").breaks())
                .containsExactly("a: is gone");
        assertThatThrownBy(() -> accepted.requireSteps("Old flags. Use `--b`."))
                .hasMessageEndingWith("no upgrade step that begins with - **Old flags.**");
    }

    @Test
    void namesThatTheUserDocsLackAreLeftOutWithTheirParts() {
        Snapshot all =
                Snapshot.parse(
                        "command a\ncommand a --all\ncommand a --allow\ncommand b\ncommand b --all\n");
        assertThat(UserDocs.of("Run `a --all`.").shown(all).text())
                .isEqualTo("command a\ncommand a --all\n");
    }

    @Test
    void deprecatedOperationsAreLeftOut() {
        assertThat(api(CONTRACT).entries().keySet()).anyMatch(name -> name.startsWith("api GET"));
        assertThat(
                        api(CONTRACT.replaceAll("(?m)^( +)operationId", "$1deprecated: true\n$0"))
                                .entries())
                .isEmpty();
    }

    private static List<String> apiBreaks(String before, String after) {
        assertThat(CONTRACT).contains(before);
        return SnapshotComparison.breaks(api(CONTRACT), api(CONTRACT.replace(before, after)));
    }

    private static Snapshot api(String contract) {
        Snapshot snapshot = new Snapshot();
        new ApiExtractor(SchemaDocument.parse(contract), snapshot).extract();
        return Snapshot.parse(snapshot.text());
    }

    private static Snapshot command(OptionSpec.Builder option, String description) {
        CommandSpec spec = CommandSpec.create().name("tool").addOption(option.build());
        spec.usageMessage().description(description);
        Snapshot snapshot = new Snapshot();
        new CommandExtractor(snapshot).extract(new CommandLine(spec));
        return snapshot;
    }
}
