package dev.myriarch.week;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Inserts manual pauses and edited freezes after the pushes of a week. It has its own random stream
 * and its own values, so the other steps of a seed do not depend on it.
 */
final class PauseAndFreezeSteps {
    private final SplittableRandom random;
    private final String team;
    private final boolean mayPause;
    private final List<String> steps = new ArrayList<>();

    /**
     * @param mayPause false for a week that must need no operator
     */
    PauseAndFreezeSteps(long seed, String team, boolean mayPause) {
        this.random = new SplittableRandom(seed).split();
        this.team = team;
        this.mayPause = mayPause;
    }

    List<String> insertedInto(List<String> others) {
        for (String step : others) {
            steps.add(step);
            if (step.startsWith("push " + team) && random.nextInt(100) < 35) {
                String fleet = fleetWithRollout(step);
                if (mayPause && random.nextInt(100) < 60) {
                    pause(fleet);
                } else {
                    editFreeze(fleet);
                }
            }
        }
        return List.copyOf(steps);
    }

    /** A shared change starts in staging, and reaches production after the soak. */
    private String fleetWithRollout(String push) {
        String production = team + "-production";
        if (push.contains(production)) {
            return production;
        }
        if (push.contains("-staging") || random.nextBoolean()) {
            return team + "-staging";
        }
        steps.add("await-rollout " + production);
        return production;
    }

    private void pause(String fleet) {
        steps.add("pause " + fleet);
        if (random.nextInt(4) == 0) {
            steps.add((random.nextBoolean() ? "abort " : "rollback ") + fleet);
        }
        for (int commits = random.nextInt(3); commits > 0; commits--) {
            steps.add(random.nextInt(4) == 0 ? "rename " + fleet : edit(fleet));
            steps.add("wait " + random.nextInt(1, 5));
        }
        if (random.nextBoolean()) {
            steps.add("resume " + fleet);
        }
    }

    /** An extension is followed by a wait beyond the first end. */
    private void editFreeze(String fleet) {
        steps.add("freeze " + fleet + " 1");
        if (random.nextBoolean()) {
            steps.add(edit(fleet));
        }
        if (random.nextBoolean()) {
            steps.addAll(List.of("freeze " + fleet + " 2", "wait 6"));
        }
        if (random.nextBoolean()) {
            steps.add("unfreeze " + fleet);
        }
    }

    private String edit(String fleet) {
        return "push %s.%s=v%d"
                .formatted(
                        fleet,
                        List.of("queue", "batch", "retry").get(random.nextInt(3)),
                        100 + steps.size());
    }
}
