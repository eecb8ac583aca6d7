package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import java.time.Duration;

/** A change for all simulated agents, in three waves that the canary analysis judges. */
final class RolloutRun {
    private static final long MIN_INTERVAL_SECONDS = 5;

    private RolloutRun() {}

    static Figures measure(SingleReplica.Setup setup, int count) {
        // The analysis counts in reports, so a shorter interval gives the same work in less time.
        Duration interval =
                Duration.ofSeconds(Math.max(MIN_INTERVAL_SECONDS, setup.period().toSeconds() / 4));
        try (SingleReplica replica =
                new SingleReplica(
                        setup,
                        count,
                        new ScaleFleet.Agents(false, true),
                        each -> each.reportEvery(interval))) {
            ScaleFleet fleet = replica.fleet();
            // Below the rate of admission: the simulator's handshakes need as much CPU as the
            // server's.
            fleet.connect(SingleReplica.ADMISSION_RATE / 2);
            fleet.awaitConfigured();
            // Four reports are the baseline of the analysis.
            replica.rest(interval.multipliedBy(2));
            Cpu atRest = replica.cores(interval.multipliedBy(2));

            Cpu before = replica.cpu();
            long start = System.nanoTime();
            fleet.happens(ScaleEvent.CHANGE);
            Cpu used = replica.cpu().minus(before);
            double seconds = (System.nanoTime() - start) / 1e9;
            requirePassed(fleet);
            return new Figures()
                    .put(Figure.AGENTS, count)
                    .put(Figure.SECONDS, seconds)
                    .put(Figure.ROLLOUT_SERVER, Figure.ROLLOUT_DATABASE, used.per(count))
                    .put(
                            Figure.ROLLOUT_ABOVE_REST_SERVER,
                            Figure.ROLLOUT_ABOVE_REST_DATABASE,
                            used.minus(atRest.per(1 / seconds)).per(count));
        }
    }

    /** A rollout also completes without evidence, and then its analysis has done less. */
    private static void requirePassed(ScaleFleet fleet) {
        ApiClient api = fleet.replicas().getFirst().api();
        Value analysis = api.get("/rollouts/" + fleet.database().newestRollout()).at("analysis");
        if (!analysis.at("result").equals(Value.of("passed"))) {
            throw new AssertionError("the canary analysis did not pass: " + Json.write(analysis));
        }
    }
}
