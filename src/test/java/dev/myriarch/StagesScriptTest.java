package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code scripts/test} and {@code scripts/check} schedule stages and report the result. */
final class StagesScriptTest {
    private record Run(int status, List<String> output) {}

    @TempDir private Path directory;

    @Test
    void aFailureStopsTheRunningStageAndStartsNoOther() throws IOException {
        Run run =
                run(
                        """
                        stage_endless() { trap 'touch stopped; exit' TERM; touch running; while :; do sleep 0.1 || :; done; }
                        stage_broken() { until [ -f running ]; do sleep 0.1; done; echo the cause; false; touch continued; }
                        stage_later() { touch later; }
                        start endless 1; start broken 1; start later 1
                        """);

        assertThat(run.status()).isOne();
        assertThat(run.output())
                .anyMatch(line -> line.endsWith("the cause"))
                .endsWith("FAILED stages: broken", "0 passed, 1 failed");
        assertThat(directory.resolve("stopped")).exists();
        assertThat(directory.resolve("continued")).doesNotExist();
        assertThat(directory.resolve("later")).doesNotExist();
    }

    @Test
    void keepGoingRunsLaterStagesUntilARequiredOneFails() throws IOException {
        Run run =
                run(
                        """
                        keep_going=1
                        stage_lint() { false; }
                        stage_build() { false; }
                        stage_later() { touch later; }
                        start lint 2; start build 1; require build; start later 1
                        """);

        assertThat(run.status()).isOne();
        assertThat(run.output()).endsWith("FAILED stages: lint build", "0 passed, 2 failed");
        assertThat(directory.resolve("later")).doesNotExist();
    }

    @Test
    void aStageWaitsForTheCoresThatItNeeds() throws IOException {
        Run run =
                run(
                        """
                        stage_small() { sleep 0.5; touch ended; }
                        stage_large() { [ -f ended ]; }
                        start small 1; start large 2
                        """);

        assertThat(run.status()).as("%s", run.output()).isZero();
        assertThat(run.output()).anyMatch(line -> line.matches(".* large: passed in \\d+:\\d\\d"));
    }

    @Test
    void aKilledStageFailsTheRun() throws IOException {
        Run run = run("stage_killed() { sleep 60; }; start killed 1; kill -KILL -- -$!");

        assertThat(run.status()).isOne();
        assertThat(run.output()).contains("FAILED stages: killed");
    }

    @Test
    void aSkipThatIsNotAllowedFailsInCi() throws IOException {
        Run run = run("stage_lint() { echo 'SKIPPED: no linter'; }; start lint 1");

        assertThat(run.status()).isOne();
        assertThat(run.output()).endsWith("FAILED stages: skips", "0 passed, 1 failed");
    }

    @Test
    void theLastLineCountsEachJavaAndWebTestOnce() throws IOException {
        Files.writeString(
                directory.resolve("TEST-java.xml"),
                """
                <testsuite name="FooTest" time="3.0">
                  <testcase name="printsAReport" classname="FooTest">
                    <system-out><![CDATA[output
                  <testcase name="printed" classname="Output">
                    <failure message="printed"/>
                ]]></system-out>
                  </testcase>
                  <testcase name="skips" classname="FooTest">
                    <skipped/>
                  </testcase>
                  <testcase name="isFlaky" classname="FooTest">
                    <flakyFailure message="timed out"/>
                  </testcase>
                </testsuite>
                """);
        Files.writeString(
                directory.resolve("TEST-web.xml"),
                """
                <testsuites>
                    <testsuite name="a.test.ts" time="1.0">
                        <testcase classname="a.test.ts" name="fails twice">
                            <failure message="in the test"/>
                            <failure message="in the cleanup"/>
                        </testcase>
                    </testsuite>
                </testsuites>
                """);

        Run run =
                run(
                        "stage_tests() { cp TEST-* $reports; echo 'SKIPPED: only root'; }; start tests 1");

        assertThat(run.status()).isOne();
        assertThat(run.output())
                .anyMatch(line -> line.contains("RERUN: FooTest#isFlaky failed, then passed"))
                .anyMatch(line -> line.startsWith("FAILED: a.test.ts#fails twice"))
                .noneMatch(line -> line.startsWith("FAILED stages"))
                .endsWith("2 passed, 1 failed, 1 skipped");
    }

    private Run run(String stages) throws IOException {
        Files.writeString(
                directory.resolve("example"),
                """
                set -euo pipefail
                . "$1/lib.sh"
                . "$1/tools/stages.sh"
                begin_run
                %s
                end_run
                """
                        .formatted(stages));
        List<String> command =
                List.of("bash", "example", Path.of("scripts").toAbsolutePath().toString());
        Map<String, String> environment = Map.of("MYRIARCH_TEST_CORES", "2", "CI", "true");
        try (ProcessUnderTest script = ProcessUnderTest.start(command, directory, environment)) {
            return new Run(script.awaitEnd(Duration.ofMinutes(1)), script.output());
        }
    }
}
