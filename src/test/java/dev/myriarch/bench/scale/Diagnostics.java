package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Keeps what explains the results of a part.
 *
 * @param flightRecorder whether each replica writes a profile
 */
record Diagnostics(Path folder, boolean flightRecorder) {
    /** Deletes the files of an earlier run. */
    static Diagnostics in(Path folder, boolean flightRecorder) {
        try {
            FileTrees.delete(Files.createDirectories(folder));
            return new Diagnostics(
                    Files.createDirectories(folder).toAbsolutePath(), flightRecorder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> javaOptions() {
        return flightRecorder
                ? List.of(
                        "-XX:StartFlightRecording=settings=profile",
                        "-XX:FlightRecorderOptions=stackdepth=192")
                : List.of();
    }

    /** At the end of a run. */
    void keep(Replica replica) {
        keep(name(replica) + ".log", replica.process().errors());
        keepProfile(replica);
    }

    /** Before it stops, because the server halts without waiting for Flight Recorder. */
    void keepProfile(Replica replica) {
        if (flightRecorder && replica.process().process().isAlive()) {
            jcmd(replica, "JFR.dump filename=\"%s.jfr\"".formatted(folder.resolve(name(replica))));
        }
    }

    private static String name(Replica replica) {
        return replica.id() + "-" + replica.process().process().pid();
    }

    static void jcmd(Replica replica, String request) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        List<String> command =
                List.of(jcmd, Long.toString(replica.process().process().pid()), request);
        try (ProcessUnderTest run = ProcessUnderTest.start(command, Path.of("."), Map.of())) {
            if (run.awaitEnd(Duration.ofMinutes(1)) != 0) {
                throw new AssertionError("jcmd failed: " + run.output() + run.errors());
            }
        }
    }

    /** Appends to the file. */
    void keep(String file, List<String> lines) {
        try {
            Files.write(
                    folder.resolve(file),
                    lines,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
