package dev.myriarch.week;

import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Runs the server's jobs on the thread of the test, when it asks for them. */
final class ManualJobs implements JobRunner {
    private final Map<String, Job> jobs = new HashMap<>();

    @Override
    public Started start(Job job) {
        jobs.put(job.name(), job);
        return () -> {};
    }

    void run(String... names) {
        for (String name : names) {
            try {
                Objects.requireNonNull(jobs.get(name), name).work().run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted in job " + name, e);
            }
        }
    }

    @Override
    public void retryFailed() {
        // A job that fails ends the test.
    }

    @Override
    public void close() {
        jobs.clear();
    }
}
