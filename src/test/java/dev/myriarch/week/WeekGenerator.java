package dev.myriarch.week;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws the steps of a week from a seed. Most concern one team, so that they interfere with each
 * other.
 */
final class WeekGenerator {
    private static final int EVENTS = 8;
    private static final List<String> SCALARS = List.of("queue", "batch", "retry");

    private final SplittableRandom random;
    private final String busyTeam;

    /**
     * Whether collectors send their logs, and every fleet has the policy that {@code myrctl init}
     * writes.
     */
    private final boolean isLikeInit;

    /**
     * Whether the week has only events that need no operator, so that invariant 9 applies to all of
     * it.
     */
    private final boolean isHarmless;

    private final List<String> steps = new ArrayList<>();
    private final List<String> values = new ArrayList<>();

    /** Steps that end or continue an earlier one, such as the return of a host. */
    private final List<String> sequels = new ArrayList<>();

    private WeekGenerator(long seed) {
        random = new SplittableRandom(seed);
        busyTeam = random.nextBoolean() ? "web" : "pay";
        isLikeInit = seed % 2 == 0;
        isHarmless = seed % 5 == 0;
    }

    static List<String> steps(long seed) {
        var generator = new WeekGenerator(seed);
        List<String> withPauses =
                new PauseAndFreezeSteps(seed, generator.busyTeam, !generator.isHarmless)
                        .insertedInto(generator.draw());
        List<String> withIncidents =
                new IncidentSteps(seed, generator.busyTeam, generator.isHarmless)
                        .insertedInto(withPauses);
        return new StopSteps(seed, generator.busyTeam, generator.isHarmless)
                .insertedInto(withIncidents);
    }

    private List<String> draw() {
        steps.add(start());
        if (isLikeInit || isHarmless) {
            steps.add("log-outages");
        }
        steps.add("push " + edit(busyTeam, ""));
        for (int event = 0; event < EVENTS; event++) {
            if (!steps.getLast().startsWith("commit") && chance(60)) {
                steps.add("wait " + pick(List.of(1, 2, 3, 4, 5, 6, 8)));
            }
            steps.add(
                    chance(22 * sequels.size())
                            ? sequels.remove(random.nextInt(sequels.size()))
                            : event());
        }
        steps.add("finish");
        return List.copyOf(steps);
    }

    private String start() {
        List<String> words = new ArrayList<>(List.of("start", policy(), policy()));
        if (isLikeInit) {
            words.add("init");
        }
        if (chance(75)) {
            words.add(pick(List.of("all.memoryQueue=on", "all.storedQueue=on")));
        }
        if (chance(50)) {
            words.add("all.variable=on");
        }
        if (chance(30)) {
            words.add(busyTeam + "-staging-policy.checks=on");
        }
        if (chance(50)) {
            words.add(busyTeam + ".redact=v0-initial");
        }
        return String.join(" ", words);
    }

    /** The other team stays unchanged, as the control group of an outage. */
    private String harmlessEvent() {
        return switch (random.nextInt(12)) {
            case 0, 1 -> "push " + edit(busyTeam, "");
            case 2 -> "commit " + edit(busyTeam, "");
            case 3 -> "push " + edit(busyTeam + "-production", "");
            case 4, 5, 6 -> "push " + processor();
            case 7, 8 -> "git-revert " + recentValue();
            case 9, 10 -> then("outage", "recover");
            default -> pick(List.of("leader", "join " + fleet(), "freeze " + fleet()));
        };
    }

    /** Adds, replaces or removes one. */
    private String processor() {
        return busyTeam
                + "."
                + pick(Settings.PROCESSORS)
                + "="
                + (chance(40) ? "" : value(chance(30) ? "-halves" : ""));
    }

    /** A person finds a fault after the checks have passed, undoes it, and later repairs Git. */
    private String unseenFault() {
        String value = value(Fault.GARBLES.suffix());
        steps.add("push " + busyTeam + "." + pick(Settings.PROCESSORS) + "=" + value);
        steps.add("wait " + pick(List.of(5, 10, 14)));
        if (chance(50)) {
            steps.add("push " + edit(busyTeam, ""));
            steps.add("wait " + pick(List.of(1, 5)));
        }
        String production = busyTeam + "-production";
        sequels.add("next " + production);
        return then("undo " + value, pick(List.of("git-revert " + value, "fix " + production)));
    }

    /**
     * Staging is reverted about when production starts the change, and production's backend is
     * down.
     */
    private String withdrawal() {
        steps.add("push " + busyTeam + ".filter=" + value(""));
        steps.add("wait " + random.nextInt(7, 11));
        steps.add(then("outage " + busyTeam + "-production", "recover"));
        steps.add("wait 1");
        return revert(FleetId.of(busyTeam + "-staging"));
    }

