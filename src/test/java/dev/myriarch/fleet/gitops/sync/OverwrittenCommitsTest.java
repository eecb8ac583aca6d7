package dev.myriarch.fleet.gitops.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.testing.TestRepository;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OverwrittenCommitsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{a: 1} | {a: 2} | {a: 3} | true",
                "{a: 1} | {a: 2} | {a: 1, b: 1} | true",
                "{a: 1} | {a: 2} | {a: 2, b: 1} | false",
                "{a: 1} | {a: 2} | {moved: 2} | false",
                "{a: 1} | {a: 1, c: {}} | {a: 1, c: {b: 1}} | false",
                "{a: 1, b: 1} | {a: 2, b: 2} | {a: 3, b: 2} | false",
                "{a: 1, b: 1} | {a: 1} | {a: 2} | false",
                "{a: 1, b: 1} | {a: 1} | {a: 2, b: 1} | true",
                "{l: [x, z]} | {l: [z, x]} | {l: [z, x, f]} | false"
            })
    void aCommitIsOverwrittenWhenNoneOfItsValuesIsSynced(
            String before, String after, String synced, boolean expected) {
        assertThat(OverwrittenCommits.isOverwritten(with(before), with(after), with(synced)))
                .isEqualTo(expected);
    }

    @Test
    void aFleetThatOverridesTheRestGetsNothingOfTheCommit() {
        assertThat(
                        OverwrittenCommits.fleets(
                                withFleets("{a: 1, b: 1}"),
                                withFleets("{a: 2, b: 3}"),
                                withFleets("{a: 4, b: 3}"),
                                Set.of("b", "child"),
                                TimeBudget.UNLIMITED))
                .containsExactly("child");
    }

    private static Snapshot withFleets(String settings) {
        return TestRepository.empty()
                .blueprint(
                        "b",
                        TestRepository.MINIMAL_CONFIG + "extensions: {pprof: " + settings + "}\n")
                .object("Blueprint", "child", "{extends: b, config: {extensions: {pprof: {b: 9}}}}")
                .object("Fleet", "b", "{blueprint: b, selector: {matchAttributes: {g: b}}}")
                .object("Fleet", "child", "{blueprint: child, selector: {matchAttributes: {g: c}}}")
                .snapshot();
    }

    private static Snapshot with(String settings) {
        return TestRepository.empty()
                .blueprint(
                        "b",
                        TestRepository.MINIMAL_CONFIG + "extensions: {pprof: " + settings + "}\n")
                .snapshot();
    }
}
