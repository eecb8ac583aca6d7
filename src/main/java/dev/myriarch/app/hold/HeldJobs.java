package dev.myriarch.app.hold;

import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Skips the leader's jobs during a hold. The jobs of every replica only keep that replica's own
 * state current. Thread-safe.
 */
final class HeldJobs implements JobRunner {
    /** Refused requests are audited, and their entries must be chained. */
    private static final Set<String> ALLOWED = Set.of("audit-chain");

    private final JobRunner runner;
    private final BooleanSupplier isHeld;
    private final Map<String, Started> started = new ConcurrentHashMap<>();
    private final Set<String> skipped = ConcurrentHashMap.newKeySet();

    HeldJobs(JobRunner runner, BooleanSupplier isHeld) {
        this.runner = runner;
        this.isHeld = isHeld;
    }

    @Override
    public Started start(Job job) {
        if (job.place() == Job.Place.EVERY_REPLICA || ALLOWED.contains(job.name())) {
            return runner.start(job);
        }
        Started handle =
                runner.start(
                        new Job(
                                job.name(),
                                job.place(),
                                job.interval(),
                                job.longestRest(),
                                () -> run(job)));
        started.put(job.name(), handle);
        return handle;
    }

    private void run(Job job) throws InterruptedException {
        if (isHeld.getAsBoolean()) {
            skipped.add(job.name());
        } else {
            job.work().run();
        }
    }

    /** Runs the jobs that missed a run, without waiting for their interval. */
    void runSkipped() {
        started.forEach((name, handle) -> {
            if (skipped.remove(name)) {
                handle.runNow();
            }
        });
    }

    @Override
    public void retryFailed() {
        runner.retryFailed();
    }

    @Override
    public void close() {
        runner.close();
    }
}
