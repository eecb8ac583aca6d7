package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.plan.PlannedWaves;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.testing.InitPolicy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * One generated rollout: a fleet, its policy, a change, and what else happens meanwhile. An even
 * seed has a fault and an odd one a harmless change; both are drawn from the same fleets.
 *
 * @param skew standard deviation of the logarithm of a source's rate over the hosts
 */
record Scenario(
        long seed,
        int agents,
        double skew,
        Policy policy,
        Pipelines before,
        Change change,
        Disturbances disturbances) {
    /** Seconds between two reports: the default. */
    static final int INTERVAL = 30;

    private static final int MAX_AGENTS = 200;

    /**
     * @param waveSizes for a fleet of so many agents
     */
    record Policy(IntFunction<List<Integer>> waveSizes, int bakeSeconds, int maxConcurrent) {
        static final RolloutPolicy INIT_FILE = InitPolicy.parsed();
        static final Policy INIT =
                new Policy(
                        agents -> PlannedWaves.sizes(INIT_FILE.waves(), agents),
                        (int) INIT_FILE.timing().healthWait().toSeconds(),
                        INIT_FILE.maxConcurrent());

        /** The built-in policy, that of {@code myrctl init}, and two others. */
        static final List<Policy> ALL =
                List.of(
                        new Policy(percents(100), 60, 50),
                        INIT,
                        new Policy(percents(0, 100), 60, Integer.MAX_VALUE),
                        new Policy(percents(5, 25, 100), 300, Integer.MAX_VALUE));

        /**
         * The share of the fleet that has the change after each wave, with at least one agent a
         * wave.
         */
        static IntFunction<List<Integer>> percents(int... percents) {
            return agents -> {
                List<Integer> sizes = new ArrayList<>();
                int assigned = 0;
                for (int percent : percents) {
                    int end =
                            Math.min(
                                    agents,
                                    Math.max(assigned + 1, Math.ceilDiv(percent * agents, 100)));
                    sizes.add(end - assigned);
                    assigned = end;
                }
                return sizes;
            };
        }
    }

    static Scenario of(long seed) {
        Draws draws = new Draws(seed);
        List<ChangeKind> kinds =
                Stream.of(ChangeKind.values())
                        .filter(each -> each.isFault() == (seed % 2 == 0))
                        .toList();
        Draws queues = new Draws(~seed);
        Pipelines before =
                Pipelines.draw(draws)
                        .withQueuesInBytes(queues.chance(0.5) ? queues.logBetween(100, 2_000) : 0);
        return new Scenario(
                seed,
                (int) draws.logBetween(1, MAX_AGENTS + 1),
                draws.between(0, 1.5),
                draws.oneOf(Policy.ALL),
                before,
                Change.draw(draws, kinds.get(Math.floorMod(seed / 2, kinds.size())), before),
                Disturbances.draw(draws, before));
    }

    /** Seconds since the commit on the server's clock. */
    static Instant at(double time) {
        return Instant.ofEpochMilli(1_777_636_800_000L + Math.round(time * 1000));
    }
}
