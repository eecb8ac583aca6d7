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
}
