package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Renders what a promotion would give the agents of a fleet. Stores nothing. Thread-safe. */
public record PromotionPlanner(
        RevisionCache revisions, FleetRenderer renderer, HotfixCheck hotfixes) {
    /**
     * @param isOver ends the comparison of a large fleet
     */
    public PromotionPlan plan(
            Snapshot active, Fleet fleet, PromotionChoice choice, BooleanSupplier isOver) {
        if (choice.target().isEmpty()) {
            return new PromotionPlan(choice, RevertDiff.NONE, List.of(), List.of());
        }
        PromotedRevision target = choice.target().get();
        Snapshot then = active.withPromoted(Map.of(fleet.name(), target));
        Optional<RevertDiff> diff =
                history(then, choice, target.revision())
                        .assigned(fleet)
                        .map(source ->
                                RevertDiff.of(
                                        renderer.members(fleet.name()).iterator(),
                                        agent -> renderer.render(source, agent),
                                        isOver));
        Fleet next = then.fleet(fleet.name()).orElseThrow();
        return new PromotionPlan(
                choice,
                diff.orElse(RevertDiff.NONE),
                Stream.of(FleetChange.Program.values())
                        .map(program ->
                                new PromotionPlan.VersionChange(
                                        program, program.in(fleet), program.in(next)))
                        .filter(each -> !each.from().equals(each.to()))
                        .toList(),
                Stream.concat(
                                warnings(active, choice).stream(),
                                diff
                                        .map(PromotionPlanner::warnings)
                                        .orElse(
                                                List.of(
                                                        "the server cannot read that revision, so there is no diff"))
                                        .stream())
                        .toList());
    }

    /** As the leader will have it, but without pins, which would hide the change. */
    private AssignmentHistory history(Snapshot then, PromotionChoice choice, String target) {
        AssignmentHistory stored = revisions.before(then);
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

    /** What the fleet's own state means for the promotion. */
    public List<String> warnings(Snapshot active, PromotionChoice choice) {
        FleetRevisions own = revisions.before(active).of(choice.promotion().fleet());
        List<String> warnings = new ArrayList<>();
        own.pin()
                .ifPresent(pin ->
                        warnings.add(
                                "the fleet is pinned to %s, and keeps that configuration if the promoted revision still has the reverted change"
                                        .formatted(ShortRevision.of(pin.revision()))));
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

    private static List<String> warnings(RevertDiff diff) {
        List<String> warnings = new ArrayList<>();
        if (diff.errors() > 0) {
            warnings.add(
                    "the revision does not render for %s, which the rollout leaves out: %s"
                            .formatted(Plural.of(diff.errors(), "agent"), diff.error()));
        }
        if (!diff.complete()) {
            warnings.add(
                    "the fleet is too large to compare in time; the diff covers "
                            + Plural.of(diff.agents(), "agent"));
        }
        return warnings;
    }
}
