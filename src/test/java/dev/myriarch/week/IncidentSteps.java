package dev.myriarch.week;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Inserts two incidents into a week: harm that the checks of a rollout see too late, or not at all.
 * It has its own random stream and its own values, so the other steps of a seed do not depend on
 * it.
 */
final class IncidentSteps {
    /** Not {@code secrets}, which doubles the size of every configuration. */
    private static final List<Mask> KINDS = List.of(Mask.EMAILS, Mask.CARDS, Mask.PINS);

    private static final List<String> SCALARS = List.of("queue", "batch", "retry");

    private final SplittableRandom random;
    private final String team;
    private final boolean isHarmless;
    private final List<String> steps = new ArrayList<>();

    /** What the mask finds in Git, unless a {@code git revert} has changed it. */
    private final Set<Mask> mask = EnumSet.noneOf(Mask.class);

    private int number = 200;

    /**
     * @param isHarmless whether the week must need no operator
     */
    IncidentSteps(long seed, String team, boolean isHarmless) {
        this.random = new SplittableRandom(seed).split().split();
        this.team = team;
        this.isHarmless = isHarmless;
    }

    /** The first incident often comes at once, because later the fleets may be blocked. */
    List<String> insertedInto(List<String> others) {
        int first = chance(60) ? 0 : random.nextInt(others.size() / 2);
        int second = random.nextInt(others.size() / 2, others.size());
        boolean hasMasks = chance(55);
        if (hasMasks && chance(65)) {
            mask.addAll(chance(50) ? List.of(Mask.EMAILS) : List.of(Mask.EMAILS, pick(KINDS)));
        }
        steps.add(others.getFirst() + (mask.isEmpty() ? "" : " " + maskEdit()));
        for (int i = 1; i < others.size(); i++) {
            if (i == Math.max(first, others.get(1).equals("log-outages") ? 2 : 1) || i == second) {
                incident(hasMasks && chance(80));
            }
            steps.add(others.get(i));
        }
        return List.copyOf(steps);
    }

    private void incident(boolean isAboutMasks) {
        if (isAboutMasks) {
            switch (random.nextInt(isHarmless ? 5 : 7)) {
                case 0, 1 -> sourceBeforeItsMask();
                case 2, 3 -> weakenedMask();
                case 4 -> editedPattern();
                case 5 -> bypassedMask();
                default -> undoBelowAMask();
            }
        } else {
            switch (random.nextInt(isHarmless ? 1 : 3)) {
                case 0 -> exporterInAnOutage();
                case 1 -> unseenRollback();
                default -> curedFault();
            }
        }
    }

    private void sourceBeforeItsMask() {
        Mask kind = pick(KINDS);
        steps.add("push " + team + ".source=" + value("-" + kind));
        pass(1, 7);
        sometimes(25, unrelatedCommit());
        widenMask(kind);
        pass(1, 9);
        if (chance(20)) {
            steps.add("git-revert " + Mask.value(mask));
        }
    }

    private void widenMask(Mask kind) {
        mask.add(kind);
        if (Mask.PATTERNS.containsAll(mask)) {
            mask.add(Mask.EMAILS);
        }
        steps.add("push " + maskEdit());
    }

    private void weakenedMask() {
        if (mask.isEmpty()) {
            widenMask(pick(KINDS));
            pass(4, 13);
        }
        mask.remove(pick(List.copyOf(mask)));
        if (Mask.PATTERNS.containsAll(mask) || chance(20)) {
            mask.clear();
        }
        pushLoss(maskEdit());
    }

    /** The number of patterns stays the same. */
    private void editedPattern() {
        if (!mask.contains(Mask.PINS)) {
            widenMask(Mask.PINS);
            pass(4, 13);
        }
        mask.remove(Mask.PINS);
        mask.add(Mask.CODES);
        pushLoss(maskEdit());
    }

