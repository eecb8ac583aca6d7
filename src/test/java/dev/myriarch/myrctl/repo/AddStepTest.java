package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.PastedCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddStepTest {
    @TempDir private Path folder;

    private String run(String command) {
        CommandRun run = CommandRun.in(folder, command.split(" "));
        assertThat(run.exitCode()).as("%s", run.transcript()).isZero();
        return run.out();
    }

    private String add(String words) {
        return run("add " + words + " --blueprint linux-host");
    }

    private void paste(String blueprint, String words) {
        PastedCopy.add(folder, blueprint, words.split(" "));
    }

    private String refused(String words) {
        CommandRun run =
                CommandRun.in(folder, ("add " + words + " --blueprint linux-host").split(" "));
        assertThat(run.exitCode()).as("%s", run.transcript()).isEqualTo(1);
        return run.transcript();
    }

    private Path start() {
        run("init");
        add("log-files --name shop --param include=/var/log/shop/*.log");
        return folder.resolve("gitops/blueprints/linux-host.yaml");
    }

    private List<String> processors(String options) {
        return YamlReader.read(run("render --sample linux" + options), YamlLimits.defaults())
                .getFirst()
                .toValue()
                .at("service")
                .at("pipelines")
                .at("logs")
                .at("processors")
                .textsOrEmpty();
    }

    @Test
    void sixStepsAddAtMostThirtyLinesInTheOrderOfTheirStages() throws IOException {
        Path blueprint = start();
        int before = Files.readAllLines(blueprint).size();
        assertThat(add("step mask --param find=emails --param fields=user.name"))
                .contains("added the step mask", "does not search for passwords");
        add("step drop-logs-by-field --name health --param field=path --param value=/health");
        add("step sample-logs --param percent=20 --param source=shop");
        add("step parse-timestamp --param field=ts");
        add("step parse-json --param source=shop");
        add("step join-multiline --param firstLine=^\\S");
        List<String> lines = Files.readAllLines(blueprint);
        assertThat(lines).hasSizeLessThanOrEqualTo(before + 30);
        assertThat(processors(""))
                .endsWith(
                        "transform/parse-json",
                        "transform/parse-timestamp",
                        "transform/mask",
                        "filter/drop-logs-by-field.health",
                        "filter/sample-logs",
                        "resource/unmark.source");
        assertThat(run("validate")).doesNotContain("step_order", "declaration_unmatched");
        assertThat(run("explain --sample linux processors::filter/sample-logs"))
                .contains(
                        "linux-host.yaml:" + (lines.indexOf("      - use: sample-logs@2") + 1),
                        "linux-host#logs:sample-logs");
        assertThat(run("explain Blueprint.spec.steps.logs[0].before")).contains("inherited step");
        run("fmt --check");
        assertThat(refused("step mask")).contains("edit its \"with\"", "--name");
        assertThat(refused("step drop-debug-logs --param minSeverity=LOUD --dry-run"))
                .contains("must be one of");
    }

    @Test
    void unknownEntryIsLookedUpInTheKeywords() {
        assertThat(refused("step parse-nginx")).contains("parse-access-log");
    }

    @Test
    void notesAFieldThatTheEntryWillNotFind() {
        run("init");
        assertThat(add("step mask --param fields=pin,body.card"))
                .contains("write card instead of body.card")
                .containsOnlyOnce("a key named");
        add("step extract-message");
        assertThat(add("count-logs --param metric=a --param matches=msg=b --param labels=path"))
                .contains("turns the field msg into the body")
                .containsOnlyOnce("turns the field");
    }

    @Test
    void notesASourceThatCannotStartOnASampleAgentsSystem() {
        run("init");
        assertThat(add("journald")).doesNotContain("would not start");
        assertThat(add("windows-event-log"))
                .contains(
                        "would not start on hosts like the sample agent linux",
                        "windowsEventLogEnabled: false");
    }

    @Test
    void anEntryIsWrittenAsAStepWithoutTheWordAndRemoveSecretsAsAMask() throws IOException {
        Path blueprint = start();
        add("drop-debug-logs");
        add("parse-json --param source=shop");
        assertThat(add("drop-logs-by-field --name health --param field=path --param value=/health"))
                .contains("added the step health");
        assertThat(add("remove-secrets --param textPatterns=ORD-.+"))
                .contains("added the step mask");
        assertThat(processors(""))
                .containsSubsequence(
                        "transform/parse-json",
                        "filter/drop-debug-logs",
                        "filter/drop-logs-by-field.health",
                        "transform/mask");
        assertThat(Files.readString(blueprint))
                .contains("with: {patterns: ['ORD-.+']}")
                .doesNotContain("fragments:");
    }

    @Test
    void aMaskOfMetricsTakesItsKeyFromAHostSecret() {
        start();
        assertThat(add("mask --param metrics=true --host-secrets"))
                .contains("the host secret mask-hash-key");
        assertThat(run("render --sample linux"))
                .contains("${file:/etc/myriarch/collector-secrets/current/mask-hash-key}")
                .doesNotContain("MASK_HASH_KEY");
        run("fmt --check");
    }

    @Test
    void parserRunsBeforePastedFragmentsThatNeedItsFields() {
        run("init");
        paste("linux-host", "log-files --name=shop include=/a.log");
        paste("linux-host", "mask-field field=user source=shop");
        assertThat(add("step parse-json --param source=shop"))
                .contains("now also list transform/mask-field");
        assertThat(processors(""))
                .endsWith("transform/parse-json", "transform/mask-field", "resource/unmark.source");
        assertThat(processors(" --param maskFieldEnabled=false"))
                .endsWith("transform/parse-json", "resource/unmark.source");
        assertThat(add("kubernetes-attributes")).contains("the fragment runs before the steps");
    }

    @Test
    void processorThatAChildLeavesOutDoesNotBecomeAStep() throws IOException {
        Path blueprint = start();
        paste("linux-host", "drop-debug-logs");
        Files.writeString(
                blueprint.resolveSibling("child.yaml"),
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: child}
                spec:
                  extends: linux-host
                  lists: [{path: "service::pipelines::logs::processors", remove: filter/drop-debug-logs}]
                """);
        assertThat(refused("step parse-json")).contains("blueprint child may leave it out");
    }

    @Test
    void parserDoesNotMoveBehindTheMaskOfAChild() throws IOException {
        Path child = start().resolveSibling("child.yaml");
        paste("linux-host", "parse-json");
        Files.writeString(
                child,
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: child}
                spec:
                  extends: linux-host
                """);
        paste("child", "mask-field field=user");
        String drop = "step drop-logs-by-text --param text=ping";
        assertThat(refused(drop)).contains("after transform/mask-field in blueprint child");

        Files.writeString(
                child,
                Files.readString(child) + "  steps: {logs: [{processor: transform/mask-field}]}\n");
        assertThat(add(drop)).contains("now also list transform/parse-json");
    }

    @Test
    void requiredMaskStaysBeforeAParserASecondDestinationAndACounter() {
        start();
        add("step mask");
        CommandRun.object(
                folder,
                "gitops/team/fleet.yaml",
                "Fleet",
                "team",
                """
                blueprint: linux-host
                priority: 500
                selector: {matchAttributes: {team: a}}
                parameters: {gatewayEndpoint: "gateway:4317"}
                """);
        CommandRun.object(
                folder,
                "gitops/boundary.yaml",
                "Boundary",
                "team",
                """
                directory: team
                agents: {matchAttributes: {team: a}}
                fleets: [team]
                requiredProcessors: [{step: mask, blueprint: linux-host, signals: [logs, traces]}]
                """);
        add("otlp-http --param endpoint=https://b.example.com --param whenFull=drop");
        add("count-logs --param metric=n --param labels=user");
        assertThat(
                        add(
                                "step parse-regex --param pattern=password=(?P<given>.+) --param source=shop"))
                .contains("a boundary requires mask");
        assertThat(processors(""))
                .endsWith("transform/mask", "transform/parse-regex", "resource/unmark.source");
        assertThat(run("render --attr team=a"))
                .contains("logs/otlp-http.export", "logs/count-logs.export");
    }

    @Test
    void fixRenamesTheComponentsThatStepsName() throws IOException {
        run("init");
        paste("linux-host", "log-files --name=shop include=/a.log");
        Path blueprint = folder.resolve("gitops/blueprints/linux-host.yaml");
        Files.writeString(
                blueprint,
                Files.readString(blueprint).replace("file_log/", "filelog/")
                        + """
                          - name: detect
                            config: {processors: {resourcedetection/x: {detectors: [env]}}}
                        steps:
                          logs:
                            - {use: parse-json@1, source: filelog/shop}
                            - processor: resourcedetection/x
                        """
                                .indent(2));
        run("fix --only names");
        assertThat(Files.readString(blueprint))
                .contains("source: file_log/shop", "processor: resource_detection/x");
    }
}
