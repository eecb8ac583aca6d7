package dev.myriarch.released;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a build answered to one line of {@link ReplayInputs}.
 *
 * @param status the HTTP status or the exit code
 * @param output the body, the standard output, or the host names that a search found
 */
record ReplayResult(String input, int status, String output) {
    private static final String START = "=== ";

    ReplayResult {
        output = output.lines().collect(Collectors.joining("\n")).stripTrailing();
    }

    /** The inverse of {@link #text}. */
    static List<ReplayResult> parse(String text) {
        return Arrays.stream(text.split("(?m)^" + START))
                .skip(1)
                .map(entry -> entry.split("\n", 3))
                .map(lines -> new ReplayResult(lines[0], Integer.parseInt(lines[1]), lines[2]))
                .toList();
    }

    static String text(List<ReplayResult> results) {
        return results.stream()
                .map(result ->
                        START
                                + result.input
                                + "\n"
                                + result.status
                                + "\n"
                                + (result.output.isEmpty() ? "" : result.output + "\n"))
                .collect(Collectors.joining());
    }
}
