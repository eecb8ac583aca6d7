package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs commands with {@code bash -e} in a directory, with additional environment variables. */
public record Bash(Path directory, Map<String, String> environment) {
    public Bash(Path directory) {
        this(directory, Map.of());
    }

    /** Returns the lines of standard output. Fails the test unless the exit status is 0. */
    public List<String> run(String script) {
        List<String> command = List.of("bash", "-ec", script);
        try (ProcessUnderTest bash =
                ProcessUnderTest.start(command, directory.toAbsolutePath(), environment)) {
            assertThat(bash.awaitEnd(Duration.ofMinutes(1)))
                    .as("%s%n%s%n%s", script, bash.output(), bash.errors())
                    .isZero();
            return bash.output();
        }
    }
}
