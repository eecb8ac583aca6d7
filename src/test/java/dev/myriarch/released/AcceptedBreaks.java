package dev.myriarch.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The differences from a release that are accepted. In the file, each paragraph is a reason in
 * {@code #} lines, followed by the lines of the comparison that it explains.
 */
record AcceptedBreaks(List<String> breaks) {
    /** Names that a later release uses for something else. */
    static AcceptedBreaks ofInterfaces(Release release) {
        return read(release.directory().resolve("accepted-breaks.txt"));
    }

    /** Values that a migration converts or moves. */
    static AcceptedBreaks ofData(Release release) {
        return read(release.directory().resolve("converted-data.txt"));
    }

    private static AcceptedBreaks read(Path file) {
        return parse(Files.exists(file) ? Release.read(file) : "");
    }

    static AcceptedBreaks parse(String text) {
        List<String> breaks = new ArrayList<>();
        boolean hasReason = false;
        for (String line : text.lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) {
                hasReason = !line.isBlank();
            } else if (hasReason) {
                breaks.add(line);
            } else {
                throw new IllegalArgumentException("no reason is given for: " + line);
            }
        }
        return new AcceptedBreaks(breaks);
    }

    /** The breaks that are not accepted, and the accepted ones that do not occur. */
    List<String> problems(List<String> found) {
        List<String> problems = new ArrayList<>(found);
        problems.removeAll(breaks);
        breaks.stream()
                .filter(accepted -> !found.contains(accepted))
                .forEach(unused -> problems.add("accepted, but does not occur: " + unused));
        return problems;
    }
}
