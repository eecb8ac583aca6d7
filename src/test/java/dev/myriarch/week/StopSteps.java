package dev.myriarch.week;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Inserts a stopped change into a week, and then the events that could bring it back. It has its
 * own random stream and its own values, so the other steps of a seed do not depend on it.
 */
final class StopSteps {
    private static final List<String> SCALARS = List.of("queue", "batch", "retry");
    private static final List<Fault> FAULTS = List.of(Fault.CRASHES, Fault.REJECTED, Fault.DROPS);

    private final SplittableRandom random;
    private final FleetId fleet;
    private final boolean isHarmless;
    private final List<String> steps = new ArrayList<>();

    /** Those of the stopped commits. */
    private final List<String> values = new ArrayList<>();

    private int number = 300;

    /**
     * @param isHarmless whether the week must need no operator, and so gets the events alone
     */
    StopSteps(long seed, String team, boolean isHarmless) {
        this.random = new SplittableRandom(seed).split().split().split();
        this.fleet = FleetId.of(team + pick(List.of("-staging", "-production")));
        this.isHarmless = isHarmless;
    }

    /** The stop often comes first, because later the fleets may be blocked. */
    List<String> insertedInto(List<String> others) {
        int first = others.get(1).equals("log-outages") ? 2 : 1;
        int at = chance(65) ? first : random.nextInt(first, others.size());
        steps.addAll(others.subList(0, at));
        if (chance(50)) {
            addToFirstCommit("all.pod=on");
        }
        if (isHarmless) {
            steps.add("push " + editOfSomeHosts(""));
            pass(1, 5);
            steps.add("renderer");
        } else {
            stop();
            for (int events = random.nextInt(2, 5); events > 0; events--) {
                event();
            }
            if (chance(70)) {
                steps.add(pick(List.of("git-revert " + values.getLast(), "next " + fleet)));
                steps.add(pick(List.of("wait 2", "resume " + fleet)));
            }
        }
        steps.addAll(others.subList(at, others.size()));
        return List.copyOf(steps);
    }

    private void stop() {
        String verb = pick(List.of("pause", "abort", "abort", "rollback", "rollback", "undo", ""));
        boolean isAutomatic = verb.isEmpty() || chance(15);
        if (isAutomatic && chance(70)) {
            addToFirstCommit(fleet + "-policy.rollback=on");
        }
        if (chance(35)) {
            steps.add("commit " + edit(""));
            values.add("v" + number);
        }
        String suffix =
                isAutomatic ? pick(FAULTS).suffix() : chance(75) ? Fault.GARBLES.suffix() : "";
        steps.add("push " + edit(suffix));
        values.add("v" + number + suffix);
        steps.add("await-rollout " + fleet);
        if (isAutomatic) {
            pass(3, 5);
            return;
        }
        if (chance(35)) {
            pass(1, 4);
        }
        steps.add(verb + " " + (verb.equals("undo") ? values.getLast() : fleet));
    }

    private void event() {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> steps.add("push " + editOfSomeHosts(""));
            case 3, 4, 5 -> steps.add("push " + editOfAllHosts(""));
            case 6 -> steps.add("git-revert " + values.getFirst());
            case 7, 8 -> steps.add("replace " + fleet);
            case 9, 10 -> steps.add("renderer");
            default -> steps.add(pick(List.of("rename ", "join ")) + fleet);
        }
        pass(1, steps.getLast().contains(fleet.team + ".") ? 10 : 4);
    }

    private String edit(String suffix) {
        return chance(40) ? editOfSomeHosts(suffix) : editOfAllHosts(suffix);
    }

    private String editOfAllHosts(String suffix) {
        return chance(30)
                ? fleet.team + "." + pick(Settings.PROCESSORS) + "=" + value(suffix)
                : pick(List.of(fleet.team, fleet.toString()))
                        + "."
                        + pick(SCALARS)
                        + "="
                        + value(suffix);
    }

    /** Any subset but the empty one. */
    private String editOfSomeHosts(String suffix) {
        if (hosts() == 1 || chance(15)) {
            steps.add("join " + fleet);
        }
        int hosts = Math.min(hosts(), Settings.ZONES.size());
        int subset = random.nextInt(1, 1 << hosts);
        return IntStream.range(0, hosts)
                .filter(host -> (subset >> host & 1) == 1)
                .mapToObj(host -> fleet + "." + Settings.ZONES.get(host) + "=" + value(suffix))
                .collect(Collectors.joining(" "));
    }

    private int hosts() {
        List<String> additions = List.of("join " + fleet, "replace " + fleet);
        return fleet.initialHosts() + (int) steps.stream().filter(additions::contains).count();
    }

    private void addToFirstCommit(String edit) {
        steps.set(0, steps.getFirst() + " " + edit);
    }

    private void pass(int minTicks, int tickLimit) {
        steps.add("wait " + random.nextInt(minTicks, tickLimit));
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
