package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ProcessUnderTest;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs {@code myrctl} against a server, as an operator does. */
final class MyrctlProcess {
    private MyrctlProcess() {}

    /** Returns what it printed to both streams; it must exit with 0. */
    static String run(URI server, String token, String... arguments) {
        try (ProcessUnderTest process =
                ProcessUnderTest.start(
                        JavaCommand.of(JavaCommand.MYRCTL, List.of(arguments)),
                        Path.of("").toAbsolutePath(),
                        Map.of("MYRCTL_SERVER", server.toString(), "MYRCTL_TOKEN", token))) {
            int code = process.awaitEnd(Duration.ofMinutes(2));
            String printed =
                    String.join("\n", process.errors())
                            + "\n"
                            + String.join("\n", process.output());
            assertThat(code).as(printed).isZero();
            return printed;
        }
    }
}
