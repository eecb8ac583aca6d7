package dev.myriarch.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The differences from a release that are accepted. In the file, each paragraph is a reason in
 * {@code #} lines, followed by the lines of the comparison that it explains.
 */
record AcceptedBreaks(List<String> breaks) {
    private static final Pattern FORMER_VALUE =
            Pattern.compile("(?:: the value|: (?:operationId|permission) is .*, was) (\\S+)");

    /** Names that a later release uses for something else. */
    static AcceptedBreaks ofInterfaces(Release release) {
        return read(release.directory().resolve("accepted-breaks.txt"));
    }

    /** Values that a migration converts or moves. */
    static AcceptedBreaks ofData(Release release) {
        return read(release.directory().resolve("converted-data.txt"));
    }

    /** Defaults of the charts that a later release changed. */
    static AcceptedBreaks ofCharts(Release release) {
        return read(release.directory().resolve("changed-chart-values.txt"));
    }

    /** Results of requests, searches and commands that a later release changed. */
    static AcceptedBreaks ofResults(Release release) {
        return read(release.directory().resolve("changed-results.txt"));
    }

    /** The same for {@link ServerRecording#responses()}. */
    static AcceptedBreaks ofResponses(ServerRecording recording) {
        return read(recording.directory().resolve("changed-results.txt"));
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

    /** The breaks whose former name or value the upgrade notes do not mention in backticks. */
    List<String> missingFrom(String upgradeNotes) {
        return breaks.stream()
                .filter(line -> !upgradeNotes.contains("`" + formerName(line) + "`"))
                .filter(line -> !upgradeNotes.contains("." + formerName(line) + "`"))
                .toList();
    }

    private static String formerName(String line) {
        Matcher value = FORMER_VALUE.matcher(line);
        if (value.find()) {
            return value.group(1);
        }
        return line.replaceFirst(": .*", "").replaceFirst(".*[ .]", "");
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
