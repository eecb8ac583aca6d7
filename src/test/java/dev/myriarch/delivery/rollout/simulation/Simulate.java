package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.simulation.Simulation.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The command behind {@code scripts/checks/simulate}. */
final class Simulate {
    private static final int MOST_FAILURES = 5;

    private static final int ROUND = 1000;

    private Simulate() {}

    /**
     * Either a number of seeds and the one before the first, or {@code --seed N --troubles N} to
     * tell the story of one.
     */
    public static void main(String[] arguments) {
        if (arguments.length == 4) {
            long seed = Long.parseLong(arguments[1]);
            Result result = Simulation.run(seed, Integer.parseInt(arguments[3]), Mind.REAL, true);
            result.story().forEach(System.out::println);
            System.out.println(result.broken().orElse("every rule holds"));
            System.exit(result.broken().isPresent() ? 1 : 0);
        }
        long before = arguments.length > 1 ? Long.parseLong(arguments[1]) : 0;
        long last = before + Long.parseLong(arguments[0]);
        int broken = 0;
        for (long first = before + 1; first <= last; first += ROUND) {
            long count = Math.min(ROUND, last - first + 1);
            List<String> failures = new ArrayList<>(failures(first, count, Mind.REAL));
            for (long seed = first; seed < first + count; seed++) {
                VersionRun.run(seed, VersionRun.Mistake.NONE).ifPresent(failures::add);
            }
            failures.forEach(System.err::println);
            broken += failures.size();
            long seconds =
                    ProcessHandle.current().info().totalCpuDuration().orElseThrow().toSeconds();
            String result = broken == 0 ? "every rule holds" : broken + " broke a rule";
            System.out.printf(
                    Locale.ROOT,
                    "%d of %d runs, %s (%d s of CPU)%n",
                    first + count - 1,
                    last,
                    result,
                    seconds);
            if (failures.size() >= MOST_FAILURES) {
                break;
            }
        }
        System.exit(broken == 0 ? 0 : 1);
    }

    /** What went wrong, with the command that repeats it. */
    static List<String> failures(long first, long count, Mind mind) {
        List<String> failures = new ArrayList<>();
        for (long seed = first; seed < first + count && failures.size() < MOST_FAILURES; seed++) {
            Result result = Simulation.run(seed, Simulation.TROUBLES, mind, false);
            if (result.broken().isPresent()) {
                int troubles = Simulation.shortest(seed, mind);
                failures.add(
                        "%s%n  after %d steps; repeat it with: scripts/checks/simulate --seed %d --troubles %d"
                                .formatted(
                                        Simulation.run(seed, troubles, mind, false)
                                                .broken()
                                                .orElse(result.broken().get()),
                                        result.steps(),
                                        seed,
                                        troubles));
            }
        }
        return failures;
    }
}
