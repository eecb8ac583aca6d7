package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.PinJudge.Verdict;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The leader's work on the revisions of fleets, before each plan. It records revisions that need no
 * rollout, passes revisions and pins on to renamed or split fleets, evaluates the agents of a fleet
 * that was pinned or unpinned, starts the revert, and checks every commit against the pin until
 * another revision is good: the pin holds while Git has what it withholds, and is suspended
 * otherwise. Every step can be repeated, so a new leader continues from the stored state.
 */
public final class RevisionReconciler {
    private final FleetContext context;
    private final Consumer<List<AgentId>> reassign;
    private final BiPredicate<String, String> isWithdrawn;

    /** By suspended pin, the rolled back fix that did not restore it; it only saves work. */
    private final Map<UUID, FleetRevisions.Entry> judged = new ConcurrentHashMap<>();

    /**
     * By fleet, the revision that was last compared with its stopped change; it only saves work.
     */
    private final Map<String, String> compared = new ConcurrentHashMap<>();

    /** The pins whose revert had started when the revisions were last recorded. */
    private volatile Set<UUID> started = Set.of();

    /**
     * @param isWithdrawn whether a fleet's promotion of a revision is withdrawn
     * @param reassign evaluates agents with the current pins
     */
    public RevisionReconciler(
            FleetContext context,
            BiPredicate<String, String> isWithdrawn,
            Consumer<List<AgentId>> reassign) {
        this.context = context;
        this.isWithdrawn = isWithdrawn;

        this.reassign = reassign;
    }

    /**
     * Writes nothing when nothing has changed.
     *
     * @param active a revision with which every agent has been evaluated
     * @return false when the leader must not plan yet, because what it read has changed
     */
    public boolean record(Snapshot active) {
        RevisionStore store = context.revisions().store();
        RevisionStore.State read = store.read();
        if (!read.revision().equals(active.revision())) {
            return false;
        }
        started =
                read.fleets().values().stream()
                        .flatMap(each -> each.pin().stream())
                        .filter(pin -> pin.state() != Pin.State.REQUESTED)
                        .map(Pin::id)
                        .collect(Collectors.toUnmodifiableSet());
        Set<String> kept = store.keptRevisions();
        Map<String, FleetRevisions> next = new TreeMap<>(read.fleets());
        active.fleets()
                .forEach(each ->
                        next.put(each.name(), withFiles(read.of(each.name()), kept, active)));
        // A replica of the previous release stores only the pin.
        next.replaceAll((_, own) ->
                own.pin()
                        .filter(Pin::holds)
                        .map(pin -> own.reverted(pin.id(), pin.revision(), pin.request().at()))
                        .orElse(own));
        List<AuditEvent> records = passPinsOn(active, next);
        passRevisionsOn(active, next);
        settle(active, next);
        List<FleetRevisions> changed =
                next.values().stream().filter(each -> !each.equals(read.of(each.fleet()))).toList();
        boolean isStored =
                (changed.isEmpty() && kept.contains(active.revision()))
                        || store.write(read, changed, records, context.clock().instant());
        // The plan must know of every stopped rollout and every pin, also if an event was lost.
        context.revisions().invalidate();
        context.revisions().reloadPins();

        return isStored;
    }

    /** Returns the audit entries of the pins that it releases because their fleet is gone. */
    private List<AuditEvent> passPinsOn(Snapshot active, Map<String, FleetRevisions> fleets) {
        List<AuditEvent> records = new ArrayList<>();
        Map<String, List<FleetRevisions>> heirs = new TreeMap<>();
        // A pin that holds comes last, so that it replaces a suspended one.
        List<Pin> pins =
                fleets.values().stream()
                        .flatMap(each -> each.pin().filter(Pin::stands).stream())
                        .sorted(Comparator.comparing(Pin::holds))
                        .toList();
        for (Pin pin : pins) {
            FleetRevisions own = Objects.requireNonNull(fleets.get(pin.fleet()));
            List<String> successors = context.renderer().successors(pin, active);
            for (String name : successors) {
                var heir =
                        new FleetRevisions(
                                name,
                                own.entries(),
                                Optional.of(requestedAgain(pin, name)),
                                own.marks());
                heirs.computeIfAbsent(name, _ -> new ArrayList<>()).add(heir);
            }
            if (!successors.isEmpty() && active.fleet(pin.fleet()).isEmpty()) {
                // Without its revisions, a released pin is not suspended.
                Optional<Pin> released =
                        Optional.of(released(active, pin)).filter(_ -> pin.holds());
                fleets.put(pin.fleet(), FleetRevisions.none(pin.fleet()).withPin(released));
                String why = "moves the pin to fleet " + String.join(", ", successors);
                released.ifPresent(_ -> records.add(unpinned(active, pin, why)));
            }
        }
        fleets.replaceAll((name, own) ->
                heirs.containsKey(name) && own.pin().stream().allMatch(Pin::isSuspended)
                        ? merged(active, heirs.get(name))
                        : own);
        return records;
    }

