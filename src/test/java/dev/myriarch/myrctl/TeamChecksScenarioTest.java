package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real collector checks a fleet without a sample agent, and runs the tests of teams. */
final class TeamChecksScenarioTest {
    private static final String MASK = "replace_pattern(log.body, \"hunter2\", \"x\")";

    @TempDir private Path folder;

    private void team(String directory, String name, String selector, String statement) {
        Path team = folder.resolve(directory).resolve(name);
        CommandRun.object(
                team,
                "fleet.yaml",
                "Fleet",
                name,
                "blueprint: %s\nselector: {matchAttributes: {%s}}".formatted(name, selector));
        CommandRun.object(
                team,
                "blueprint.yaml",
                "Blueprint",
                name,
                """
                config:
                  receivers: {file_log: {include: [/log/a.log]}}
                  processors: {transform: {log_statements: ['%s']}}
                  exporters: {debug: {}}
                  service:
                    pipelines: {logs: {receivers: [file_log], processors: [transform], exporters: [debug]}}
                """
                        .formatted(statement));
    }

    private String run(String... arguments) {
        return CommandRun.in(
                        folder,
                        Stream.concat(
                                        Stream.of(arguments),
                                        Stream.of(
                                                "--collector",
                                                RealCollectorScenarioTest.collector()))
                                .toArray(String[]::new))
                .transcript();
    }

    @Test
    void componentWithAValueOfTheHostIsOnlyPartlyChecked() {
        team(".", "web", "team: web", MASK.replace("hunter2", "${env:PATTERN}"));

        assertThat(run("validate"))
                .contains("exit code 0", "2 fully, 1 partly")
                .doesNotContain("collector_");
    }

    @Test
    void rejectionWithoutASampleFailsOnlyStrict() {
        team(".", "web", "team: web", MASK.replace("pattern", "patern"));

        assertThat(run("validate"))
                .contains(
                        "exit code 0",
                        "warning collector_rejects",
                        "selector of fleet web",
                        "is accepted, but a collector may reject it",
                        "2 fully, 1 partly");
        assertThat(run("validate", "--strict")).contains("exit code 1");
    }

    @Test
    void componentIsFullyCheckedOnlyIfTheCollectorRanOnAllItsRenderings() {
        team(".", "web", "team: web", MASK);
        assertThat(run("validate"))
                .contains("3 fully, 0 partly, 0 not at all")
                .doesNotContain("to check the rest");

        team(".", "office", "os.type: windows", MASK);
        assertThat(run("validate"))
                .contains("collector_not_checked", "components checked")
                .doesNotContain("3 fully");
    }

    @Test
    void testsOfTwoTeamsRunUnderTheirOwnNames() {
        for (String name : List.of("web", "shop")) {
            team("old", name, "team: " + name, MASK);
            team("new", name, "team: " + name, name.equals("web") ? MASK : MASK.replace('2', '3'));
            Path samples = folder.resolve("new/" + name + "/samples");
            CommandRun.write(
                    samples,
                    "agents/a.yaml",
                    "{name: %1$s, attributes: {team: %1$s}}".formatted(name));
            CommandRun.write(
                    samples,
                    "tests/mask.yaml",
                    """
                    sample: %s
                    input: [{receiver: file_log, lines: user hunter2}]
                    expect: {debug: {count: 1, notContains: [hunter2]}}
                    """
                            .formatted(name));
        }

        assertThat(run("test", "new"))
                .contains("exit code 1", "shop/samples/tests/mask failed", "1 of 2 as expected");
        assertThat(run("diff", "old", "new", "--data"))
                .contains("shop/samples/tests/mask", "user x");
    }

    @Test
    void fleetOfAnotherSystemIsCheckedWithoutTheComponentsThatNeedIt() throws IOException {
        team(".", "office", "os.type: windows", "set(log.body, \"windows\")");
        Path blueprint = folder.resolve("office/blueprint.yaml");
        String config =
                Files.readString(blueprint)
                        .replace("include: [/log/a.log]", "channel: System")
                        .replace("file_log", "windows_event_log");
        Files.writeString(blueprint, config);
        assertThat(run("validate", "--strict"))
                .contains("exit code 0", "receivers::windows_event_log was not fully checked");

        Files.writeString(blueprint, config.replace("set(", "sett("));
        assertThat(run("validate", "--strict"))
                .contains("exit code 1", "rejects processors::transform");
    }

    @Test
    void commandsThatCheckNothingSaySoAndFailStrict() throws IOException {
        team(".", "web", "team: web", MASK);
        Path blueprint = folder.resolve("web/blueprint.yaml");
        Files.writeString(
                blueprint,
                Files.readString(blueprint).replace("[debug]", "[debug, '${env:MORE}']"));

        assertThat(run("validate"))
                .contains("exit code 0", "is accepted, but no collector checked it");
        assertThat(run("validate", "--strict"))
                .contains("exit code 1", "collector_checked_nothing", "1 warning");
        assertThat(run("test")).contains("exit code 0", "nothing was compared");
        assertThat(run("test", "--strict")).contains("exit code 2", "nothing was compared");
        assertThat(CommandRun.in(folder, "diff", ".", ".").transcript())
                .contains("exit code 0", "nothing was compared");
    }
}
