package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code myrctl describe commit}. */
public final class CommitDescription {
    private CommitDescription() {}

    /**
     * @param hash as the user gave it; it can name an earlier commit of the sync
     */
    public static String of(Value detail, String hash) {
        DescriptionBuilder out = new DescriptionBuilder(detail);
        List<Value> commits = out.list("commit.commits");
        Optional<Value> earlier =
                commits.stream()
                        .skip(1)
                        .filter(each ->
                                ResponseFields.text(each, "sha")
                                        .startsWith(hash.toLowerCase(Locale.ROOT)))
                        .findFirst();
        if (earlier.isPresent()) {
            out.field("Commit", ResponseFields.text(earlier.get(), "sha"));
            out.field("Subject", ResponseFields.text(earlier.get(), "subject"));
            out.field("Author", ResponseFields.text(earlier.get(), "author"));
            out.field("Synced with", out.text("commit.sha"));
        } else {
            out.field("Commit", out.text("commit.sha"));
            out.field("Last change", out.text("commit.lastChange"));
            out.field("Subject", out.text("commit.subject"));
            out.field("Author", out.text("commit.author"));
            out.field("URL", out.text("commit.url"));
        }
        out.field("Synced", Durations.ago(out.text("commit.syncedAt")));
        out.field("Status", status(detail.at("commit")));
        out.field("Blocked by", out.text("commit.blockedBy.text"));
        out.field("Fleets", out.text("commit.fleets"));
        List<Value> states = out.list("fleetStates");
        out.table(
                "State",
                states,
                Column.of("FLEET", "fleetName"),
                Column.of("COMMIT", "commit.sha", ShortId::ofHash),
                Column.of("STATE", "commitState", Terms::words),
                Column.of("REASON", "text"));
        states.stream()
                .map(each -> each.at("next"))
                .filter(next -> !NextStepText.unlessWaiting(next).isEmpty())
                .distinct()
                .forEach(out::next);
        out.lines(
                "Message",
                earlier.isPresent()
                        ? List.of()
                        : out.text("commit.message")
                                .lines()
                                .skip(1)
                                .dropWhile(String::isBlank)
                                .toList());

        out.lines("Commits", commits.size() > 1 ? CommitLines.of(commits) : List.of());
        out.table(
                "Invalid files",
                out.list("commit.blockedBy.files"),
                Column.of("FILE", "file"),
                Column.of("BOUNDARY", "boundary"));
        out.lines("Changed objects", detail.at("commit").at("changedObjects").textsOrEmpty());
        out.lines(
                "Agent moves",
                ResponseFields.list(detail, "commit.moves").stream()
                        .map(move -> ResponseFields.text(move, "text"))
                        .toList());
        out.issues("issues");
        out.table(
                "Stages",
                out.list("stages"),
                Column.of("STAGE", "stage"),
                Column.of("FLEET", "fleetName"),
                Column.of("STATE", "state", Terms::rollout),
                Column.of("LEFT", "until", Durations::until),
                Column.of("REASON", "text"));
        List<Value> staged = out.list("stages").stream().map(each -> each.at("fleetName")).toList();
        out.rollouts("Rollouts", "rollouts");
        out.lines(
                "Fleets without a rollout",
                ResponseFields.list(detail, "withoutRollout").stream()
                        .filter(fleet -> !staged.contains(fleet.at("fleetName")))
                        .map(CommitDescription::reason)
                        .toList());
        return out.toString();
    }

    private static String reason(Value fleet) {
        return "%s: %s%s"
                .formatted(
                        ResponseFields.text(fleet, "fleetName"),
                        ResponseFields.text(fleet, "text"),
                        DescriptionBuilder.around(
                                " (rollout %s)",
                                ShortId.of(ResponseFields.text(fleet, "rolloutId"))));
    }

    public static String status(Value commit) {
        String result = ResponseFields.text(commit, "result");
        if (commit.at("active").equals(Value.of(true))) {
            return "active";
        }
        String shipped = ResponseFields.text(commit, "shippedWith");
        if (!shipped.isEmpty()) {
            return "shipped with " + ShortId.ofHash(shipped);
        }
        return result.equals("invalid") ? "rejected" : Terms.words(result);
    }
}
