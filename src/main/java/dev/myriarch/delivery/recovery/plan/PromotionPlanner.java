package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Renders what a promotion would give the agents of a fleet. Stores nothing. Thread-safe. */
public record PromotionPlanner(ActionPlanner planner, HotfixCheck hotfixes) {
    /**
     * @param notes further warnings
     * @param isOver ends the comparison of a large fleet
     */
    public PromotionPlan plan(
            Snapshot active,
            Fleet fleet,
            PromotionChoice choice,
            List<String> notes,
            BooleanSupplier isOver) {
        if (choice.target().isEmpty()) {
            return new PromotionPlan(choice, Optional.empty(), List.of());
        }
        PromotedRevision promoted = choice.target().get();
        Snapshot then = active.withPromoted(Map.of(fleet.name(), promoted));
        Optional<FleetDiff> diff =
                history(then, choice, promoted.revision())
                        .assigned(fleet)
                        .map(source -> planner.diff(fleet, source, isOver));
        FleetRevisions own = planner.context().revisions().before(active).of(fleet.name());
        List<String> warnings = new ArrayList<>(notes);
        warnings.addAll(warnings(own, choice));
        planner.context()
                .storedPin(fleet.name())
                .filter(Pin::isSuspended)
                .ifPresent(pin ->
                        warnings.add(
                                "the fleet's pin to %s applies again if the promoted revision has the undone change"
                                        .formatted(ShortRevision.of(pin.revision()))));
        if (diff.isEmpty()) {
            warnings.add(ActionTarget.UNREADABLE);
        }
        List<PromotionPlan.VersionChange> versions = versions(active, fleet, promoted);
        List<String> delays = ActionDelays.ofCommit(planner.context(), active, fleet);
        if (!versions.isEmpty()) {
            delays.add("its policy for versions");
        }
        CommitDelta commits = commits(active, choice, promoted.revision(), true);
        if (own.pin().isPresent()) {
            // The pin holds for as long as the revision would bring the reverted change back.
            delays.addFirst("the end of its pin");
            commits = commits.withRestored(List.of());
        }
        var target =
                new ActionTarget(
                        fleet.name(),
                        Optional.of(promoted.revision()),
                        commits,
                        diff.orElse(FleetDiff.NONE),
                        List.of(),
                        delays,
                        warnings);
        return new PromotionPlan(choice, Optional.of(planner.plan(active, target)), versions);
    }

    public static List<PromotionPlan.VersionChange> versions(
            Snapshot active, Fleet fleet, PromotedRevision target) {
        Fleet next =
                active.withPromoted(Map.of(fleet.name(), target)).fleet(fleet.name()).orElseThrow();
        return Stream.of(FleetChange.Program.values())
                .map(program ->
                        new PromotionPlan.VersionChange(
                                program, program.in(fleet), program.in(next)))
                .filter(each -> !each.from().equals(each.to()))
                .toList();
    }

    /** Whether all other commits of the choice cancel each other, as a commit and its revert do. */
    public boolean changesOnly(Snapshot active, PromotionChoice choice, FleetCommit commit) {
        return choice.target()
                .map(target -> commits(active, choice, target.revision(), false))
                .filter(delta -> delta.isKnown() && delta.gains().equals(List.of(commit)))
                .isPresent();
    }

    /**
     * The commits that the fleet gains and loses. A hotfix's commits are added to the promoted
     * revision here, because the log lacks the hotfix until the leader has composed it.
     *
     * @param withOverridden adds a hotfix's edits that have no effect in Git; the override may be
     *     in a commit that the hotfix skips
     */
    private CommitDelta commits(
            Snapshot active, PromotionChoice choice, String target, boolean withOverridden) {
        String fleet = choice.promotion().fleet();
        String base = choice.isHotfix() ? choice.promotion().promoted().revision() : target;
        FleetCommits commits = planner.commits(active, fleet, FleetEffects.CONTENT, base);
        if (!choice.isHotfix()) {
            return commits.to(base);
        }
        String parent = choice.carried().getFirst().parent();
        List<FleetCommit> edits =
                withOverridden ? commits.editsBetween(parent, choice.revision()) : List.of();
        List<FleetCommit> own = commits.log().between(fleet, parent, choice.revision()).reversed();
        return commits.to(base, Stream.concat(edits.stream(), own.stream()).distinct().toList());
    }

    /**
     * The assignment history after the promotion, but without pins, which would hide the change.
     */
    private AssignmentHistory history(Snapshot then, PromotionChoice choice, String target) {
        AssignmentHistory stored = planner.context().revisions().before(then);
        return new AssignmentHistory(
                then,
                Map.of(),
                stored.state(),
                revision ->
                        choice.isHotfix() && revision.equals(target)
                                ? RepositoryParser.parseStored(
                                        target,
                                        hotfixes.files(choice.promotion(), choice.revision()))
                                : stored.kept().apply(revision),
                stored.replaced());
    }

    private static String warning(Pin pin, PromotionChoice choice) {
        Promotion promotion = choice.promotion();
        String reverted = pin.reverted().revision();
        boolean staysWithdrawn =
                promotion.isWithdrawn(reverted)
                        && promotion.indexOf(choice.target().orElseThrow().revision())
                                < promotion.indexOf(reverted);
        return "the fleet is pinned to %s, and keeps that configuration %s"
                .formatted(
                        ShortRevision.of(pin.revision()),
                        staysWithdrawn
                                ? "while the promotion of %s is withdrawn; its agents get this change only if you also unpin the fleet, so check the diff for undone settings"
                                        .formatted(ShortRevision.of(reverted))
                                : "if the promoted revision still has the undone change");
    }

    /** What the fleet's own state means for the promotion. */
    private static List<String> warnings(FleetRevisions own, PromotionChoice choice) {
        List<String> warnings = new ArrayList<>();
        own.pin().ifPresent(pin -> warnings.add(warning(pin, choice)));
        String followed = choice.promotion().promoted().revision();
        own.marksOn(followed).stream()
                .findFirst()
                .ifPresent(mark ->
                        warnings.add(
                                "it builds on %s, which has a failure in this fleet: %s"
                                        .formatted(ShortRevision.of(followed), mark.text())));
        if (own.endsUnfinished()) {
            warnings.add(
                    "the fleet has not completed its last rollout, so the diff can include that change too");
        }
        own.withheld().stream()
                .filter(stop -> !stop.revision().isEmpty())
                .forEach(stop ->
                        warnings.add(
                                "the rollout of %s was stopped in this fleet; its change comes back unless the promotion undoes it"
                                        .formatted(ShortRevision.of(stop.revision()))));
        return warnings;
    }
}
