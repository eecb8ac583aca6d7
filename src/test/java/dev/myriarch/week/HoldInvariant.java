package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.number;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.week.Hold.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Invariant 10: no rollout brings a held change to a host that does not run it, until a person
 * agrees. It derives its holds from the commands and from the states of rollouts, and never reads
 * those of the server. What a person has stopped in staging must not reach production either.
 */
final class HoldInvariant implements Invariant {
    private final World world;
    private final List<Hold> holds = new ArrayList<>();

    /** By paused rollout, the hold that its replacement would write. */
    private final Map<String, Hold> openFailures = new HashMap<>();

    private final Set<String> rolledBack = new HashSet<>();

    /** The values that production may get although staging holds them. */
    private final Set<FleetValue> pastStaging = new HashSet<>();

    private boolean mayHaveRolledBack;

    HoldInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 10;
    }

    @Override
    public void requested(Request request) {
        observe();
        FleetId fleet = request.fleet();
        switch (request.kind()) {
            case PAUSE -> stop(fleet, Cause.PAUSE);
            case ABORT -> stop(fleet, Cause.ABORT);
            case ROLLBACK -> stop(fleet, Cause.ROLLBACK);
            case REVERT -> undo(request);
            case RESUME, RETRY -> resume(fleet);
            case UNPIN -> unpin(fleet, request.target(world.git).orElseThrow());
            case ACCEPT -> release(fleet, hold -> !hold.isOfPerson());
            case PROMOTION, HOTFIX ->
                    request.target(world.git).ifPresent(target -> passStaging(fleet, target));
            default -> {}
        }
    }

    private void stop(FleetId fleet, Cause cause) {
        Value rollout = world.rolloutsUnderAnyName(fleet).getLast();
        if (cause == Cause.ROLLBACK) {
            rolledBack.add(text(rollout, "id"));
        }
        holdOf(rollout, cause).ifPresent(this::add);
    }

    /** Empty for the rollout of an undo, a restart, a catch-up or a withdrawal. */
    private Optional<Hold> holdOf(Value rollout, Cause cause) {
        FleetId fleet = FleetId.of(text(rollout, "fleetName"));
        String id = text(rollout, "id");
        String revision = text(rollout, "toRef");
        List<Value> earlier =
                world.rolloutsUnderAnyName(fleet).stream()
                        .takeWhile(each -> !text(each, "id").equals(id))
                        .toList();
        boolean isWithdrawal =
                !earlier.isEmpty()
                        && world.newestCommit(text(earlier.getLast(), "toRef"))
                                > world.newestCommit(revision);
        if (!text(rollout, "purpose").isEmpty() || Views.is(rollout, "catchUp") || isWithdrawal) {
            return Optional.empty();
        }
        return Optional.of(
                new Hold(
                        fleet,
                        cause,
                        id,
                        lastGood(earlier).settings(fleet),
                        world.git.tree(revision).settings(fleet),
                        world.hosts(fleet).stream().filter(host -> !host.isOnline()).toList()));
    }

    private Tree lastGood(List<Value> rollouts) {
        return rollouts.reversed().stream()
                .filter(each -> text(each, "status").equals("completed"))
                .filter(each ->
                        number(each, "counts.succeeded") > 0 || number(each, "counts.failed") == 0)
                .map(each -> world.git.tree(text(each, "toRef")))
                .findFirst()
                .orElse(world.git.applied().getFirst().tree());
    }

    /** The undo of a commit holds its whole sync, and that of a fleet all that it takes back. */
    private void undo(Request request) {
        FleetId fleet = request.fleet();
        Settings good = request.target(world.git).orElseThrow();
        Settings stopped =
                world.rolloutsUnderAnyName(fleet).reversed().stream()
                        .filter(each -> text(each, "purpose").isEmpty())
                        .map(each -> world.git.tree(text(each, "toRef")).settings(fleet))
                        .findFirst()
                        .orElse(good);
        if (request.commit().isPresent()) {
            GitBranch.Entry sync = world.git.syncOf(request.commit().get());
            good = world.git.appliedBefore(sync).tree().settings(fleet);
            stopped = sync.tree().settings(fleet);
        }
        add(new Hold(fleet, Cause.UNDO, "", good, stopped, List.of()));
    }

    private void add(Hold hold) {
        world.log("  held: " + hold);
        holds.add(hold);
        FleetId production = hold.fleet().production();
        String promoted = world.promoted(production);
        if (hold.fleet() != production && hold.cause() != Cause.UNDO && !promoted.isEmpty()) {
            passStaging(production, world.git.tree(promoted).settings(production));
        }
    }

    private void passStaging(FleetId production, Settings settings) {
        settings.values()
                .values()
                .forEach(value -> pastStaging.add(new FleetValue(production, value)));
    }

    /** The person agrees to the rollout's own stop, and to what it has for its targets. */
    private void resume(FleetId fleet) {
        Value rollout = world.rolloutsUnderAnyName(fleet).getLast();
        Settings resumed = world.git.tree(text(rollout, "toRef")).settings(fleet);
        List<Host> targets =
                world.hosts(fleet).stream()
                        .filter(host -> world.target(rollout, host).isPresent())
                        .toList();
        release(
                fleet,
                hold -> hold.rollout().equals(text(rollout, "id")) || isIn(hold, resumed, targets));
    }

    private void unpin(FleetId fleet, Settings target) {
        release(
                fleet,
                hold -> hold.cause() == Cause.UNDO || isIn(hold, target, world.hosts(fleet)));
    }

    private static boolean isIn(Hold hold, Settings settings, List<Host> hosts) {
        return hosts.stream().anyMatch(host -> !hold.keysLeftIn(settings, host).isEmpty());
    }

    private void release(FleetId fleet, Predicate<Hold> isReleased) {
        Predicate<Hold> ends = hold -> hold.fleet() == fleet && isReleased.test(hold);
        holds.stream().filter(ends).forEach(hold -> world.log("  released: " + hold));
        holds.removeIf(ends);
        openFailures.values().removeIf(ends);
    }

    @Override
    public void observe() {
        for (Hold failure : List.copyOf(openFailures.values())) {
            String status = text(world.leader().get("/rollouts/" + failure.rollout()), "status");
            if (status.equals("superseded")) {
                add(failure);
            }
            if (!status.equals("paused")) {
                openFailures.remove(failure.rollout());
            }
        }
        Stream.of(FleetId.WEB_PRODUCTION, FleetId.PAY_PRODUCTION)
                .filter(fleet -> !world.git.active().tree().hasUpstream(fleet))
                .forEach(fleet -> passStaging(fleet, world.declared(fleet)));
    }

    @Override
    public void beforeTick() {
        noteAutomaticRollbacks();
    }

    @Override
    public void check(Views views) {
        noteAutomaticRollbacks();
        for (FleetId fleet : FleetId.values()) {
            for (Value rollout : list(views.status(fleet), "activeRollouts")) {
                String id = text(rollout, "id");
                if (text(rollout, "status").equals("paused")
                        && number(rollout, "counts.failed") > 0
                        && !openFailures.containsKey(id)) {
                    holdOf(rollout, Cause.REPLACED_FAILURE)
                            .ifPresent(hold -> openFailures.put(id, hold));
                }
            }
        }
    }

    /** Only after the deliveries so far are checked, because the first ones preceded the stop. */
    private void noteAutomaticRollbacks() {
        if (mayHaveRolledBack) {
            mayHaveRolledBack = false;
            Value page = world.leader().get("/rollouts?status=rolling_back&status=rolled_back");
            list(page, "items").stream()
                    .filter(rollout -> rolledBack.add(text(rollout, "id")))
                    .flatMap(rollout -> holdOf(rollout, Cause.AUTOMATIC_ROLLBACK).stream())
                    .forEach(this::add);
        }
    }

    @Override
    public void check(World.Delivery delivery) {
        FleetId fleet = delivery.host().fleet;
        mayHaveRolledBack |= world.mayBePolicyRollback(delivery);
        for (Hold hold : holds) {
            if (hold.fleet() == fleet
                    && hold.forbids(delivery, () -> world.followedSettings(fleet))
                    && !isExempt(delivery, hold)) {
                throw violation("held change arrives", delivery, hold);
            }
            if (fleet.isProduction() && hold.fleet() == fleet.staging() && skips(hold, delivery)) {
                throw violation("held change is promoted", delivery, hold);
            }
        }
        if (fleet.isProduction()) {
            passStaging(fleet, delivery.offered());
        }
    }

    private boolean skips(Hold ofStaging, World.Delivery delivery) {
        FleetId production = delivery.host().fleet;
        return ofStaging.isOfPerson()
                && ofStaging.keysLeftIn(delivery.offered(), delivery.host()).stream()
                        .map(ofStaging.stopped()::get)
                        .filter(value -> !value.isEmpty() && world.git.isShared(production, value))
                        .anyMatch(
                                value -> !pastStaging.contains(new FleetValue(production, value)));
    }

    private boolean isExempt(World.Delivery delivery, Hold hold) {
        Host host = delivery.host();
        FleetId fleet = host.fleet;
        List<Value> rollouts = world.rolloutsUnderAnyName(fleet);
        boolean isUndo =
                !world.pinned(fleet).isEmpty()
                        && delivery.offered().equals(world.followedSettings(fleet).on(host));
        boolean isRollbackOfUndo =
                text(rollouts.getLast(), "purpose").equals("revert")
                        && text(rollouts.getLast(), "status").startsWith("roll")
                        && world.isReturn(delivery);
        boolean wasOfferedBefore =
                hold.offline().contains(host)
                        && (hold.cause() == Cause.PAUSE || hold.cause() == Cause.ABORT)
                        && delivery.offered().equals(hold.stopped().on(host));
        return isUndo || isRollbackOfUndo || wasOfferedBefore;
    }

    private static Violation violation(String check, World.Delivery delivery, Hold hold) {
        return new Violation(
                10,
                check,
                "%s went from %s to %s, in spite of the %s"
                        .formatted(
                                delivery.host().name(),
                                delivery.before(),
                                delivery.offered(),
                                hold));
    }
}
