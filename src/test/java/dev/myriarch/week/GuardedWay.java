package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A row of the table in docs/reference/guards.md: one way in which the second host of a {@link
 * GuardedFleet} changes.
 */
enum GuardedWay {
    COMMIT(GuardedWay::commit),
    PROMOTION(GuardedWay::promotion),
    HOTFIX(GuardedWay::hotfix),
    UNPIN(GuardedWay::unpin),
    RESTART(GuardedWay::restart),
    RETRY(GuardedWay::retry),
    CATCH_UP(GuardedWay::catchUp),
    JOIN(GuardedWay::join),
    MOVE_IN(GuardedWay::moveIn),
    RENAME(GuardedWay::rename),
    IMMEDIATE_JOIN(fleet -> join(immediate(fleet))),
    IMMEDIATE_MOVE_IN(fleet -> moveIn(immediate(fleet))),
    IMMEDIATE_RENAME(fleet -> rename(immediate(fleet))),
    MOVE_OUT(GuardedWay::moveOut),
    UNDO(fleet -> revert(fleet, "commit undo $COMMIT")),
    REVERT(fleet -> revert(fleet, "fleet revert shop --to $PARENT")),
    EXPEDITED_REVERT(fleet -> revert(fleet, "fleet revert shop --to $PARENT --expedite")),
    MISSED_REVERT(GuardedWay::missedRevert),
    ROLLBACK(GuardedWay::rollback);

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<GuardedFleet, BooleanSupplier> steps;

    GuardedWay(Function<GuardedFleet, BooleanSupplier> steps) {
        this.steps = steps;
    }

    /**
     * Prepares the fleet, engages its guard, and asks for the change. The result tells whether the
     * host has changed.
     */
    BooleanSupplier begin(GuardedFleet fleet) {
        return steps.apply(fleet);
    }

    static GuardedFleet immediate(GuardedFleet fleet) {
        fleet.edit("shop", "joining: waves", "joining: immediate");
        return fleet;
    }

    static String pushChange(GuardedFleet fleet) {
        fleet.edit("all", "queue.v0", "queue.v1");
        return fleet.push();
    }

    static BooleanSupplier runs(GuardedFleet fleet, String value) {
        return () -> fleet.host(2).runs().get("queue").equals(value);
    }

    private static BooleanSupplier engage(GuardedFleet fleet, String awaited) {
        fleet.engage();
        assertThat(fleet.host(2).runs().get("queue")).isNotIn("", awaited);
        return runs(fleet, awaited);
    }

    private static BooleanSupplier commit(GuardedFleet fleet) {
        fleet.start(2);
        BooleanSupplier changed = engage(fleet, "v1");
        pushChange(fleet);
        return changed;
    }

    private static BooleanSupplier promotion(GuardedFleet fleet) {
        fleet.addFleet("staging", 1, "group: web-staging");
        fleet.edit(
                "shop",
                "configPolicy: shop",
                "configPolicy: shop, after: {fleets: [staging], soak: 1s}");
        fleet.edit("staging", "enabled: true", "enabled: false");
        fleet.push();
        fleet.world.join(FleetId.WEB_STAGING);
        return commit(fleet);
    }

    private static BooleanSupplier hotfix(GuardedFleet fleet) {
        fleet.addFleet("staging", 1, "group: web-staging");
        fleet.edit(
                "shop",
                "configPolicy: shop",
                "configPolicy: shop, after: {fleets: [staging], soak: 1h}");
        fleet.start(2);
        fleet.world.join(FleetId.WEB_STAGING);
        fleet.engage();
        pushChange(fleet);
        fleet.edit(
                "shop",
                "  config:\n",
                "  config:\n    exporters: {otlp_grpc: {user_agent: retry.v2}}\n");
        fleet.run("fleet promote shop --only " + fleet.push());
        return () -> fleet.host(2).runs().has("v2") && !fleet.host(2).runs().has("v1");
    }

    private static BooleanSupplier unpin(GuardedFleet fleet) {
        fleet.start(2);
        pushChange(fleet);
        // A pinned fleet has no rollout of the change, so a person can only have paused it before.
        if (fleet.has(Guard.PAUSE)) {
            fleet.engage();
        }
        fleet.run("fleet revert shop");
        fleet.advance();
        BooleanSupplier changed = fleet.has(Guard.PAUSE) ? runs(fleet, "v1") : engage(fleet, "v1");
        fleet.run("fleet unpin shop");
        return changed;
    }

