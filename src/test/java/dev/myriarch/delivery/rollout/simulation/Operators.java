package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.recovery.FleetRestarts;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.recovery.Unpins;
import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** People who commit, revert, unpin, restart and approve at random. One run. */
final class Operators {
    /** Neither commits nor reverts. */
    static final Person UNINVOLVED = person("eve");

    /** The last two are on call, and never commit. */
    static final List<Person> ALL =
            List.of(person("ada"), person("bob"), person("cat"), person("dan"));

    private final World world;

    Operators(World world) {
        this.world = world;
    }

    private static Person person(String name) {
        return new Person("user:" + name, Optional.of(name + "@example.com"));
    }

    static Person author(Chance chance) {
        return chance.oneOf(ALL.subList(0, 2));
    }

    static Person any(Chance chance) {
        return chance.oneOf(ALL);
    }

    /** Most agents belong to the first team. */
    private String team(Chance chance) {
        return chance.percent(70) ? world.git().teams().getFirst() : world.git().teams().getLast();
    }

    void commitChange(Chance chance) {
        String team = team(chance);
        world.git().change(team, chance);
        world.commit(team, chance);
    }

    /** What is rare in a fleet that follows Git is frequent in a pinned one. */
    void act(Chance chance) {
        String team = team(chance);
        String fleet = world.git().head().spec(team).name();
        Optional<Pin> pin = world.revisions().holding(fleet);
        try {
            switch (chance.below(pin.isPresent() ? 14 : 70)) {
                case 0 -> edit(team, chance, FleetSpec::renamed);
                case 1 -> edit(team, chance, FleetSpec::withRenamedComponents);
                case 2 -> edit(team, chance, spec -> spec.withTimeout(spec.timeout() + 1));
                case 3 -> addRack(team, chance);
                case 4 ->
                        pin.ifPresent(each ->
                                edit(
                                        team,
                                        chance,
                                        spec ->
                                                spec.withSettingsOf(
                                                        world.git()
                                                                .find(each.revision())
                                                                .spec(team))));
                case 5, 6 ->
                        Unpins.unpin(
                                world.services().context(),
                                fleet,
                                any(chance).reference(),
                                "wanted");
                case 7, 14, 15, 16, 17, 18 -> revert(fleet, chance);
                case 8, 19, 20 -> restart(fleet, chance);
                default -> approve(chance);
            }
        } catch (MyriarchException e) {
            noteRejection(e);
        }
    }

    /** Reverts or unpins the fleet that the other one waits for. */
    void actUpstream(Chance chance) {
        String fleet = world.git().fleets().getFirst();
        try {
            if (world.revisions().holding(fleet).isPresent() && chance.percent(30)) {
                Unpins.unpin(world.services().context(), fleet, any(chance).reference(), "wanted");
            } else if (chance.percent(5)) {
                revert(fleet, chance);
            }
        } catch (MyriarchException e) {
            noteRejection(e);
        }
    }

    private void noteRejection(MyriarchException e) {
        if (e.code() != ErrorCode.PRECONDITION_FAILED && e.code() != ErrorCode.CONFLICT) {
            throw e;
        }
        world.tell(() -> "rejected: " + e.getMessage());
    }

    private void edit(String team, Chance chance, UnaryOperator<FleetSpec> edit) {
        world.git().edit(team, edit);
        world.commit(team, chance);
    }

    private void addRack(String team, Chance chance) {
        world.git().addRack();
        world.commit(team, chance);
        world.addAgent(chance);
    }

    private void revert(String fleet, Chance chance) {
        String to = chance.percent(75) ? "" : chance.oneOf(world.git().commits()).revision();
        revert(fleet, to, chance);
    }

    void revert(String fleet, String to, Chance chance) {
        Snapshot active = world.git().head().snapshot();
        FleetReverts reverts = new FleetReverts(world.services().context());
        FleetRevisions before = world.revisions().read().of(fleet);
        RevertPlan plan =
                reverts.plan(active, active.fleet(fleet).orElseThrow(), to, _ -> "", () -> false);
        Pin pin =
                reverts.revert(
                        world.nextId().uuid(),
                        active,
                        fleet,
                        plan,
                        new Pin.Request(
                                any(chance).reference(), "bad", chance.percent(50), world.now()));
        world.revertRules().noteRevert(pin, !to.isEmpty(), before);
    }

    private void restart(String fleet, Chance chance) {
        Snapshot active = world.git().head().snapshot();
        new FleetRestarts(world.services().context())
                .restart(
                        world.nextId(),
                        active,
                        active.fleet(fleet).orElseThrow(),
                        any(chance).reference(),
                        "stuck");
    }

    private void approve(Chance chance) {
        for (KeptRollout kept : world.store().live()) {
            if (chance.percent(40)) {
                world.anyReplica(chance)
                        .ifPresent(replica ->
                                replica.act(
                                        kept.rollout().id(),
                                        new EngineEvent.Requested(
                                                OperatorAction.APPROVE, any(chance), ""),
                                        5));
            }
        }
    }
}
