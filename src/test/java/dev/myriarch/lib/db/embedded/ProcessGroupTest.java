package dev.myriarch.lib.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ProcessGroupTest {
    static List<List<String>> launchers() {
        return List.of(ProcessGroup.launcher(), ProcessGroup.JOB_CONTROL);
    }

    @ParameterizedTest
    @MethodSource("launchers")
    void commandLeadsItsOwnGroupAndKeepsInputAndExitCode(List<String> launcher) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        // A group has the ID of its leader.
        command.addAll(List.of("bash", "-c", "read -r code && kill -0 -- -$$ && exit $code"));
        try (ProcessUnderTest process = ProcessUnderTest.start(command, Path.of("."), Map.of())) {
            process.process().outputWriter().write("7\n");
            process.endInput();

            assertThat(process.awaitEnd(Duration.ofMinutes(1)))
                    .as("%s", process.errors())
                    .isEqualTo(7);
        }
    }
}
