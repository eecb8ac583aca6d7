package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code scripts/tiers} runs and records parts, and which classes the gate selects. */
final class TiersScriptTest {
    private static final String TESTS = "src/test/java/dev/myriarch/";

    @TempDir private Path directory;
    private ScriptRepository repository;

    @BeforeEach
    void createRepository() throws IOException {
        repository = ScriptRepository.create(directory);
    }

    @Test
    void showsTheCommitOnWhichEachPartLastPassed() throws IOException {
        String first = commitList("[good]\nrun true\n[bad]\nrun false\n[idle]\nrun true\n");
        repository.run("! scripts/tiers run --keep-going bad good");

        assertThat(status())
                .containsExactly(
                        "good " + first + " passed", "bad never failed", "idle never not run");

        repository.commit("second");

        assertThat(status()).first().isEqualTo("good " + first + " not run");
    }

    @Test
    void aFailureAfterAPassOnTheSameCommitCounts() throws IOException {
        String commit = commitList("[flaky]\nrun mkdir target/once\n");
        repository.run("scripts/tiers run flaky; scripts/tiers verify; ! scripts/tiers run flaky");

        assertThat(status()).containsExactly("flaky " + commit + " failed");
        assertThat(repository.run("! scripts/tiers verify 2>&1"))
                .singleElement()
                .asString()
                .contains("have not passed on " + commit + ": flaky;");
    }

    @Test
    void aFailureThatLeavesAFileReplacesAnEarlierPass() throws IOException {
        repository.write("crash.sh", "mkdir target/once || ! touch crash.log\n");
        String commit = commitList("[one]\nrun sh crash.sh\n");

        repository.run("scripts/tiers run one; ! scripts/tiers run one");

        assertThat(status()).containsExactly("one " + commit + " failed");
    }

    @Test
    void aCommandThatReadsStandardInputSkipsNoLaterCommand() throws IOException {
        commitList("[one]\nrun cat\nrun touch target/second\n");

        repository.run("scripts/tiers run one");

        assertThat(directory.resolve("target/second")).exists();
    }

    @Test
    void endsAProcessThatAPartLeftRunning() throws IOException {
        repository.write("leak.sh", "sleep 600 &\n");
        String commit = commitList("[one]\nrun sh leak.sh\n");

        repository.run("scripts/tiers run one");

        assertThat(status()).containsExactly("one " + commit + " passed");
    }

    @Test
    void sigtermStopsThePartAndRecordsNothing() throws IOException {
        repository.write("long.sh", "touch target/started\nsleep 600\n");
        commitList("[one]\nrun sh long.sh\n");

        List<String> output =
                repository.run(
                        """
                        scripts/tiers run one &
                        until [ -f target/started ]; do sleep 0.1; done
                        kill $!
                        wait $! || echo $?
                        """);

        assertThat(output).endsWith("143");
        assertThat(status()).containsExactly("one never not run");
    }

    @Test
    void missingRunsOnlyThePartsThatHaveNotPassed() throws IOException {
        commitList("[one]\nrun mkdir target/one\n[two]\nrun mkdir target/two\n");

        repository.run("scripts/tiers run one; scripts/tiers run --missing");

        assertThat(repository.run("scripts/tiers run --missing; scripts/tiers verify"))
                .last()
                .asString()
                .startsWith("all parts have passed");
    }

