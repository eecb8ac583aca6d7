package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.report.Markdown;
import dev.myriarch.platform.gen.view.GitOpsPlanFleetView;
import dev.myriarch.platform.gen.view.RolloutChangeView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Prints the diffs of a plan's fleets. A diff that differs from an earlier one only in its line
 * numbers becomes a reference to it. Confined to one plan.
 */
public final class PlanDiffs {
    private static final Pattern LINE_NUMBERS = Pattern.compile("(?m)^@@ .*$");

    /** How much of each diff is printed. */
    public enum Detail {
        NONE,
        SHORTENED,
        FULL
    }

    private record Diff(String hunks, long agents) {
        Diff plus(Diff equal) {
            return new Diff(hunks, agents + equal.agents);
        }
    }

    private final Detail detail;

    /** Where each diff was printed, by its text without line numbers. */
    private final Map<String, String> printed = new HashMap<>();

    public PlanDiffs(Detail detail) {
        this.detail = detail;
    }

    public String text(GitOpsPlanFleetView fleet) {
        return print(
                fleet,
                diff -> DiffText.header(diff.agents()) + lines(diff),
                reference -> "    " + reference + "\n");
    }

    public String markdown(GitOpsPlanFleetView fleet) {
        return print(
                fleet,
                diff ->
                        "\n<details><summary>%s</summary>\n\n%s\n</details>\n"
                                .formatted(
                                        Plural.of(diff.agents(), "agent"),
                                        Markdown.fenced("diff", lines(diff))),
                reference -> "\n" + Markdown.escaped(reference) + "\n");
    }

    private String print(
            GitOpsPlanFleetView fleet, Function<Diff, String> block, UnaryOperator<String> line) {
        if (detail == Detail.NONE) {
            return "";
        }
        StringBuilder out = new StringBuilder();
        List<Diff> own = new ArrayList<>();
        for (Diff diff : distinct(fleet)) {
            String place = printed.get(key(diff));
            if (place == null) {
                own.add(diff);
            } else {
                out.append(
                        line.apply(
                                "%s: same as %s"
                                        .formatted(Plural.of(diff.agents(), "agent"), place)));
            }
        }
        String name = OutputText.plain(fleet.name());
        for (int index = 0; index < own.size(); index++) {
            Diff diff = own.get(index);
            out.append(block.apply(diff));
            // Changes without hunks are not known to be equal.
            if (diff.hunks().startsWith("@@")) {
                printed.put(
                        key(diff),
                        (own.size() == 1 ? "the diff" : "diff " + (index + 1)) + " of " + name);
            }
        }
        return out.toString();
    }

    private static Collection<Diff> distinct(GitOpsPlanFleetView fleet) {
        Map<String, Diff> diffs = new LinkedHashMap<>();
        for (RolloutChangeView change : fleet.changes()) {
            Diff diff = new Diff(DiffText.hunks(change), change.agents());
            diffs.merge(key(diff), diff, Diff::plus);
        }
        return diffs.values();
    }

    private static String key(Diff diff) {
        return LINE_NUMBERS.matcher(diff.hunks()).replaceAll("@@");
    }

    private String lines(Diff diff) {
        return detail == Detail.FULL
                ? diff.hunks()
                : DiffText.shortened(diff.hunks(), "myrctl plan --full");
    }
}
