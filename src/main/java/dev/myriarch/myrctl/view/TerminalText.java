package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.platform.gen.view.ActionPlanView;
import dev.myriarch.platform.gen.view.CommitTitleView;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts text to a person at a terminal: a commit's subject comes before its hash, and a note
 * explains each unusual term. Scripts get the text unchanged, because they read the released form,
 * which the server's summaries have too. Pure.
 */
public final class TerminalText {
    private static final String WHILE_PINNED = "gets no new configuration until Git has a fix";

    /** Also for a plan that pins a fleet, whether or not it has the word. */
    public static final String PIN =
            "note: an undo pins the fleet: it %s, or you unpin it\n".formatted(WHILE_PINNED);

    private static final String DECLARATION =
            "note: a declaration goes into a Change object in Git, and marks an effect on the data as intended\n";
    private static final Pattern PIN_WORD = Pattern.compile(" (?:pin|pinned|unpin)[ ,;:\\n]");

    private record Commit(String hash, String subject, String author) {}

    private TerminalText() {}

    /**
     * @param response has the commits that the text names
     * @param text empty, or with a line end
     */
    public static String of(CliContext cli, Value response, String text) {
        return subjectsFirst(cli, response, text) + notes(cli, text);
    }

    /** The lines that follow a text; empty if it needs none. */
    public static String notes(CliContext cli, String text) {
        if (!cli.hasPerson()) {
            return "";
        }
        return (PIN_WORD.matcher(text).find() && !text.contains(WHILE_PINNED) ? PIN : "")
                + (text.contains(" declaration ") ? DECLARATION : "");
    }

    public static String subjectsFirst(CliContext cli, Value response, String text) {
        if (!cli.hasPerson()) {
            return text;
        }
        Set<Commit> commits = new LinkedHashSet<>();
        collect(response, commits);
        String shown = revisionsLast(response, text);
        for (Commit each : commits) {
            shown = shown.contains(each.hash()) ? subjectFirst(each, shown) : shown;
        }
        return shown;
    }

    /** The summary of a plan begins with the target's hash, and names the commits after it. */
    private static String revisionsLast(Value value, String text) {
        var plan = new ActionPlanView(value);
        String fleet = "fleet " + plain(plan.fleet());
        String label = plan.toLabel();
        String summary = plain(plan.summary());
        String start = "%s gets %s; it ".formatted(fleet, label);
        boolean namesCommits = !plan.loses().isEmpty() || !plan.gains().isEmpty();
        String shown =
                namesCommits && summary.startsWith(start)
                        ? text.replace(
                                summary,
                                "%s %s; its new revision is %s"
                                        .formatted(fleet, summary.substring(start.length()), label))
                        : text;
        for (Value each : value.elementsOrEmpty()) {
            shown = revisionsLast(each, shown);
        }
        for (Value each : value.entriesOrEmpty().values()) {
            shown = revisionsLast(each, shown);
        }
        return shown;
    }

    private static void collect(Value value, Set<Commit> commits) {
        var commit = new CommitTitleView(value);
        if (!commit.sha().isEmpty() && !commit.subject().isEmpty()) {
            commits.add(
                    new Commit(
                            ShortRevision.compact(commit.sha()),
                            plain(commit.subject()),
                            plain(commit.author())));
        }
        value.elementsOrEmpty().forEach(each -> collect(each, commits));
        value.entriesOrEmpty().values().forEach(each -> collect(each, commits));
    }

    /** A sentence has {@code HASH (SUBJECT)}; a list has {@code HASH [STATE] SUBJECT (AUTHOR)}. */
    private static String subjectFirst(Commit commit, String text) {
        String title = "\"%s\" (%s)".formatted(commit.subject(), commit.hash());
        Pattern listed =
                Pattern.compile(
                        "(?m)%s(?:, ([^:\\n]+):|  (\\w+) )? +%s( \\(%s\\))?(?=$|, by )"
                                .formatted(
                                        Pattern.quote(commit.hash()),
                                        Pattern.quote(commit.subject()),
                                        Pattern.quote(commit.author())));
        return listed.matcher(text.replace(commit.hash() + " (" + commit.subject() + ")", title))
                .replaceAll(line -> {
                    String state = line.group(1) == null ? line.group(2) : line.group(1);
                    return Matcher.quoteReplacement(
                            title
                                    + (line.group(3) == null ? "" : " by " + commit.author())
                                    + (state == null ? "" : ", " + state));
                });
    }
}
