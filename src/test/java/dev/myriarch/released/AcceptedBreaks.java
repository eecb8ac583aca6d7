package dev.myriarch.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The differences from a release that are accepted. In the file, each paragraph is a reason in a
 * {@code #} line, followed by the lines of the comparison that it explains. For an interface or a
 * result of the latest release, the reason is the bold title of an upgrade step in the changelog.
 *
 * @param reasons by line of the comparison
 */
record AcceptedBreaks(Map<String, String> reasons) {
    static AcceptedBreaks ofInterfaces() {
        return ofLatest("accepted-breaks.txt");
    }

    static AcceptedBreaks ofCharts() {
        return ofLatest("changed-chart-values.txt");
    }

    /** Results of requests, searches and commands. */
    static AcceptedBreaks ofResults() {
        return ofLatest("changed-results.txt");
    }

    /** The same for {@link ServerRecording#responses()}, which every release keeps. */
    static AcceptedBreaks ofResponses(ServerRecording recording) {
        Path file = recording.directory().resolve("changed-results.txt");
        return file.startsWith(Release.latest().directory()) ? withSteps(file) : read(file);
    }

    /** Values that a migration converts or moves. */
    static AcceptedBreaks ofData(Release release) {
        return read(release.directory().resolve("converted-data.txt"));
    }

    private static AcceptedBreaks ofLatest(String file) {
        return withSteps(Release.latest().directory().resolve(file));
    }

    private static AcceptedBreaks withSteps(Path file) {
        return read(file).requireSteps(Release.read(Path.of("CHANGELOG.md")));
    }

    private static AcceptedBreaks read(Path file) {
        return parse(Files.exists(file) ? Release.read(file) : "");
    }

    static AcceptedBreaks parse(String text) {
        Map<String, String> reasons = new LinkedHashMap<>();
        String reason = "";
        for (String line : text.lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) {
                reason = line.replaceFirst("^#", "").strip();
            } else if (reason.isEmpty()) {
                throw new IllegalArgumentException("no reason is given for: " + line);
            } else {
                reasons.put(line, reason);
            }
        }
        return new AcceptedBreaks(reasons);
    }

    /** Fails unless each reason is the title of an upgrade step. */
    AcceptedBreaks requireSteps(String changelog) {
        for (String reason : reasons.values()) {
            String step = "- **" + reason + "**";
            if (changelog.lines().noneMatch(line -> line.startsWith(step))) {
                throw new AssertionError(
                        "CHANGELOG.md has no upgrade step that begins with " + step);
            }
        }
        return this;
    }

    List<String> breaks() {
        return List.copyOf(reasons.keySet());
    }

    /** The breaks that are not accepted, and the accepted ones that do not occur. */
    List<String> problems(List<String> found) {
        List<String> problems = new ArrayList<>(found);
        problems.removeAll(reasons.keySet());
        reasons.keySet().stream()
                .filter(accepted -> !found.contains(accepted))
                .forEach(unused -> problems.add("accepted, but does not occur: " + unused));
        return problems;
    }
}
