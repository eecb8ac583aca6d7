package dev.myriarch.myrctl.cli;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.gen.view.RolloutChangeView;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Prints diffs of configurations for people. In a long diff, each long line or list is cut to its
 * start. Keys and short values always stay, so generated statements cannot push another change out
 * of view. Pure.
 */
public final class DiffText {
    /** The description of the option {@code --full}. */
    public static final String FULL_OPTION =
            "Shows long diffs whole, and the statements that steps generate.";

    private static final int MAX_DIFF_CHARACTERS = 8_000;
    private static final int MAX_VALUE_CHARACTERS = 1_000;
    private static final int KEPT_CHARACTERS = 120;

    /** The sign and indentation of a list item that starts no mapping. */
    private static final Pattern LIST_ITEM = Pattern.compile("[-+ ] *+- (?![\\w./-]++:(?: |$))");

    private DiffText() {}

    /** A change in the plan of a command that has {@code --dry-run}. */
    public static String of(RolloutChangeView change) {
        return header(change.agents()) + shortened(hunks(change), "--dry-run --output json");
    }

    public static String header(long agents) {
        return "--- now: %1$s\n+++ then: %1$s\n".formatted(Plural.of(agents, "agent"));
    }

    /** The whole diff, or a line that says why it has none. */
    public static String hunks(RolloutChangeView change) {
        if (!change.diffIsPresent()) {
            return "(not compared)\n";
        }
        String diff = change.diff();
        return diff.isEmpty()
                ? "(only secrets change)\n"
                : diff.lines().map(OutputText::plain).collect(Collectors.joining("\n", "", "\n"));
    }

    /**
     * @param whole the options or the command that show everything
     */
    public static String shortened(String hunks, String whole) {
        if (hunks.length() <= MAX_DIFF_CHARACTERS) {
            return hunks;
        }
        StringBuilder out = new StringBuilder();
        int cuts = 0;
        for (List<String> value : values(hunks)) {
            if (value.stream().mapToInt(String::length).sum() > MAX_VALUE_CHARACTERS) {
                out.append(start(value));
                cuts++;
            } else {
                value.forEach(line -> out.append(line).append('\n'));
            }
        }
        return cuts == 0
                ? hunks
                : out
                        + "(%s cut; %s shows the whole diff)\n"
                                .formatted(Plural.of(cuts, "long value"), whole);
    }

    /** Each is one line, or consecutive list items with the same sign. */
    private static List<List<String>> values(String hunks) {
        List<List<String>> values = new ArrayList<>();
        String previous = "";
        for (String line : hunks.lines().toList()) {
            String prefix = itemPrefix(line);
            if (prefix.isEmpty() || !prefix.equals(previous)) {
                values.add(new ArrayList<>());
            }
            values.getLast().add(line);
            previous = prefix;
        }
        return values;
    }

    private static String itemPrefix(String line) {
        Matcher item = LIST_ITEM.matcher(line);
        return item.lookingAt() ? item.group() : "";
    }

    private static String start(List<String> value) {
        String first = value.getFirst();
        int excess = first.codePointCount(0, first.length()) - KEPT_CHARACTERS;
        String line =
                excess > 0
                        ? "%s… (%s)\n"
                                .formatted(
                                        first.substring(
                                                0, first.offsetByCodePoints(0, KEPT_CHARACTERS)),
                                        Plural.of(excess, "more character"))
                        : first + "\n";
        return value.size() == 1
                ? line
                : "%s%s… (%s)\n"
                        .formatted(
                                line, itemPrefix(first), Plural.of(value.size() - 1, "more item"));
    }
}
