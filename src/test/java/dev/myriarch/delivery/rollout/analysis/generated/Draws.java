package dev.myriarch.delivery.rollout.analysis.generated;

import java.util.List;
import java.util.SplittableRandom;

/** The distributions of the generator. Not thread-safe. */
final class Draws {
    private final SplittableRandom random;

    Draws(long seed) {
        random = new SplittableRandom(mix(seed));
    }

    long seed() {
        return random.nextLong();
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    int below(int limit) {
        return random.nextInt(limit);
    }

    double between(double low, double high) {
        return random.nextDouble(low, high);
    }

    /** Each order of magnitude is as likely as the next. */
    double logBetween(double low, double high) {
        return Math.exp(between(Math.log(low), Math.log(high)));
    }

    double logNormal(double sigma) {
        return Math.exp(sigma * random.nextGaussian());
    }

    <T> T oneOf(List<T> all) {
        return all.get(below(all.size()));
    }

    double poisson(double mean) {
        if (mean > 20) {
            return Math.max(0, Math.rint(mean + Math.sqrt(mean) * random.nextGaussian()));
        }
        int count = 0;
        for (double sum = random.nextExponential(); sum < mean; sum += random.nextExponential()) {
            count++;
        }
        return count;
    }

    /** The items of {@code count} that are each hit with this probability. */
    double share(double count, double probability) {
        double exact = count * probability;
        return Math.floor(exact) + (chance(exact - Math.floor(exact)) ? 1 : 0);
    }

    /** As {@link #share}, with the variance that independent items have. */
    double binomial(double count, double probability) {
        if (count > 100) {
            double deviation = Math.sqrt(count * probability * Math.max(0, 1 - probability));
            return Math.clamp(
                    Math.rint(count * probability + deviation * random.nextGaussian()), 0, count);
        }
        int hits = 0;
        for (int item = 0; item < count; item++) {
            hits += chance(probability) ? 1 : 0;
        }
        return hits;
    }

    /** A uniform number that depends only on the arguments, so not on when it is asked for. */
    static double fixed(long seed, long index) {
        return (mix(seed + mix(index)) >>> 11) * 0x1.0p-53;
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long value) {
        long bits = value + 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
