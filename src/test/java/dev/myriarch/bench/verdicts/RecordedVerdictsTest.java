package dev.myriarch.bench.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.testing.InitPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays what real collectors reported in the production-like cases of scripts/bench/verdicts,
 * under the default rules and under those of {@code myrctl init}. After a change of a case, or of
 * the time that a wave takes, record again.
 */
class RecordedVerdictsTest {
    /** The good changes that need a declaration under the policy of init, and their findings. */
    private static final Map<String, String> UNDECLARED_EFFECTS =
            Map.of(
                    "good-new-source-doubles-logs",
                            "{receiver: file_log/access, signal: logs, effect: new}",
                    "good-new-scraped-source", "{receiver: nginx, signal: metrics, effect: new}",
                    "good-filter-for-health-checks",
                            "expected no change, measured a factor of 0.69");

    @TestFactory
    Stream<DynamicTest> everyRecordedChangeGetsTheRightVerdict() throws IOException {
        List<Case> recorded = Case.all(false).stream().filter(Case::isRecorded).toList();
        try (Stream<Path> files = Files.list(CaseRecording.DIRECTORY)) {
            assertThat(files)
                    .as("the recordings of all cases, and no others")
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(
                            recorded.stream()
                                    .map(each -> CaseRecording.file(CaseRecording.DIRECTORY, each))
                                    .toList());
        }
        return recorded.stream()
                .map(change -> DynamicTest.dynamicTest(change.name(), () -> replay(change)));
    }

    private static void replay(Case change) throws IOException, InterruptedException {
        CaseRecording recording =
                CaseRecording.read(CaseRecording.file(CaseRecording.DIRECTORY, change));

        Replay.Verdict byDefault = new Replay(change, recording, DataFlowRules.DEFAULT).run();
        Replay.Verdict underInit =
                new Replay(change, recording, InitPolicy.parsed().gates().dataFlow()).run();

        if (change.isGood()) {
            assertCompleted(change, byDefault);
        } else {
            assertStopped(change, byDefault, change.shows());
        }
        if (!change.isGood()) {
            // The configurations can reveal a fault before its symptom shows.
            assertStopped(change, underInit, "");
        } else if (UNDECLARED_EFFECTS.containsKey(change.name())) {
            assertStopped(change, underInit, UNDECLARED_EFFECTS.get(change.name()));
        } else {
            assertCompleted(change, underInit);
        }
    }

    private static void assertCompleted(Case change, Replay.Verdict verdict) {
        assertThat(verdict.findings()).as("%s: %s", change.name(), verdict).isEmpty();
        assertThat(verdict.isCompleted()).as("%s: %s", change.name(), verdict).isTrue();
    }

    private static void assertStopped(Case change, Replay.Verdict verdict, String finding) {
        assertThat(verdict.findings())
                .as("%s: %s", change.name(), verdict)
                .isNotEmpty()
                .contains(finding);
        assertThat(verdict.released())
                .as("%s: %s", change.name(), verdict)
                .isBetween(1, change.reach());
    }
}
