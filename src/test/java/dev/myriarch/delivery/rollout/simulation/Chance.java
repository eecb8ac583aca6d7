package dev.myriarch.delivery.rollout.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Everything random of a run. Whoever acts has a source of its own, so that leaving out the last
 * disturbances of a run changes nothing before them. Confined to one run.
 */
final class Chance {
    private final SplittableRandom random;

    private Chance(long seed) {
        random = new SplittableRandom(seed);
    }

    static Chance of(long seed, long purpose) {
        return new Chance(new SplittableRandom(seed * 1_000_003 + purpose).nextLong());
    }

    boolean percent(int share) {
        return random.nextInt(100) < share;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    Duration upTo(Duration most) {
        return Duration.ofMillis(random.nextLong(most.toMillis() + 1));
    }

    Duration between(Duration least, Duration most) {
        return least.plus(upTo(most.minus(least)));
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
