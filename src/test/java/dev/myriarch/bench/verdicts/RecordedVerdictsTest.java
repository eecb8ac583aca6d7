package dev.myriarch.bench.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays what real collectors reported in the production-like cases of scripts/bench/verdicts.
 * After a change of a case, or of the time that a wave takes, record again.
 */
class RecordedVerdictsTest {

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

        Replay.Verdict verdict = new Replay(change, recording).run();

        String shown = change.name() + ": " + verdict;
        if (change.isGood()) {
            assertThat(verdict.findings()).as(shown).isEmpty();
            assertThat(verdict.isCompleted()).as(shown).isTrue();
        } else {
            assertThat(verdict.findings()).as(shown).contains(change.shows());
            assertThat(verdict.released()).as(shown).isBetween(1, change.reach());
        }
    }
}
