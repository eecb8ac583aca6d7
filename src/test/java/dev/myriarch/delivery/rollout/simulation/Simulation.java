package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One run: troubles, then peace, in which every rollout has to come to an end. */
final class Simulation {
    /** Disturbances of a run. */
    static final int TROUBLES = 40;

    private static final int MOST_STEPS = 20_000;
    private static final Duration PEACE = Duration.ofDays(60);
    private static final int PATIENCE = 4;

    private final World world;
    private final Map<RolloutId, Integer> resumed = new HashMap<>();
    private Instant end = Instant.MAX;
    private boolean isOver;
    private long restingSince = -1;
    private int restingRounds;

    private Simulation(World world) {
        this.world = world;
    }

    /**
     * @param story what happened, where it was asked for
     */
    record Result(
            int steps, Optional<String> broken, List<String> story, Set<Situation> situations) {}

    static Result run(long seed, int troubles, Mind mind, boolean isTold) {
        return run(new World(seed, mind, isTold), troubles, isTold);
    }

    static Result run(World world, int troubles, boolean isTold) {
        Simulation simulation = new Simulation(world);
        Optional<String> broken = Optional.empty();
        try {
            simulation.run(troubles);
        } catch (BrokenRule e) {
            broken = Optional.of(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            broken = Optional.of(e + " at " + e.getStackTrace()[0]);
            if (isTold) {
                e.printStackTrace();
            }
        }
        return new Result(world.schedule().done(), broken, world.story(), world.situations());
    }

    /** The fewest disturbances with which the run still fails. */
    static int shortest(long seed, Mind mind) {
        int troubles = 0;
        while (troubles < TROUBLES && run(seed, troubles, mind, false).broken().isEmpty()) {
            troubles++;
        }
        return troubles;
    }

    private void run(int troubles) {
        new Operators(world).commitChange(Chance.of(world.seed(), 1));
        new Troubles(world).begin(0, troubles, this::makePeace);
        while (!isOver && world.schedule().step(end)) {
            BrokenRule.unless(world.schedule().done() < MOST_STEPS, "it never comes to rest");
        }
        world.rules().checkEnd();
    }

    private void makePeace() {
        world.tell(() -> "peace");
        world.setReadOnly(false);
        for (Replica replica : world.replicas()) {
            replica.begin();
            replica.setClock(Duration.ZERO);
            replica.lead(replica.equals(world.replicas().getFirst()));
        }
        end = world.now().plus(PEACE);
        world.stir();
        world.after(world.longestPause().plusHours(2), this::tidy);
    }

    /** An operator who lets everything go on, until nothing is left to do. */
    private void tidy() {
        List<KeptRollout> live = world.store().live();
        // The planner also looks without an event, and may find agents that missed the last one.
        // Twice, because a plan that is still under way keeps the next one from starting.
        restingRounds =
                live.isEmpty() && !world.awaitsCatchUp() && restingSince == world.store().writes()
                        ? restingRounds + 1
                        : 0;
        isOver = restingRounds == 2;
        restingSince = world.store().writes();
        world.stir();
        live.forEach(kept -> {
            RolloutId id = kept.rollout().id();
            BrokenRule.unless(
                    world.git().fleets().contains(kept.rollout().change().fleet()),
                    "the rollout of a deleted fleet does not end");
            switch (kept.rollout().state().status()) {
                case WAITING_APPROVAL -> approve(kept.rollout());
                case PAUSED ->
                        ask(
                                id,
                                resumed.merge(id, 1, Integer::sum) > PATIENCE
                                        ? OperatorAction.ABORT
                                        : DataFlowNotes.pausing(kept.rollout()).isEmpty()
                                                ? OperatorAction.RESUME
                                                : OperatorAction.ACCEPT_FINDING);
                case FAILED -> ask(id, OperatorAction.ABORT);
                default -> {}
            }
        });
        world.after(Duration.ofMinutes(20), this::tidy);
    }

    /** An unknown author blocks every approver. */
    private void approve(Rollout rollout) {
        EngineEvent.Requested request = request(OperatorAction.APPROVE);
        RolloutView view =
                world.store().view(rollout.id(), request, world.surroundings()).orElseThrow();
        boolean isBlocked = ActionRules.refusal(view, request).isPresent();

        ask(rollout.id(), isBlocked ? OperatorAction.ABORT : OperatorAction.APPROVE);
    }

    private static EngineEvent.Requested request(OperatorAction action) {
        return new EngineEvent.Requested(action, Operators.UNINVOLVED, "so be it");
    }

    private void ask(RolloutId id, OperatorAction action) {
        world.replicas().getLast().act(id, request(action), 5);
    }
}