    /**
     * A fleet has one pin: the last one that stays, which also withholds the changes of the others.
     */
    private FleetRevisions merged(Snapshot active, List<FleetRevisions> heirs) {
        Predicate<FleetRevisions> stays =
                each -> judge(active, each.pin().orElseThrow()) instanceof Verdict.Stays;
        FleetRevisions next =
                heirs.stream()
                        .reduce((one, other) -> stays.test(one) && !stays.test(other) ? one : other)
                        .orElseThrow();
        Instant now = context.clock().instant();
        for (FleetRevisions other : heirs) {
            Pin pin = other.pin().orElseThrow();
            if (other.pin().equals(next.pin())) {
                continue;
            }
            for (FleetRevisions.Entry fix : other.fixesOf(pin)) {
                next =
                        fix.rollout().isEmpty()
                                ? next.withholding(fix.revision(), fix.declaredAs(), now)
                                : next;
            }
            if (stays.test(other)) {
                next =
                        next.withholding(
                                pin.reverted().revision(), pin.reverted().declaredAs(), now);
            }
        }
        return next;
    }

    /** Call after {@link #passPinsOn}, which already moves the revisions of pinned fleets. */
    private void passRevisionsOn(Snapshot active, Map<String, FleetRevisions> fleets) {
        List<FleetRevisions> deleted =
                fleets.values().stream()
                        .filter(each ->
                                active.fleet(each.fleet()).isEmpty() && !each.entries().isEmpty())
                        .toList();
        fleets.replaceAll((name, own) ->
                active.fleet(name)
                        .flatMap(fleet ->
                                context.renderer().predecessor(active, fleet, own, deleted))
                        .map(each ->
                                new FleetRevisions(name, each.entries(), own.pin(), each.marks()))
                        .orElse(own));
        // A leader of the previous release passes on the entries, and leaves the marks behind.
        for (FleetRevisions left : List.copyOf(fleets.values())) {
            if (left.entries().isEmpty() && !left.marks().isEmpty()) {
                fleets.replaceAll((_, own) ->
                        own.marks().isEmpty()
                                        && own.entries().stream()
                                                .anyMatch(each ->
                                                        each.declaredAs().equals(left.fleet()))
                                ? own.withMarks(left.marks())
                                : own);
            }
        }
    }

    private Pin requestedAgain(Pin pin, String fleet) {
        return pin.requestedAgain(fleet, UuidV7.create(context.clock().instant()));
    }

    /**
     * A rollout of an earlier release may have no files. The active revision stands in for them
     * only if it still renders that change: otherwise its own change would never be rolled out.
     */
    private FleetRevisions withFiles(FleetRevisions fleet, Set<String> kept, Snapshot active) {
        return fleet.stopped()
                .filter(stop -> !stop.revision().isEmpty() && !kept.contains(stop.revision()))
                .filter(stop -> !stop.revision().equals(active.revision()))
                .flatMap(FleetRevisions.Entry::rollout)
                .map(context.revisions().store()::isAssigned)
                .map(isAssigned -> fleet.withStopped(isAssigned ? active.revision() : ""))
                .orElse(fleet);
    }

