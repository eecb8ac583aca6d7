package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Commits as lines of text and as rows of a table. */
public final class CommitLines {
    private CommitLines() {}

    /** Hash, subject and author of each commit. */
    static List<String> of(List<Value> commits) {
        return commits.stream()
                .map(each ->
                        ShortId.ofHash(ResponseFields.text(each, "sha"))
                                + DescriptionBuilder.around(
                                        " %s", ResponseFields.text(each, "subject"))
                                + DescriptionBuilder.around(
                                        " (%s)", ResponseFields.text(each, "author")))
                .toList();
    }

    /**
     * The command of a {@code GitRevert}, then as shell comments its fleets, commits and warnings.
     * Empty if the server sent none: an earlier release offers only a command for a whole range.
     */
    public static List<String> revert(Value revert) {
        List<String> lines = new ArrayList<>();
        lines.add(ResponseFields.text(revert, "command"));
        lines.add(DescriptionBuilder.around("# %s", ResponseFields.text(revert, "text")));
        of(ResponseFields.list(revert, "commits")).forEach(line -> lines.add("#   " + line));
        revert.at("warnings").textsOrEmpty().forEach(line -> lines.add("# warning: " + line));
        return lines.stream().filter(line -> !line.isEmpty()).map(OutputText::plain).toList();
    }

    /**
     * One row for each commit, with the fields of its sync.
     *
     * @param syncs the newest first; a commit that was rejected is in several
     */
    public static List<Value> rows(List<Value> syncs) {
        Map<Value, Value> rows = new LinkedHashMap<>();
        for (Value sync : syncs) {
            List<Value> commits = ResponseFields.list(sync, "commits");
            Map<String, Value> row = new HashMap<>(sync.entriesOrEmpty());
            for (Value commit : commits.isEmpty() ? List.of(sync) : commits) {
                row.putAll(commit.entriesOrEmpty());
                if (row.containsKey("shippedWith") || !rows.containsKey(commit.at("sha"))) {
                    rows.put(commit.at("sha"), new Value.Mapping(Map.copyOf(row)));
                }
                row.remove("active");
            }
        }
        return List.copyOf(rows.values());
    }
}
