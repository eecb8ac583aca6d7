package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.masking.MaskingChange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Decides whether Git has repaired an undo that also took back later commits, so that its pin ends
 * although those commits remain. The leader and the preview of a revision both ask. It compares
 * every agent, without a timeout. Thread-safe.
 */
public final class RepairedUndos {
    private static final String UNKNOWN_COMMITS = "the server does not know the commits exactly";
    private static final String ROLLED_BACK_FIX = "the rollout of a fix was rolled back";

    /** The inputs lack what is costly to compare, such as the attributes of agents. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final PinPlanner pins;

    /** By fleet; it only saves work. */
    private final Map<String, Explained> explained = new ConcurrentHashMap<>();

    private record Explained(List<?> inputs, Instant expiry, Optional<String> obstacle) {}

    public RepairedUndos(PinPlanner pins) {
        this.pins = pins;
    }

    /**
     * Whether no setting of the undone commit is left, and an unpin would neither bring back an
     * undone commit nor lose masking. Altered masking may be a correction, so it keeps no pin. A
     * suspended pin skips that last test: restoring it would take the later commits back again.
     *
     * @param commit the active revision, or one that is only previewed
     */
    public boolean include(Pin pin, Snapshot commit) {
        Optional<String> undone = pin.request().undoneCommit();
        Optional<Fleet> fleet = commit.fleet(pin.fleet());
        return undone.isPresent()
                && fleet.isPresent()
                && obstacle(undone.get(), pin, commit, fleet.get()).isEmpty();
    }

    /**
     * Why the pin of an undo stays, as a clause. Empty for another pin, and until the fleet follows
     * a revision after the reverted one.
     */
    public Optional<String> obstacle(Pin pin, Snapshot active) {
        Optional<String> undone = pin.request().undoneCommit();
        Optional<Fleet> fleet = active.fleet(pin.fleet());
        explained.keySet().removeIf(name -> active.fleet(name).isEmpty());
        if (undone.isEmpty() || fleet.isEmpty() || !followsLaterCommit(pin, active)) {
            return Optional.empty();
        }
        Explained last = explained.get(pin.fleet());
        List<?> inputs = inputs(pin, active);
        Instant now = pins.planner().context().clock().instant();
        if (last == null || !last.inputs().equals(inputs) || now.isAfter(last.expiry())) {
            last =
                    new Explained(
                            inputs,
                            now.plus(MAX_AGE),
                            obstacle(undone.get(), pin, active, fleet.get()));
            explained.put(pin.fleet(), last);
        }
        return last.obstacle();
    }

    /** What the obstacle depends on. Agents that render alike have the same assigned hash. */
    private List<?> inputs(Pin pin, Snapshot active) {
        FleetContext context = pins.planner().context();
        return List.of(
                pin,
                active.revision(),
                active.revisionOf(pin.fleet()),
                context.revisions().store().read().of(pin.fleet()),
                context.renderer()
                        .members(pin.fleet())
                        .map(each -> each.assignment().assigned())
                        .collect(Collectors.toSet()));
    }

    private boolean followsLaterCommit(Pin pin, Snapshot active) {
        String followed = active.revisionOf(pin.fleet());
        return !followed.equals(pin.reverted().revision())
                && !pins.planner()
                        .commits(active, pin.fleet(), ActionPlanner.CONFIG, followed)
                        .from(pin.reverted().revision())
                        .to(followed)
                        .gains()
                        .isEmpty();
    }

    private Optional<String> obstacle(String undone, Pin pin, Snapshot commit, Fleet fleet) {
        return unfixed(undone, pin, commit, fleet)
                .or(() -> pin.isSuspended() ? Optional.empty() : riskOfUnpin(pin, commit, fleet));
    }

    private Optional<String> unfixed(String prefix, Pin pin, Snapshot commit, Fleet fleet) {
        FleetContext context = pins.planner().context();
        AssignmentHistory history = context.revisions().before(commit);
        FleetRevisions own = history.of(fleet.name());
        String reverted = pin.reverted().revision();
        FleetCommits commits = pins.planner().commits(commit, fleet.name(), ActionPlanner.CONFIG);
        CommitDelta taken = commits.from(pin.revision()).to(reverted);
        Optional<FleetCommit> undone =
                taken.gains().stream().filter(each -> each.sha().startsWith(prefix)).findFirst();
        List<FleetCommit> others =
                taken.gains().stream().filter(each -> !each.sha().startsWith(prefix)).toList();
        Optional<FleetSource> before = history.source(reverted, pin.reverted().declaredAs());
        Optional<FleetSource> next = history.followed(fleet);
        if (!taken.isKnown() || undone.isEmpty() || before.isEmpty() || next.isEmpty()) {
            return Optional.of(UNKNOWN_COMMITS);
        }
        String remains =
                "Git may still have a setting of %s"
                        .formatted(CommitDelta.titles(List.of(undone.get())));
        if (others.isEmpty()) {
            boolean keepsFix =
                    own.fixesOf(pin).stream()
                            .anyMatch(fix ->
                                    context.renderer()
                                            .isUnchangedAfterRollback(
                                                    fix, pin, history, next.get(), fleet.name()));
            return Optional.of(keepsFix ? ROLLED_BACK_FIX : remains);
        }
        if (!PinPlanner.areOnlyLaterCommits(others, pin, commits.of(reverted), own)
                || !own.revertedBefore(pin).isEmpty()) {
            return Optional.of(
                    "the undo also covered %s, and the fault may be there too"
                            .formatted(CommitDelta.titles(others)));
        }
        if (own.fixesOf(pin).stream().anyMatch(context.renderer()::isRolledBack)) {
            return Optional.of(ROLLED_BACK_FIX);
        }
        boolean isFixed =
                pins.isFixed(undone.get(), commits, history, next.get(), () -> false)
                        // An edit that the reverted revision already had is no fix.
                        && !pins.isFixed(undone.get(), commits, history, before.get(), () -> false);
        return isFixed
                ? Optional.empty()
                : Optional.of(remains + ", or of a commit that was rolled out with it");
    }

    private Optional<String> riskOfUnpin(Pin pin, Snapshot commit, Fleet fleet) {
        ActionPlan unpin = pins.unpin(commit, fleet, pin, () -> false);
        CommitDelta delta = unpin.target().commits();
        // The commits of a previewed revision are never known.
        String active = pins.planner().context().revisions().store().read().revision();
        if (!delta.isKnown() && commit.revision().equals(active)) {
            return Optional.of(UNKNOWN_COMMITS);
        }
        if (!delta.restored().isEmpty()) {
            return Optional.of(
                    "its end would bring back the undone " + CommitDelta.titles(delta.restored()));
        }
        return unpin.masking().stream().anyMatch(each -> each.kind() == MaskingChange.Kind.LOST)
                ? Optional.of("its end would lose masking, which the plan of an unpin names")
                : Optional.empty();
    }
}
