package dev.myriarch.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Follows the advice in the texts of findings literally, as an author who pastes it does. Pure. */
public final class FindingAdvice {
    /** The benchmarks give up on a rollout that still pauses after this many corrections. */
    public static final int MAX_CORRECTIONS = 3;

    private static final Pattern ADVICE =
            Pattern.compile(
                    "the matching declaration (?:is|at \\S+:(?<line>\\d+) would be) (?<entry>\\{[^}]*})");

    private FindingAdvice() {}

    /**
     * Replaces the lines that the findings name, and adds a {@code Change} for other entries.
     *
     * @param file the YAML documents that include all of the fleet's {@code Change} objects
     * @return the same text if no finding advises anything new
     */
    public static String follow(String fleet, String file, List<String> findings) {
        List<String> lines = new ArrayList<>(file.lines().toList());
        Map<String, String> added = new TreeMap<>();
        for (MatchResult advice : ADVICE.matcher(String.join("\n", findings)).results().toList()) {
            String entry = advice.group("entry");
            String line = advice.group("line");
            if (line == null) {
                // Several findings can advise an entry for the same component and signal.
                added.putIfAbsent(entry.replaceFirst("(factor|between): .*", ""), entry);
            } else {
                lines.set(Integer.parseInt(line) - 1, "    - " + entry);
            }
        }
        if (!added.isEmpty()) {
            lines.add(
                    """
                    ---
                    apiVersion: myriarch.dev/v1alpha1
                    kind: Change
                    metadata: {name: %s-%d}
                    spec:
                      fleets: [%s]
                      expect:
                        - %s\
                    """
                            .formatted(
                                    fleet,
                                    lines.size(),
                                    fleet,
                                    String.join("\n    - ", added.values())));
        }
        return lines.stream().map(each -> each + "\n").collect(Collectors.joining());
    }

    /** The expected effects in a file, on one line. */
    public static String entries(String file) {
        List<String> entries =
                file.lines()
                        .map(String::strip)
                        .filter(line ->
                                line.matches("- \\{(receiver|processor|exporter|connector):.*"))
                        .map(line -> line.substring(2))
                        .toList();
        return entries.isEmpty() ? "nothing" : String.join(" ", entries);
    }
}
