package dev.myriarch.app.module;

import dev.myriarch.app.observe.JobMetrics;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.ThreadJobRunner;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.random.RandomGenerator;

/**
 * What decides the order of a server's background work. A simulation replaces it to repeat a run.
 *
 * @param checks runs wave checks and the rounds of the analysis
 * @param rolloutIds for planned rollouts, whose IDs decide which agents go first
 */
public record Scheduling(JobRunner jobs, ExecutorService checks, RandomGenerator rolloutIds) {
    public static Scheduling onThreads(Core core) {
        return new Scheduling(
                new ThreadJobRunner(core.leadership(), new JobMetrics(core.metrics())),
                Executors.newVirtualThreadPerTaskExecutor(),
                new SecureRandom());
    }
}
