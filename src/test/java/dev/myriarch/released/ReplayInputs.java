package dev.myriarch.released;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Selects the requests, searches and commands to record for a release. The file has the syntax. */
final class ReplayInputs {
    static final Path FILE = Release.RECORDINGS.resolve("inputs.txt");

    private ReplayInputs() {}

    static List<String> of(Release release) {
        return of(release, FILE);
    }

    static List<String> of(Release release, Path file) {
        List<String> earlier =
                Release.all().stream()
                        .takeWhile(each -> !each.equals(release))
                        .map(Release::toString)
                        .toList();
        List<String> inputs = new ArrayList<>();
        boolean applies = true;
        for (String line : Release.read(file).lines().toList()) {
            if (line.startsWith("after ")) {
                applies = earlier.contains(line.substring("after ".length()));
            } else if (line.startsWith("only ")) {
                applies = line.equals("only " + release);
            } else if (applies && !line.isBlank() && !line.startsWith("#")) {
                inputs.add(line);
            }
        }
        return inputs;
    }
}
