package dev.myriarch.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The breaks that are accepted for a release, because a later release uses the same name for
 * something else. In the file, each paragraph is a reason in {@code #} lines followed by its
 * breaks.
 */
record AcceptedBreaks(List<String> breaks) {
    static AcceptedBreaks of(Release release) {
        Path file = release.directory().resolve("accepted-breaks.txt");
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
                .forEach(unused -> problems.add("remove from accepted-breaks.txt: " + unused));
        return problems;
    }
}
