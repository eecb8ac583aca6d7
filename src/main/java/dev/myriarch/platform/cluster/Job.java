package dev.myriarch.platform.cluster;

import java.time.Duration;
import java.util.Objects;

/**
 * Work that repeats.
 *
 * @param name for logs and metrics, lower-case words joined by a dash
 * @param interval from the end of a run to the start of the next
 * @param longestRest the interval after a long run, at most
 */
public record Job(String name, Place place, Duration interval, Duration longestRest, Work work) {
    /** Which replicas run a job. */
    public enum Place {
        LEADER,
        EVERY_REPLICA
    }

    /** One run; an exception is logged and the run repeated after a pause. */
    @FunctionalInterface
    public interface Work {
        void run() throws InterruptedException;
    }

    public Job {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(place, "place");
        Objects.requireNonNull(work, "work");
        if (!interval.isPositive()) {
            throw new IllegalArgumentException("the interval must be positive");
        }
    }

    public static Job onLeader(String name, Duration interval, Work work) {
        return new Job(name, Place.LEADER, interval, interval, work);
    }

    public static Job everywhere(String name, Duration interval, Work work) {
        return new Job(name, Place.EVERY_REPLICA, interval, interval, work);
    }

    /** For work that grows with a fleet: it rests as long as it ran, and so leaves others time. */
    public Job restingUpTo(Duration longest) {
        return new Job(name, place, interval, longest, work);
    }

    Duration restAfter(Duration run) {
        return Duration.ofNanos(
                Math.clamp(run.toNanos(), interval.toNanos(), longestRest.toNanos()));
    }
}
