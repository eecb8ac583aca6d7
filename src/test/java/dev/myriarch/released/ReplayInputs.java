package dev.myriarch.released;

import java.nio.file.Path;
import java.util.List;

/** Reads the requests, searches and commands to record for a release. The file has the syntax. */
final class ReplayInputs {
    static final Path FILE = Release.RECORDINGS.resolve("inputs.txt");

    private ReplayInputs() {}

    static List<String> read(Path file) {
        return Release.read(file)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
