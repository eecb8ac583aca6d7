package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The fixed sequences and a few seeds, unless a system property selects other {@link Weeks}. */
class WeekSimulationTest {
    @TestFactory
    Stream<DynamicTest> invariantsHoldAfterEveryStep(@TempDir Path directory) throws IOException {
        List<Weeks.Case> weeks = Weeks.selected();
        assertThat(weeks).as("the selected weeks").isNotEmpty();
        var runner = new WeekRunner(directory);
        return weeks.stream()
                .map(week ->
                        DynamicTest.dynamicTest(
                                week.name(),
                                () -> {
                                    WeekRunner.Result result = Weeks.run(runner, week);
                                    assertThat(result.violation())
                                            .withFailMessage(result::summary)
                                            .isEmpty();
                                }))
                .onClose(runner::close);
    }

    @TestFactory
    Stream<DynamicTest> eachInvariantFindsItsPlantedMistake(@TempDir Path directory) {
        assertThat(Stream.of(PlantedMistake.values()).map(each -> each.invariant))
                .containsOnly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13);
        var runner = new WeekRunner(directory);
        return Stream.of(PlantedMistake.values())
                .map(mistake ->
                        DynamicTest.dynamicTest(mistake.name(), () -> assertFound(runner, mistake)))
                .onClose(runner::close);
    }

    private static void assertFound(WeekRunner runner, PlantedMistake mistake) {
        String invariant = Integer.toString(mistake.invariant);
        WeekRunner.Result planted = runner.run(mistake.steps, invariant, mistake.tampering);
        assertThat(planted.rule())
                .as("%s%n%s", planted.summary(), String.join("\n", planted.trace()))
                .contains(mistake.rule);
        assertThat(runner.run(mistake.steps, invariant, Tampering.NONE).summary())
                .isEqualTo("passed");
    }
}
