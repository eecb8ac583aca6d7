package dev.myriarch.sim;

import java.time.Duration;

/** Takes hosts offline for a while, as often as their groups say. */
final class Churn {
    private static final Duration STEP = Duration.ofSeconds(5);
    private static final double STEPS_A_MINUTE = 12;

    private static final Duration SHORTEST = Duration.ofSeconds(20);
    private static final Duration LONGEST = Duration.ofMinutes(3);

    private Churn() {}

    static void start(Simulation simulation) {
        boolean wanted = simulation.hosts().stream().anyMatch(host -> rate(host) > 0);
        if (wanted) {
            next(simulation);
        }
    }

    private static double rate(SimulatedHost host) {
        return host.host().group().behavior().failures().offlineChurn();
    }

    private static void next(Simulation simulation) {
        simulation
                .scheduler()
                .set(
                        simulation.clock().instant().plus(STEP),
                        () -> {
                            if (simulation.isClosed()) {
                                return;
                            }
                            for (SimulatedHost host : simulation.hosts()) {
                                if (simulation.chance() < rate(host) / STEPS_A_MINUTE) {
                                    double part = simulation.chance();
                                    long more = (long) (part * LONGEST.minus(SHORTEST).toMillis());
                                    host.cut(SHORTEST.plusMillis(more));
                                }
                            }
                            next(simulation);
                        });
    }
}
