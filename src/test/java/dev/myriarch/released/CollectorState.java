package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The log files and the state directory that {@link CollectorStateRecorder} saved, and the check
 * that a configuration resumes from them.
 */
record CollectorState(Path recording) {
    static final String DIRECTORY = "collector";
    static final String REPOSITORY = "gitops";
    static final String LOGS = "logs";
    static final String STATE = "collector-state";
    static final String DELIVERED = "delivered.txt";
    static final String QUEUED = "queued.txt";

    static List<CollectorState> all() throws IOException {
        try (Stream<Path> releases = Files.list(Release.RECORDINGS)) {
            return releases.map(release -> release.resolve(DIRECTORY))
                    .filter(Files::isDirectory)
                    .sorted()
                    .map(CollectorState::new)
                    .toList();
        }
    }

    /** The configuration for the sample agent of {@code myrctl init}. */
    static String render(Build build, Path repository) {
        CommandRun run =
                build.myrctl(
                        repository.toAbsolutePath(),
                        Map.of(),
                        "render",
                        "--sample=linux",
                        "--public-url=https://myriarch.example.com");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out().stripTrailing() + "\n";
    }

    /** Appends numbered lines to a log file, and returns them. They name the file and the phase. */
    static List<String> append(Path host, String name, String phase, int count) throws IOException {
        List<String> lines =
                IntStream.rangeClosed(1, count)
                        .mapToObj(number ->
                                "%s %s line %d: order placed".formatted(name, phase, number))
                        .toList();
        Path file = Files.createDirectories(host.resolve(LOGS)).resolve(name);
        Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return lines;
    }

    Path repository() {
        return recording.resolve(REPOSITORY);
    }

    /**
     * Restores the recording, appends to its logs, and starts a collector. Each backend has to
     * receive the queued and the new lines once, and no other line.
     *
     * @param host an empty directory
     */
    void assertResumes(String rendered, Path host) throws IOException {
        HostFiles.restore(recording, host);
        List<String> expected = new ArrayList<>(Files.readAllLines(recording.resolve(QUEUED)));
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(host.resolve(LOGS), "*.log")) {
            for (Path log : logs) {
                expected.addAll(append(host, log.getFileName().toString(), "new", 3));
            }
        }
        expected.addAll(append(host, "created.log", "new", 3));
        try (CollectorProcess collector = CollectorProcess.start(host, rendered)) {
            // The collector reads this file after all others, so a repeated line arrives before it.
            expected.addAll(append(host, "last.log", "new", 1));
            collector.awaitDelivery(expected);
            collector.stop();
            collector
                    .received()
                    .forEach((protocol, lines) ->
                            assertThat(lines)
                                    .as("the lines at the %s backend", protocol)
                                    .containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    @Override
    public String toString() {
        return Release.RECORDINGS.relativize(recording).toString();
    }
}
