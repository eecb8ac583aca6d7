package dev.myriarch.sim.agent;

import java.util.UUID;

/**
 * Reproducible random numbers: the same seed, host and subject always give the same number,
 * regardless of the order of calls.
 */
public record SeededRandom(long seed) {
    /**
     * @param subject what is decided, such as the hash of a configuration
     * @return from 0 up to but not including 1
     */
    public double roll(UUID host, String subject) {
        long mixed = mix(seed ^ mix(host.getMostSignificantBits()));
        mixed = mix(mixed ^ host.getLeastSignificantBits());
        mixed = mix(mixed ^ subject.hashCode());
        return (mixed >>> 11) * 0x1.0p-53;
    }

    /** The finalizer of SplittableRandom: every bit of the input changes half of the result. */
    private static long mix(long value) {
        long z = value + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