    @Test
    void aFailedCommandStopsTheRunUnlessItKeepsGoing() throws IOException {
        commitList("[one]\nrun false\nrun touch target/line\n[two]\nrun touch target/part\n");

        repository.run("! scripts/tiers run one two");
        assertThat(directory.resolve("target/line")).doesNotExist();
        assertThat(directory.resolve("target/part")).doesNotExist();

        repository.run("! scripts/tiers run --keep-going one two");
        assertThat(directory.resolve("target/line")).exists();
        assertThat(directory.resolve("target/part")).exists();
        assertThat(status()).first().isEqualTo("one never failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"touch edit; scripts/tiers run clean", "scripts/tiers run editing"})
    void recordsNothingWithUncommittedChanges(String commands) throws IOException {
        commitList("[clean]\nrun rm -f edit\n[editing]\nrun touch edit\n");

        assertThat(repository.run(commands + " 2>&1")).anyMatch(line -> line.contains("recorded"));
        assertThat(status()).containsExactly("clean never not run", "editing never not run");
    }

    @Test
    void aSkipThatIsNotAllowedFailsThePart() throws IOException {
        commitList("[allowed]\nrun echo SKIPPED: only root\n[other]\nrun echo SKIPPED: no Go\n");

        repository.run("scripts/tiers run allowed; ! scripts/tiers run other");

        assertThat(status()).last().isEqualTo("other never failed");
    }

    @Test
    void theOutputOfTheGateEndsWithTheSummaryOfTheCheck() throws IOException {
        repository.copy(".ci/run");
        repository.write(
                "scripts/check",
                "#!/bin/sh\necho \"CI=$CI $*\"\necho '0 passed, 1 failed'\nexit 1\n");
        commitList("[gate]\ncheck test\n");

        assertThat(repository.run("! bash .ci/run 2>&1"))
                .containsExactly("CI=true --part gate", "0 passed, 1 failed");
        assertThat(repository.run("! bash .ci/run --keep-going lint"))
                .startsWith("CI=true --keep-going lint");
        assertThat(status()).containsExactly("gate never failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[one]\nrnu true", "# no part\nrun true", "[one]\n[one]", "[one]\nrun"})
    void aWrongLineIsAnErrorWithItsNumber(String list) throws IOException {
        commitList(list + "\n");

        assertThat(repository.run("! scripts/tiers verify 2>&1"))
                .singleElement()
                .asString()
                .contains(".ci/tiers:2: expected");
    }

    @Test
    void anUnknownPartIsRefusedBeforeAnythingRuns() throws IOException {
        commitList("[one]\nrun touch target/ran\n");

        assertThat(repository.run("! scripts/tiers run one tow 2>&1"))
                .containsExactly("tiers: there is no part \"tow\"; .ci/tiers has: one");
    }

    @Test
    void theGateAlsoRunsTheClassesThatTheLatestCommitsChanged() throws IOException {
        repository.copy("scripts/tools/list-tests", "scripts/tools/changed-tests");
        for (String list :
                List.of("integration-tests", "gate-tests", "slow-tests", "long-unit-tests")) {
            repository.write(".ci/" + list, "");
        }
        for (String name : List.of("Listed", "Old", "Edited", "Imports", "Moved", "Deleted")) {
            writeScenario("a", name, "", "");
        }
        repository.write(TESTS + "PageTest.java", "class PageTest { String page = \"docs/\"; }\n");
        commitList("[gate]\nchanged 2\nscenarios *.ListedScenarioTest\n[rest]\nscenarios *\n");
        writeScenario("a", "Old", "", "int old;");
        repository.commit("old");
        writeScenario("a", "Edited", "", "int edited;");
        repository.commit("edited");
        writeScenario("a", "Imports", "import java.util.List;\n", "");
        writeScenario("b", "Moved", "", "");
        repository.run("cd " + TESTS + "a; rm Moved* Deleted*");
        repository.commit("moved");
        writeScenario("a", "Untracked", "", "");

        assertThat(scenarios("gate")).containsExactly("a.Edited", "a.Listed", "a.Untracked");
        assertThat(scenarios("rest"))
                .containsExactly("a.Edited", "a.Imports", "a.Old", "a.Untracked", "b.Moved");
    }

    private void writeScenario(String folder, String name, String imports, String field)
            throws IOException {
        repository.write(
                TESTS + folder + "/" + name + "ScenarioTest.java",
                """
                package dev.myriarch.%s;
                %s
                class %3$sScenarioTest {
                    %4$s
                    @Test
                    void theNameOf%3$sMakesThisFileUnlikeTheOthers() {}
                }
                """
                        .formatted(folder, imports, name, field));
    }

    private List<String> scenarios(String part) {
        return repository.run("scripts/tools/list-tests scenarios " + part).stream()
                .map(name -> name.replace("dev.myriarch.", "").replace("ScenarioTest", ""))
                .toList();
    }

    private String commitList(String list) throws IOException {
        repository.write(".ci/tiers", list);
        return repository.commit("first");
    }

    /** The rows of the table, without the date and the duration. */
    private List<String> status() {
        return repository.run("scripts/tiers").stream()
                .skip(1)
                .map(row -> row.replaceAll(" (-|[\\d-]{10} +\\d+:\\d\\d) ", " "))
                .map(row -> row.replaceAll(" +", " "))
                .toList();
    }
}
