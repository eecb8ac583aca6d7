package dev.myriarch.myrctl.view;

import dev.myriarch.platform.gen.view.CommitDetailView;
import dev.myriarch.platform.gen.view.CommitFleetStateView;
import dev.myriarch.platform.gen.view.CommitSummaryView;
import dev.myriarch.platform.gen.view.FleetCommitView;
import dev.myriarch.platform.gen.view.MissingRolloutView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code myrctl describe commit}. */
public final class CommitDescription {
    private CommitDescription() {}

    /**
     * @param hash as the user gave it; it can name an earlier commit of the sync
     */
    public static String of(CommitDetailView detail, String hash) {
        DescriptionBuilder out = new DescriptionBuilder();
        List<FleetCommitView> commits = detail.commit().commits();
        Optional<FleetCommitView> earlier =
                commits.stream()
                        .skip(1)
                        .filter(each -> each.sha().startsWith(hash.toLowerCase(Locale.ROOT)))
                        .findFirst();
        if (earlier.isPresent()) {
            out.field("Commit", earlier.get().sha());
            out.field("Subject", earlier.get().subject());
            out.field("Author", earlier.get().author());
            out.field("Synced with", detail.commit().sha());
        } else {
            out.field("Commit", detail.commit().sha());
            out.field("Last change", detail.commit().lastChange());
            out.field("Subject", detail.commit().subject());
            out.field("Author", detail.commit().author());
            out.field("URL", detail.commit().url());
        }
        out.field("Synced", Durations.ago(detail.commit().syncedAt()));
        out.field("Status", status(detail.commit()));
        out.field("Blocked by", detail.commit().blockedBy().text());
        out.field("Fleets", String.join(", ", detail.commit().fleets()));
        List<CommitFleetStateView> states = detail.fleetStates();
        out.table(
                "State",
                states,
                Column.of("FLEET", row -> row.fleetName()),
                Column.of("COMMIT", row -> row.commit().sha(), ShortId::ofHash),
                Column.of("STATE", row -> row.commitState(), Terms::words),
                Column.of("REASON", row -> row.text()));
        states.stream()
                .map(each -> each.next())
                .filter(next -> !NextStepText.unlessWaiting(next).isEmpty())
                .distinct()
                .forEach(out::next);
        out.lines(
                "Message",
                earlier.isPresent()
                        ? List.of()
                        : detail.commit()
                                .message()
                                .lines()
                                .skip(1)
                                .dropWhile(String::isBlank)
                                .toList());

        out.lines("Commits", commits.size() > 1 ? CommitLines.of(commits) : List.of());
        out.table(
                "Invalid files",
                detail.commit().blockedBy().files(),
                Column.of("FILE", row -> row.file()),
                Column.of("BOUNDARY", row -> row.boundary()));
        out.lines("Changed objects", detail.commit().changedObjects());
        out.lines(
                "Agent moves", detail.commit().moves().stream().map(move -> move.text()).toList());
        out.issues(detail.issues());
        out.table(
                "Stages",
                detail.stages(),
                Column.of("STAGE", row -> row.stageText()),
                Column.of("FLEET", row -> row.fleetName()),
                Column.of("STATE", row -> row.state(), Terms::rollout),
                Column.of("LEFT", row -> row.until(), Durations::until),
                Column.of("REASON", row -> row.text()));
        List<String> staged = detail.stages().stream().map(each -> each.fleetName()).toList();
        out.rollouts("Rollouts", detail.rollouts());
        out.lines(
                "Fleets without a rollout",
                detail.withoutRollout().stream()
                        .filter(fleet -> !staged.contains(fleet.fleetName()))
                        .map(CommitDescription::reason)
                        .toList());
        return out.toString();
    }

    private static String reason(MissingRolloutView fleet) {
        return "%s: %s%s"
                .formatted(
                        fleet.fleetName(),
                        fleet.text(),
                        DescriptionBuilder.around(" (rollout %s)", ShortId.of(fleet.rolloutId())));
    }

    public static String status(CommitSummaryView commit) {
        if (commit.active()) {
            return "active";
        }
        String shipped = commit.shippedWith();
        if (!shipped.isEmpty()) {
            return "shipped with " + ShortId.ofHash(shipped);
        }
        return commit.result().equals("invalid") ? "rejected" : Terms.words(commit.result());
    }
}