    private String event() {
        if (isHarmless) {
            return harmlessEvent();
        }
        return switch (random.nextInt(32)) {
            case 0, 1, 2 -> "push " + edits("");
            case 3, 4 -> "commit " + edits("");
            case 5, 6, 7, 8 ->
                    then(
                            "push " + edits(fault()),
                            pick(
                                    List.of(
                                            "fix " + fleet(),
                                            "next " + fleet(),
                                            "next " + fleet(),
                                            "follow " + fleet() + " " + random.nextInt(6))));
            case 9 -> stagingFirst();
            case 10 -> temporary(pick(List.of("web", "pay")) + ".typo=");
            case 11 -> "freeze " + fleet();
            case 12, 13 -> "git-revert " + recentValue();
            case 14 -> hotfix(fleet().production());
            case 15 -> revert(fleet());
            case 16 -> "rename " + fleet();
            case 17 -> then(("outage " + pick(List.of("", busyTeam, host()))).strip(), "recover");
            case 18 -> "join " + fleet();
            case 19, 20 -> then("die " + host(), "return");
            case 21 -> "leader";
            case 22 -> "follow " + fleet() + " " + random.nextInt(6);
            case 23 -> "pipeline " + fleet() + " " + recentValue();
            case 24 -> "push " + processor();
            case 25 -> then("push-undeclared " + processor(), "next " + fleet());
            case 26 -> unseenFault();
            case 27 ->
                    then(
                            "undo " + recentValue() + (chance(50) ? " " + fleet() : ""),
                            "next " + fleet());
            case 28 ->
                    chance(50)
                            ? "accept " + recentValue()
                            : "promote-commit " + recentValue() + " " + fleet().production();
            case 29 -> "next " + fleet();
            default -> rare(fleet());
        };
    }

    private String rare(FleetId fleet) {
        return switch (random.nextInt(6)) {
            case 0 ->
                    then(
                            "push " + fleet.production() + ".after=",
                            "push " + fleet.production() + ".after=on");
            case 1 -> "promote " + fleet.production();
            case 2 -> "rollback " + fleet;
            case 3 -> "abort " + fleet;
            case 4 -> withdrawal();
            default ->
                    "push "
                            + pick(List.of(fleet.team, fleet.toString()))
                            + "."
                            + pick(SCALARS)
                            + "=";
        };
    }

    private String then(String step, String sequel) {
        sequels.add(sequel);
        return step;
    }

    private String temporary(String key) {
        return then("push " + key + "on", "push " + key);
    }

    private String stagingFirst() {
        FleetId fleet = fleet();
        String setting = "." + pick(SCALARS) + "=" + value(chance(50) ? fault() : "");
        return then("push " + fleet.staging() + setting, "push " + fleet.production() + setting);
    }

    private String hotfix(FleetId fleet) {
        steps.add("push " + edit(fleet.toString(), ""));
        return chance(50)
                ? "hotfix " + fleet + " " + values.getLast()
                : "promote-commit " + values.getLast() + " " + fleet;
    }

    private String revert(FleetId fleet) {
        return then(
                "revert " + fleet,
                pick(
                        List.of(
                                "next " + fleet,
                                "next " + fleet,
                                "follow " + fleet + " 0",
                                "unpin " + fleet)));
    }

    private String policy() {
        return fleet()
                + "-policy."
                + pick(List.of("rollback", "joining", "canary", "restore", "checks"))
                + "=on";
    }

    private String edits(String fault) {
        String others = chance(35) ? edit(file(), "") + " " : "";
        return others + edit(file(), fault);
    }

    private String edit(String file, String fault) {
        String key = pick(SCALARS);
        if (List.of("web", "pay").contains(file) && chance(35)) {
            key = pick(Settings.PROCESSORS);
        } else if (file.contains("-") && fault.isEmpty() && chance(20)) {
            return file + ".zone=" + value("");
        }
        return file + "." + key + "=" + value(fault.isEmpty() && chance(20) ? "-perhost" : fault);
    }

    private String fault() {
        Fault fault = chance(40) ? Fault.DROPS : pick(List.of(Fault.values()));
        if (fault == Fault.KILLS) {
            sequels.add("return");
        }
        return fault.canBeLate() && chance(45)
                ? then(fault.suffix() + "-late", "peak")
                : fault.suffix();
    }

    private String value(String suffix) {
        values.add("v" + (values.size() + 1) + suffix);
        return values.getLast();
    }

    private String recentValue() {
        return pick(values.subList(Math.max(0, values.size() - 4), values.size()));
    }

    private String file() {
        FleetId fleet = fleet();
        return chance(12) ? "all" : pick(List.of(fleet.team, fleet.team, fleet.toString()));
    }

    private FleetId fleet() {
        return chance(75)
                ? FleetId.of(busyTeam + pick(List.of("-staging", "-production")))
                : pick(List.of(FleetId.values()));
    }

    private String host() {
        return fleet() + "-" + random.nextInt(1, 3);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
