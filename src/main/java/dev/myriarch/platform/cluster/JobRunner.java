package dev.myriarch.platform.cluster;

import java.time.Duration;

/**
 * Repeats jobs until it is closed. Jobs of the leader run only while this replica leads.
 * Thread-safe.
 */
public interface JobRunner extends AutoCloseable {
    /** Is notified of each run, for metrics; must return quickly. */
    @FunctionalInterface
    interface Observer {
        void ended(String job, boolean succeeded, Duration took);
    }

    /** Handle of a started job. */
    interface Started {
        /** Lets the job run now, or once more when it is running. */
        void runNow();
    }

    /** Starts a job; its first run is at once. */
    Started start(Job job);

    /** Runs every job whose last run failed, without waiting for the end of its backoff. */
    void retryFailed();

    @Override
    void close();
}