    private void settle(Snapshot active, Map<String, FleetRevisions> fleets) {
        RevisionStore store = context.revisions().store();
        Predicate<FleetRevisions> exists = each -> active.fleet(each.fleet()).isPresent();
        Predicate<FleetRevisions> isPinned =
                each -> each.pin().filter(pin -> !pin.releases(active.revision())).isPresent();
        List<FleetRevisions> unsettled =
                fleets.values().stream()
                        .filter(exists.and(isPinned.negate()))
                        .filter(each -> !active.revisionOf(each.fleet()).isEmpty())
                        .filter(each -> !each.isSettled(active.revisionOf(each.fleet())))
                        .toList();
        // hasMembers costs a query for each fleet, so first drop those that cannot settle yet.
        Set<String> maySettle =
                Set.copyOf(
                        store.settled(
                                unsettled.stream()
                                        .filter(FleetRevisions::endsUnfinished)
                                        .toList()));
        Predicate<FleetRevisions> mayChange =
                each -> maySettle.contains(each.fleet()) || !each.withheld().isEmpty();
        // An unfinished change does not become good because its agents have left.
        List<FleetRevisions> behind =
                unsettled.stream()
                        .filter(each ->
                                !each.endsUnfinished()
                                        || (mayChange.test(each) && store.hasMembers(each.fleet())))
                        .toList();
        compared.keySet().retainAll(fleets.keySet());
        Set<String> settled = Set.copyOf(store.settled(behind));
        for (FleetRevisions own : behind) {
            String revision = active.revisionOf(own.fleet());
            if (settled.contains(own.fleet())) {
                fleets.put(own.fleet(), own.settled(revision, context.clock().instant()));
            } else if (isStoppedChangeUndone(active, own, revision)) {
                fleets.put(own.fleet(), own.withStoppedChangeUndone(context.clock().instant()));
            }
        }
        // The authors and agents of a deleted fleet matter until its successors have a good
        // revision.
        if (fleets.values().stream()
                .filter(exists)
                .allMatch(isPinned.or(FleetRevisions::hasOwnGood))) {
            fleets.replaceAll((name, each) ->
                    exists.or(isPinned).test(each) ? each : FleetRevisions.none(name));
        }
    }

    /** After a revert, only a good revision of Git may follow the pinned one. */
    private boolean isStoppedChangeUndone(Snapshot active, FleetRevisions own, String revision) {
        if (own.withheld().isEmpty()
                || own.isReverted()
                || revision.equals(compared.get(own.fleet()))) {
            return false;
        }
        boolean isStoppedChangeUndone = context.renderer().isStoppedChangeUndone(active, own);
        compared.put(own.fleet(), isStoppedChangeUndone ? "" : revision);
        return isStoppedChangeUndone;
    }

