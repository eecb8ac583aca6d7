package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reverts and unpins fleets, on any replica and without Git. It stores the pin; {@link
 * RevisionReconciler} does the rest on the leader. Thread-safe.
 */
public final class FleetReverts {
    private static final int MAX_ATTEMPTS = 3;

    private final FleetContext context;

    public FleetReverts(FleetContext context) {
        this.context = context;
    }

    /**
     * @param to a revision or its first digits; empty for {@link RevertTargets#byDefault}
     * @param labels gives the label of a revision in the fleet's status
     * @param isOver ends the comparison of a large fleet
     * @throws MyriarchException when the fleet cannot be reverted to {@code to}
     */
    public RevertPlan plan(
            Snapshot active,
            Fleet fleet,
            String to,
            UnaryOperator<String> labels,
            BooleanSupplier isOver) {
        String name = fleet.name();
        FleetRevisions own = context.revisions().store().read().of(name);
        Optional<Pin> pin = own.pin().filter(Pin::holds);
        AssignmentHistory history = context.revisions().before(active);
        RevertTargets targets =
                new RevertTargets(name, context.store().earlier(own.replacements()), pin);
        // The default would undo the backup's last change, which is not the hosts' last one.
        boolean skipsBackup =
                to.isEmpty()
                        && pin.isEmpty()
                        && !targets.byDefault()
                                .equals(own.good().map(FleetRevisions.Entry::revision))
                        && context.hasHostsAhead(name);
        Optional<String> revision =
                to.isEmpty()
                        ? targets.byDefault().filter(_ -> !skipsBackup)
                        : Optional.of(targets.resolve(to, labels));
        Optional<Pin.Reverted> change =
                revision.map(each ->
                        own.undoneBy(each, active.revisionOf(name), "", context.clock().instant()));
        Optional<FleetSource> source =
                revision.flatMap(
                        each -> history.pinned(change.orElseThrow(), each, own.nameIn(each)));
        FleetDiff diff =
                source.map(
                                each -> {
                                    var isHeld =
                                            context.requested()
                                                    .moved()
                                                    .heldBy(
                                                            history,
                                                            own,
                                                            each,
                                                            change.orElseThrow());
                                    return FleetDiff.of(
                                            context.renderer().members(name).iterator(),
                                            isHeld,
                                            agent -> context.renderer().render(each, agent),
                                            context.requested().masking(),
                                            isOver);
                                })
                        .orElse(FleetDiff.NONE);
        Optional<String> refusal;
        if (skipsBackup) {
            refusal =
                    Optional.of(
                            "hosts of fleet %s may run commits that the restored backup lacks, so their previous revision is unknown; revert the change in Git, or choose a revision from before the backup with --to"
                                    .formatted(name));
        } else if (revision.isEmpty()
                && targets.earlier().stream()
                        .anyMatch(each -> !own.marksOn(each.revision()).isEmpty())) {
            refusal =
                    Optional.of(
                            "every earlier revision of fleet %s has failed or was undone; choose one with --to, or fix the change in Git"
                                    .formatted(name));
        } else if (revision.isEmpty()) {
            refusal =
                    Optional.of(
                            "fleet %s has no earlier revision that the server has kept; revert the change in Git"
                                    .formatted(name));
        } else if (source.isEmpty()) {
            refusal =
                    Optional.of(
                            "the server cannot read revision %s any more; choose another one"
                                    .formatted(ShortRevision.of(revision.get())));
        } else {
            refusal = refusal(revision.get(), diff, pin);
        }
        return new RevertPlan(
                targets.distinct(),
                revision,
                refusal,
                diff,
                context.requested().policy(active, fleet),
                revision.filter(_ -> context.store().isGit())
                        .map(each -> targets.gitRange(each, active.revisionOf(name)))
                        .orElse(""),
                context.rollouts().findLive(name, RolloutKind.CONFIG).map(Rollout::id),
                pin.map(Pin::id),
                source.map(each -> each.unenforced(active, fleet)).orElse(List.of()));
    }

    private static Optional<String> refusal(String revision, FleetDiff diff, Optional<Pin> pin) {
        String name = ShortRevision.of(revision);
        if (diff.agents() > 0 && diff.errors() == diff.agents()) {
            return Optional.of(
                    "revision %s renders for no agent of the fleet: %s"
                            .formatted(name, diff.error()));
        }
        if (!diff.complete() || diff.changed() > 0 || diff.differsFromAssigned()) {
            return Optional.empty();
        }
        if (pin.isPresent()) {
            return pin.filter(each -> each.revision().equals(revision))
                    .map(_ ->
                            "the fleet is already pinned to %s; choose another revision, or unpin it"
                                    .formatted(name));
        }
        if (diff.leftOut() > 0) {
            return Optional.of(
                    "an undo to %s changes no agent, because it leaves out %s with another fleet's configuration; to undo a move, move the hosts back in Git"
                            .formatted(name, Plural.of(diff.leftOut(), "agent")));
        }
        return diff.agents() == 0
                ? Optional.empty()
                : Optional.of(
                        "the fleet already has the configuration of %s; choose an earlier revision"
                                .formatted(name));
    }