    private void bypassedMask() {
        if (mask.isEmpty()) {
            widenMask(pick(KINDS));
            pass(4, 13);
        }
        pushLoss(team + ".bypass=" + value(""));
    }

    private void pushLoss(String edit) {
        steps.add((isHarmless || chance(30) ? "push " : "push-undeclared ") + edit);
        pass(1, 6);
        sometimes(40, unrelatedCommit());
        sometimes(isHarmless ? 0 : 50, "next " + team + "-staging");
    }

    /** The undo also takes back the mask, and the pin must end with the repair of Git. */
    private void undoBelowAMask() {
        String value = value(Fault.GARBLES.suffix());
        steps.add("push " + team + "." + pick(Settings.PROCESSORS) + "=" + value);
        pass(1, 6);
        widenMask(pick(KINDS));
        pass(5, 15);
        steps.add("undo " + value);
        pass(1, 4);
        sometimes(40, unrelatedCommit());
        steps.add(chance(60) ? "git-revert " + value : "fix " + team + "-production");
    }

    private void exporterInAnOutage() {
        String file = pick(List.of(team, team + "-staging", team + "-production"));
        String fault = isHarmless || chance(40) ? "" : Fault.DROPS.suffix();
        steps.add(isHarmless || chance(70) ? "outage" : "outage " + team);
        pass(1, 5);
        steps.add("push " + file + "." + pick(SCALARS) + "=" + value(fault));
        pass(2, 7);
        if (chance(30)) {
            steps.add("push " + team + ".filter=" + value(""));
            pass(1, 4);
        }
        steps.add("recover");
    }

    private void unseenRollback() {
        String fleet = team + pick(List.of("-staging", "-production"));
        String value = value(Fault.GARBLES.suffix());
        steps.add("push " + pick(List.of(team, fleet)) + "." + pick(SCALARS) + "=" + value);
        steps.add("await-rollout " + fleet);
        sometimes(60, "wait " + random.nextInt(1, 6));
        steps.add("rollback " + fleet);
        sometimes(70, "wait " + random.nextInt(1, 4));
        sometimes(20, pick(List.of("leader", "join " + fleet, "rename " + fleet)));
        steps.add("push " + pick(List.of(team, fleet)) + "." + pick(SCALARS) + "=" + value(""));
        pass(2, 10);
        sometimes(60, pick(List.of("git-revert " + value, "next " + fleet, "resume " + fleet)));
    }

    /** If the cure is for staging alone, production must not get the fault without it. */
    private void curedFault() {
        int key = random.nextInt(SCALARS.size());
        Fault fault = pick(List.of(Fault.DROPS, Fault.DROPS, Fault.CRASHES, Fault.REJECTED));
        boolean isLate = fault.canBeLate() && chance(40);
        String value = value(fault.suffix() + (isLate ? "-late" : ""));
        String cure = "." + SCALARS.get((key + 1) % SCALARS.size()) + "=" + value("-cures");
        steps.add("push " + team + "." + SCALARS.get(key) + "=" + value);
        if (isLate) {
            pass(3, 6);
            steps.add("peak");
        }
        pass(2, 6);
        sometimes(25, unrelatedCommit());
        boolean isShared = chance(35);
        steps.add("push " + team + (isShared ? "" : "-staging") + cure);
        pass(4, 13);
        sometimes(isShared ? 0 : 50, "push " + team + "-production" + cure);
    }

    private String maskEdit() {
        return team + ".mask=" + Mask.value(mask);
    }

    private String unrelatedCommit() {
        return "push " + team + "." + pick(List.of("batch", "filter")) + "=" + value("");
    }

    private void pass(int minTicks, int tickLimit) {
        steps.add("wait " + random.nextInt(minTicks, tickLimit));
    }

    private void sometimes(int percent, String step) {
        if (chance(percent)) {
            steps.add(step);
        }
    }

    private String value(String suffix) {
        return "v" + ++number + suffix;
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
