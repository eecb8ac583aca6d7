package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.lib.base.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which commits and which masking a fleet loses or gains by an action. Thread-safe.
 *
 * @param readOnly whether an administrator has stopped all changes
 */
public record ActionPlanner(
        FleetContext context,
        CommitHistory history,
        RevisionLabels labels,
        BooleanSupplier readOnly) {
    /** A pin and a rollback of a configuration leave versions alone. */
    public static final Set<Part> CONFIG = Set.of(Part.CONFIG);

    ActionPlan plan(Snapshot active, ActionTarget target) {
        List<String> warnings = new ArrayList<>(warnings(target.commits()));
        if (!target.commits().restored().isEmpty()
                && active.fleets().stream()
                        .anyMatch(each -> each.upstreams().contains(target.fleet()))) {
            warnings.add(
                    "after the soak, the fleets that come after this one can get the undone change too");
        }
        List<MaskingChange> masking = target.diff().masking().changes();
        warnings.addAll(0, masking.stream().flatMap(each -> each.warning().stream()).toList());
        List<String> masks =
                target.diff().masking().losses().stream()
                        .map(each -> each.processor().id())
                        .distinct()
                        .sorted()
                        .toList();
        for (String processor : target.unenforced()) {
            warnings.add(
                    "the revision is older than a boundary's requirement of the processor %s, so data may be exported without it; check the diff"
                            .formatted(processor));
        }
        warnings.addAll(target.warnings());
        warnings.addAll(warnings(target.diff()));
        Stream<String> requiredMasks =
                active.fleet(target.fleet()).stream()
                        .flatMap(fleet -> active.requiredProcessors(fleet).stream())
                        .flatMap(each -> each.ids().stream())
                        .filter(masks::contains);
        List<String> delays = new ArrayList<>(target.delays());
        if (readOnly.getAsBoolean()) {
            delays.addFirst("an administrator to allow changes again");
        }
        return new ActionPlan(
                target,
                target.revision().map(each -> labels.label(target.fleet(), each)),
                masking,
                masks,
                Stream.concat(target.unenforced().stream(), requiredMasks).distinct().toList(),
                delays,
                warnings);
    }

    private static List<String> warnings(CommitDelta commits) {
        List<String> warnings = new ArrayList<>();
        if (!commits.restored().isEmpty()) {
            warnings.add(
                    "this brings back what was undone: "
                            + CommitDelta.titles(commits.restored())
                            + (commits.restoresForCertain()
                                    ? ""
                                    : "; check in the diff whether a later commit fixes it"));
        }
        List<FleetCommit> reverts = commits.unmatchedReverts();
        if (!reverts.isEmpty()) {
            warnings.add(
                    "this may bring back the change that was reverted by %s; check the diff"
                            .formatted(CommitDelta.titles(reverts)));
        }
        if (!commits.isKnown()) {
            warnings.add(
                    "the server does not know exactly which commits the fleet loses and gains; check the diff");
        }
        return warnings;
    }

    private static List<String> warnings(FleetDiff diff) {
        List<String> warnings = new ArrayList<>();
        if (diff.kept() > 0) {
            warnings.add(
                    "this replaces the configuration that %s kept after a restore; the diff does not show it, and it can have later commits and masking"
                            .formatted(Plural.of(diff.kept(), "agent")));
        }
        if (diff.errors() > 0) {
            warnings.add(
                    "the revision does not render for %s, which the rollout leaves out: %s"
                            .formatted(Plural.of(diff.errors(), "agent"), diff.error()));
        }
        if (!diff.complete()) {
            warnings.add(
                    diff.agents() == 0
                            ? "the server was too busy to compare the configurations, or to check for lost masking"
                            : "the fleet is too large to compare in time; the diff covers "
                                    + Plural.of(diff.agents(), "agent"));
        }
        return warnings;
    }

    /**
     * @param revisions those that the caller will ask about, besides the fleet's own
     */
    public FleetCommits commits(
            Snapshot active, String fleet, Set<Part> parts, String... revisions) {
        FleetRevisions own = context.revisions().store().read().of(fleet);
        // Add the pin's reverted revision, in case the revert replaced its unfinished rollout.
        List<String> undone =
                Stream.concat(
                                own.entries().stream()
                                        .filter(each ->
                                                each.state() == FleetRevisions.State.REVERTED
                                                        || each.state()
                                                                == FleetRevisions.State.STOPPED)
                                        .map(FleetRevisions.Entry::revision),
                                own.pin().map(pin -> pin.reverted().revision()).stream())
                        .toList();
        CommitLog log =
                history.log(
                        Stream.of(
                                        own.entries().stream().map(FleetRevisions.Entry::revision),
                                        undone.stream(),
                                        Stream.of(revisions))
                                .flatMap(each -> each)
                                .toList());
        Set<String> blueprints =
                active
                        .fleet(fleet)
                        .flatMap(each -> active.blueprints().chain(each.blueprint()))
                        .stream()
                        .flatMap(chain -> chain.layers().stream())
                        .map(Blueprint::name)
                        .collect(Collectors.toSet());
        return new FleetCommits(log, fleet, blueprints, parts, current(own), undone);
    }

    /** The last revision whose rollout has completed, and those that have started since. */
    private List<String> current(FleetRevisions own) {
        List<String> revisions = new ArrayList<>();
        for (FleetRevisions.Entry entry : own.entries().reversed()) {
            boolean isOnlyWithheld =
                    entry.state() == FleetRevisions.State.STOPPED && entry.rollout().isEmpty();
            if (!entry.revision().isEmpty()
                    && !isOnlyWithheld
                    && !context.renderer().isRolledBack(entry)) {
                revisions.addFirst(entry.revision());
            }
            if (hasCompleted(own, entry)) {
                break;
            }
        }
        return revisions;
    }

    /**
     * Whether the entry has finished rolling out. A revert's entry is marked good as soon as it is
     * requested, so its rollout decides; it has none if no agent changes.
     */
    private boolean hasCompleted(FleetRevisions own, FleetRevisions.Entry entry) {
        if (!entry.byRevert()) {
            return entry.state() == FleetRevisions.State.GOOD
                    || entry.state() == FleetRevisions.State.REVERTED;
        }
        // Repeating a revert gives the pin another rollout, but adds no entry.
        Optional<Pin> pin = own.pin().filter(each -> each.revision().equals(entry.revision()));
        return pin.map(Pin::id)
                .or(entry::rollout)
                .flatMap(id -> context.rollouts().find(new RolloutId(id)))
                .map(each -> each.state().status() == RolloutStatus.COMPLETED)
                .orElseGet(() -> pin.filter(each -> each.state() == Pin.State.REQUESTED).isEmpty());
    }

    FleetDiff diff(Fleet fleet, FleetSource source, BooleanSupplier isOver) {
        FleetRenderer renderer = context.renderer();
        return FleetDiff.of(
                renderer.members(fleet.name()).iterator(),
                _ -> false,
                agent -> renderer.render(source, agent),
                context.requested().masking(),
                isOver);
    }
}