    /**
     * The revert of one fleet.
     *
     * @param id of the pin and of its rollout
     * @param held of an undo, the revisions around its commit; a revert holds all that it takes
     *     back
     */
    public record Planned(
            UUID id, String fleet, RevertPlan plan, Optional<ChangeHold.Revisions> held) {}

    /**
     * @throws MyriarchException when the plan has a refusal, or the fleet's revision or pin has
     *     changed since
     */
    public Pin revert(
            UUID id, Snapshot active, String fleet, RevertPlan plan, Pin.Request request) {
        if (plan.refusal().isPresent()) {
            throw new MyriarchException(ErrorCode.PRECONDITION_FAILED, plan.refusal().get());
        }
        return revertAll(active, List.of(new Planned(id, fleet, plan, Optional.empty())), request)
                .stream()
                .findFirst()
                .orElseThrow(FleetReverts::outdatedPlan);
    }

    /**
     * Stores the pins, their holds and their audit entries in one transaction, so a crash leaves
     * all or none.
     *
     * @param reverts without a refusal
     * @return no pin for a fleet whose revision or pin has changed since its plan
     */
    public List<Pin> revertAll(Snapshot active, List<Planned> reverts, Pin.Request request) {
        RevisionStore store = context.revisions().store();
        // The leader also writes the fleet's revisions, most often just after a rollout has
        // stopped.
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            RevisionStore.State read = store.read();
            Set<String> kept = store.keptRevisions();
            List<Planned> current =
                    reverts.stream().filter(each -> isCurrent(each, read, kept, active)).toList();
            List<ChangeHold> holds =
                    current.stream()
                            .map(each -> hold(read.of(each.fleet()), each, active, request))
                            .toList();
            List<FleetRevisions> next =
                    current.stream()
                            .map(each -> pinned(read.of(each.fleet()), each, active, request))
                            .toList();
            List<Pin> pins = next.stream().map(each -> each.pin().orElseThrow()).toList();
            List<AuditEvent> records = pins.stream().map(pin -> audited(pin, active)).toList();
            if (next.isEmpty()
                    || store.write(
                            read,
                            next,
                            into -> holds.forEach(each -> add(into, each)),
                            records,
                            request.at())) {
                pins.forEach(pin -> context.announce(pin.fleet()));
                return pins;
            }
        }
        return List.of();
    }

    /** The error for a fleet that {@link #revertAll} has left out. */
    public static MyriarchException outdatedPlan() {
        return new MyriarchException(
                ErrorCode.CONFLICT,
                "the revisions of the fleet have changed meanwhile; check the diff and try again");
    }

    private static boolean isCurrent(
            Planned revert, RevisionStore.State read, Set<String> kept, Snapshot active) {
        Optional<UUID> pin = read.of(revert.fleet()).pin().filter(Pin::holds).map(Pin::id);
        // With another pin, the write would replace another operator's revert or unpin.
        return pin.equals(revert.plan().pin())
                && read.revision().equals(active.revision())
                && !active.revisionOf(revert.fleet()).isEmpty()
                && kept.contains(revert.plan().to().orElseThrow())
                && revert.held().stream()
                        .allMatch(each ->
                                kept.containsAll(
                                        List.of(each.lastGood().id(), each.stopped().id())));
    }

    private static FleetRevisions pinned(
            FleetRevisions own, Planned revert, Snapshot active, Pin.Request request) {
        String to = revert.plan().to().orElseThrow();
        String from = active.revisionOf(own.fleet());
        Pin pin =
                new Pin(
                        revert.id(),
                        own.fleet(),
                        Pin.State.REQUESTED,
                        to,
                        own.nameIn(to),
                        own.undoneBy(to, from, revert.plan().gitRange(), request.at()),
                        request);
        FleetRevisions next = own.reverted(pin.id(), to, request.at()).withPin(Optional.of(pin));
        // After a suspended pin, the new one withholds both the original change and its fix.
        return own.pin().filter(Pin::isSuspended).isPresent()
                ? next.withholding(from, own.fleet(), request.at())
                : next;
    }

    private static ChangeHold hold(
            FleetRevisions own, Planned revert, Snapshot active, Pin.Request request) {
        String to = revert.plan().to().orElseThrow();
        // A pinned fleet has not run the commits since its first revert.
        ChangeHold.Revision from =
                own.pin()
                        .filter(Pin::holds)
                        .map(pin ->
                                new ChangeHold.Revision(
                                        pin.reverted().revision(), pin.reverted().declaredAs()))
                        .orElseGet(() ->
                                new ChangeHold.Revision(
                                        active.revisionOf(own.fleet()), own.fleet()));
        ChangeHold.Revisions change =
                revert.held()
                        .orElseGet(() ->
                                new ChangeHold.Revisions(
                                        new ChangeHold.Revision(to, own.nameIn(to)), from));
        List<FleetRevisions.Entry> rollouts =
                own.entries().reversed().stream()
                        .filter(each -> !each.byRevert() && each.rollout().isPresent())
                        .toList();
        Optional<UUID> rollout =
                Stream.concat(
                                rollouts.stream()
                                        .filter(each ->
                                                each.revision().equals(change.stopped().id())),
                                rollouts.stream())
                        .findFirst()
                        .flatMap(FleetRevisions.Entry::rollout);
        return ChangeHold.of(
                own.fleet(),
                change,
                new ChangeHold.Stop(
                        ChangeHold.Kind.UNDO,
                        request.by(),
                        request.reason(),
                        request.at(),
                        rollout,
                        request.undoneCommit()));
    }

    /** A repeated request, as one with {@code --expedite}, takes over the hold of the first. */
    private static void add(ChangeHoldStore store, ChangeHold hold) {
        if (store.open().stream()
                .filter(each ->
                        each.stop().kind() == ChangeHold.Kind.UNDO
                                && each.fleet().equals(hold.fleet())
                                && each.subject().equals(hold.subject())
                                && each.stop().undoneCommit().equals(hold.stop().undoneCommit()))
                .noneMatch(each -> store.restop(each.id(), hold.stop()))) {
            store.add(hold);
        }
    }

    private static AuditEvent audited(Pin pin, Snapshot active) {
        Pin.Request request = pin.request();
        Value.Mapping details =
                new Value.Mapping(
                        Map.of(
                                "to",
                                Value.of(pin.revision()),
                                "from",
                                Value.of(active.revisionOf(pin.fleet())),
                                "expedited",
                                Value.of(request.expedited()),
                                "reason",
                                Value.of(request.reason())));
        return AuditAction.REVERT_FLEET.event(
                request.at(), request.by(), pin.fleet(), true, details);
    }

    /**
     * What an unpin ends.
     *
     * @param releases the holds of the fleet's undos that match, as the leader last found
     */
    public record Unpin(Pin pin, List<ChangeHold> releases) {}

    /**
     * @throws MyriarchException when the fleet is not pinned
     */
    public Unpin planUnpin(String fleet) {
        Pin pin =
                context.pin(fleet)
                        .filter(Pin::holds)
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.PRECONDITION_FAILED,
                                        "fleet %s is not pinned".formatted(fleet)));
        RevisionStore store = context.revisions().store();
        return new Unpin(
                pin,
                store.read(fleet).undoHolds(store.holds().open()).stream()
                        .filter(each -> each.match().isMatching())
                        .toList());
    }

    /**
     * Lets the fleet follow the active or the promoted revision again, under its policy.
     *
     * @throws MyriarchException when the fleet's pin is not that of the plan
     */
    public void unpin(Unpin plan, String by, String reason) {
        RevisionStore store = context.revisions().store();
        String fleet = plan.pin().fleet();
        var release = new ChangeHold.Release(by, context.clock().instant());
        // The leader also writes the pin, when it starts the revert or checks a commit.
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            RevisionStore.State read = store.read();
            Optional<Pin> pin =
                    read.of(fleet)
                            .pin()
                            .filter(each -> each.holds() && each.id().equals(plan.pin().id()));
            if (pin.isPresent()
                    && store.write(
                            read,
                            List.of(
                                    read.of(fleet)
                                            .withPin(
                                                    pin.map(each ->
                                                            each.with(Pin.State.RELEASING)))),
                            holds ->
                                    plan.releases()
                                            .forEach(each -> holds.release(each.id(), release)),
                            List.of(context.unpinned(pin.get(), by, reason)),
                            release.at())) {
                context.announce(fleet);
                return;
            }
        }
        throw new MyriarchException(
                ErrorCode.CONFLICT, "the pin of fleet %s has changed meanwhile".formatted(fleet));
    }

    /** The revisions that the fleet can be reverted to, the latest first. */
    public List<EarlierRevision> earlierRevisions(String fleet) {
        return context.store().earlier(context.revisions().store().read().of(fleet).replacements());
    }
}
