package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.CommitSummaryView;
import dev.myriarch.platform.gen.view.CommitTitleView;
import dev.myriarch.platform.gen.view.FleetCommitView;
import dev.myriarch.platform.gen.view.GitRevertView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Commits as lines of text and as rows of a table. */
public final class CommitLines {
    private CommitLines() {}

    /**
     * Such as {@code "Add a filter" (a1b2c3d) by Ops, UNDONE}. Each part but the hash may be empty.
     */
    public static String line(String sha, String subject, String author, String state) {
        return OutputText.plain(
                ShortRevision.withSubject(ShortId.ofHash(sha), subject)
                        + around(" by %s", author)
                        + around(", %s", state));
    }

    static List<String> of(List<FleetCommitView> commits) {
        return ofTitles(commits.stream().map(each -> new CommitTitleView(each.raw())).toList());
    }

    static List<String> ofTitles(List<CommitTitleView> commits) {
        return commits.stream()
                .map(each -> line(each.sha(), each.subject(), each.author(), ""))
                .toList();
    }

    /**
     * The command of a {@code GitRevert}, then as shell comments its fleets, commits and warnings.
     * Empty if the server sent none.
     */
    public static List<String> revert(GitRevertView revert) {
        List<String> lines = new ArrayList<>();
        lines.add(revert.command());
        lines.add(around("# %s", revert.text()));
        of(revert.commits()).forEach(line -> lines.add("#   " + line));
        revert.warnings().forEach(line -> lines.add("# warning: " + line));
        return lines.stream().filter(line -> !line.isEmpty()).map(OutputText::plain).toList();
    }

    /**
     * One row for each commit, with the fields of its sync.
     *
     * @param syncs the newest first; a commit that was rejected is in several
     */
    public static List<Value> rows(List<Value> syncs) {
        Map<String, Value> rows = new LinkedHashMap<>();
        for (Value sync : syncs) {
            List<FleetCommitView> commits = new CommitSummaryView(sync).commits();
            Map<String, Value> row = new HashMap<>(sync.entriesOrEmpty());
            for (FleetCommitView commit :
                    commits.isEmpty() ? List.of(new FleetCommitView(sync)) : commits) {
                row.putAll(commit.raw().entriesOrEmpty());
                if (row.containsKey("shippedWith") || !rows.containsKey(commit.sha())) {
                    rows.put(commit.sha(), new Value.Mapping(Map.copyOf(row)));
                }
                row.remove("active");
            }
        }
        return List.copyOf(rows.values());
    }
}
