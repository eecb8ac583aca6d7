package dev.myriarch.updater.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One round of {@code collector-watch.sh}, whose {@code sleep} and {@code kill} are replaced. */
final class CollectorWatchTest {
    private static final String ROUND =
            """
            sleep() { [ -z "$slept" ] && slept=yes; }
            kill() { [ "$1" = -0 ] || echo "kill $*"; }
            . deploy/templates/collector-watch.sh
            """;

    @TempDir Path directory;

    @Test
    void keepsTheEndOfALargeLog() throws IOException {
        Path log =
                Files.writeString(
                        directory.resolve("agent.log"), "line\n".repeat(3 << 20) + "last\n");

        assertThat(round()).isEmpty();

        assertThat(log).isEmptyFile();
        assertThat(directory.resolve("agent.log.1")).hasSize(10 << 20).content().endsWith("last\n");
    }

    @Test
    void ignoresTheErrorOfABackendInASmallLog() throws IOException {
        Path log =
                Files.writeString(
                        directory.resolve("agent.log"),
                        "2026-01-01T00:00:00Z\terror\tError: 500: invalid database\n");

        assertThat(round()).isEmpty();
        assertThat(log).isNotEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Error: cannot start pipelines: failed to start \"otlp\" exporter: invalid database",
                "panic: assertion failed\n\ngo.etcd.io/bbolt.(*Tx).page(0x2, 0x1f)"
            })
    void restartsTheSupervisorOnceAfterAStorageCrash(String output) throws IOException {
        Files.writeString(directory.resolve("agent.log"), output);

        assertThat(round()).contains("kill -INT supervisor");
        assertThat(round()).isEmpty();
    }

    @Test
    void textInTheLogRestartsNothingWhileTheCollectorRuns() throws IOException {
        Skip.unless(
                Files.isDirectory(Path.of("/proc/self")),
                CollectorWatchTest.class,
                "the watcher needs Linux");
        Files.writeString(
                directory.resolve("agent.log"), "Body: Str(x\ngo.etcd.io/bbolt.(*Tx).page()\n)\n");
        // This shell is the supervisor, and sleep is its collector.
        String watch = "sh -c \"$0\" sh $$ \"$1\" 1; ";
        String supervisor =
                "sleep 60 & " + watch + "kill $!; wait 2>/dev/null; echo exited; " + watch + "true";

        assertThat(run("sh", "-c", supervisor, ROUND, directory.toString()))
                .startsWith("exited")
                .contains("kill -INT");
    }

    private String round() throws IOException {
        return run("sh", "-c", ROUND, "sh", "supervisor", directory.toString(), "1");
    }

    private static String run(String... command) throws IOException {
        Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