    /**
     * After {@link #record}. A fleet that fails does not hold up the others; its failure is thrown
     * at the end.
     */
    public void reconcilePins(Snapshot active) {
        List<RuntimeException> failures = new ArrayList<>();
        Collection<Pin> pins = context.revisions().reloadPins().values();
        judged.keySet().retainAll(pins.stream().map(Pin::id).toList());
        for (Pin pin : pins) {
            try {
                Optional<Pin> next = Optional.of(pin);
                while (next.isPresent() && step(active, next.get())) {
                    next = context.storedPin(pin.fleet());
                }
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /** Returns whether it stored another state. */
    private boolean step(Snapshot active, Pin pin) {
        if (pin.state() == Pin.State.RELEASING) {
            if (!started.contains(pin.id())
                    && HotfixId.parse(active.revisionOf(pin.fleet())).isPresent()) {
                // The next pass first drops the hotfix that this pin has reverted.
                return false;
            }
            evaluate(active, pin)
                    .filter(_ -> context.store().endsWithStoppedRevert(pin.fleet()))
                    .ifPresent(context.requested()::followGit);
            return context.update(pin, pin.with(Pin.State.RELEASED), List.of());
        }
        if (hasPromotionMovedBeforeStart(active, pin)) {
            return start(active, pin);
        }
        Optional<FleetRevisions.Entry> failedFix =
                context.revisions().before(active).of(pin.fleet()).fixesOf(pin).reversed().stream()
                        .findFirst()
                        .filter(fix -> pin.isSuspended() && !fix.equals(judged.get(pin.id())))
                        .filter(context.renderer()::isRolledBack);
        if (failedFix.isPresent() || !pin.reverted().checked().equals(active.revision())) {
            return check(active, pin, failedFix);
        }
        return pin.state() == Pin.State.REQUESTED && start(active, pin);
    }

    /**
     * Whether the promoted revision changed before a newly requested revert started, as when an
     * upstream revert withdraws the promotion. The revert must then start before the pin is
     * checked: the check could end the pin, and the hosts would return in a slower, ordinary
     * rollout.
     */
    private static boolean hasPromotionMovedBeforeStart(Snapshot active, Pin pin) {
        Pin.Reverted change = pin.reverted();
        // A pin that the leader passes on or restores is never expedited. A withdrawal sets the
        // checked revision to the pinned one if the reverted one is Git's head.
        boolean isNew =
                pin.request().expedited()
                        || change.checked().equals(change.revision())
                        || change.checked().equals(pin.revision());
        return pin.state() == Pin.State.REQUESTED
                && isNew
                && change.declaredAs().equals(pin.fleet())
                && active.fleet(pin.fleet()).filter(each -> !each.upstreams().isEmpty()).isPresent()
                && !active.revisionOf(pin.fleet()).equals(change.revision());
    }

    private boolean start(Snapshot active, Pin pin) {
        RolloutId id = new RolloutId(pin.id());
        if (context.rollouts().find(id).isEmpty()) {
            evaluate(active, pin).ifPresent(scope -> context.requested().revert(id, scope, pin));
        }
        return context.update(pin, pin.with(Pin.State.ACTIVE), List.of());
    }

    /** After each commit, and after the rollback of a fix. */
    private boolean check(Snapshot active, Pin pin, Optional<FleetRevisions.Entry> failedFix) {
        if (judge(active, pin) instanceof Verdict.Stays(List<String> remaining)) {
            Pin checked = pin.checked(active.revision(), remaining);
            return pin.holds()
                    ? context.update(pin, checked, List.of())
                    : context.update(
                            pin,
                            requestedAgain(checked, pin.fleet()),
                            List.of(restored(active, pin, failedFix.isPresent())));
        }
        failedFix.ifPresent(fix -> judged.put(pin.id(), fix));
        boolean exists = active.fleet(pin.fleet()).isPresent();
        String why = exists ? "no longer has the undone change" : "deletes the fleet";
        Pin checked = pin.checked(active.revision(), List.of());
        return pin.holds()
                ? context.update(pin, released(active, pin), List.of(unpinned(active, pin, why)))
                : !checked.equals(pin) && context.update(pin, checked, List.of());
    }

    private Verdict judge(Snapshot active, Pin pin) {
        return context.judge().judge(pin, active, pin.fleet(), isWithdrawn);
    }

    private static Pin released(Snapshot active, Pin pin) {
        return pin.checked(active.revision(), List.of()).with(Pin.State.RELEASING);
    }

    private AuditEvent unpinned(Snapshot active, Pin pin, String why) {
        String reason =
                "revision %s %s".formatted(ShortRevision.of(active.revisionOf(pin.fleet())), why);
        return context.unpinned(pin, "gitops", reason);
    }

    private AuditEvent restored(Snapshot active, Pin pin, boolean hasFixFailed) {
        String reason =
                hasFixFailed
                        ? "the rollout of the fix was rolled back"
                        : "revision %s may have the undone change again"
                                .formatted(ShortRevision.of(active.revision()));
        var details =
                Value.ofTexts(
                        Map.of("to", pin.revision(), "from", active.revision(), "reason", reason));
        return AuditAction.REVERT_FLEET.event(
                context.clock().instant(), "gitops", pin.fleet(), true, details);
    }

    /** Empty when Git no longer has the fleet. */
    private Optional<RequestedRollouts.Scope> evaluate(Snapshot active, Pin pin) {
        List<AgentId> members = context.revisions().store().members(pin.fleet());
        reassign.accept(members);
        return active.fleet(pin.fleet())
                .map(fleet -> new RequestedRollouts.Scope(active, fleet, members));
    }
}