    /** The server rejects the command while the fleet has a rollout, so the operator repeats it. */
    private static BooleanSupplier restart(GuardedFleet fleet) {
        fleet.start(2);
        fleet.engage();
        var isAccepted = new AtomicBoolean();
        return () -> {
            isAccepted.set(isAccepted.get() || fleet.attempt("fleet restart shop").exitCode() == 0);
            return fleet.host(2).restartCommands() > 0;
        };
    }

    /** The hosts of the first two waves have failed, and the rollout has reached the third. */
    private static BooleanSupplier retry(GuardedFleet fleet) {
        fleet.start(3);
        fleet.world.hosts().forEach(host -> host.breakWith(Fault.REJECTED));
        pushChange(fleet);
        fleet.advance();
        fleet.world.hosts().forEach(Host::repair);
        BooleanSupplier changed = engage(fleet, "v1");
        fleet.run("rollout retry shop");

        return changed;
    }

    private static BooleanSupplier catchUp(GuardedFleet fleet) {
        fleet.start(2);
        fleet.host(2).die();
        pushChange(fleet);
        return bootAfterRollout(fleet, "v1");
    }

    private static BooleanSupplier missedRevert(GuardedFleet fleet) {
        completeChange(fleet);
        fleet.host(2).die();
        fleet.run("fleet revert shop");
        if (fleet.has(Guard.PAUSE)) {
            // A pinned fleet has no later rollout that a person could pause.
            BooleanSupplier changed = engage(fleet, "v0");
            fleet.host(2).boot();
            return changed;
        }
        return bootAfterRollout(fleet, "v0");
    }

    private static BooleanSupplier bootAfterRollout(GuardedFleet fleet, String awaited) {
        fleet.advance();
        BooleanSupplier changed = engage(fleet, awaited);
        fleet.host(2).boot();
        return changed;
    }

    private static BooleanSupplier join(GuardedFleet fleet) {
        fleet.start(1);
        fleet.engage();
        pushChange(fleet);
        fleet.join();
        return runs(fleet, "v1");
    }

    /** The third host is in the fleet already. */
    private static BooleanSupplier moveIn(GuardedFleet fleet) {
        fleet.addFleet("one", 2, "host.name: web-production-1");
        fleet.addFleet("two", 2, "host.name: web-production-2");
        fleet.start(3);
        BooleanSupplier changed = engage(fleet, "v1");
        fleet.delete("one");
        fleet.delete("two");
        pushChange(fleet);
        return changed;
    }

    private static BooleanSupplier moveOut(GuardedFleet fleet) {
        fleet.addFleet("other", 0, "service.name: otelcol-contrib");
        fleet.start(2);
        BooleanSupplier changed = engage(fleet, "v1");
        fleet.edit("other", "priority: 0", "priority: 2");
        pushChange(fleet);
        return changed;
    }

    private static BooleanSupplier rename(GuardedFleet fleet) {
        fleet.start(2);
        BooleanSupplier changed = engage(fleet, "v1");
        fleet.rename();
        pushChange(fleet);
        return changed;
    }

    private static BooleanSupplier revert(GuardedFleet fleet, String command) {
        completeChange(fleet);
        GitBranch.Entry commit = fleet.world.git.head();
        BooleanSupplier changed = engage(fleet, "v0");
        fleet.run(
                command.replace("$COMMIT", commit.sha())
                        .replace("$PARENT", fleet.world.git.parent(commit).sha()));
        return changed;
    }

    private static void completeChange(GuardedFleet fleet) {
        fleet.start(2);
        pushChange(fleet);
        fleet.advance();
    }

    private static BooleanSupplier rollback(GuardedFleet fleet) {
        fleet.edit("shop", "rest,", "rest, requireApproval: true,");
        fleet.start(3);
        pushChange(fleet);
        fleet.advance();
        BooleanSupplier changed = engage(fleet, "v0");
        fleet.run("rollout rollback shop");
        return changed;
    }
}
