package dev.myriarch.delivery.rollout.analysis.generated;

import java.util.List;

/**
 * What one source offers to the hosts of a fleet.
 *
 * @param rate items a second on a median host, without bursts; of a job, while it runs
 * @param period seconds between two scrapes or jobs, or the mean between two bursts
 * @param isInStep all hosts have their jobs or bursts at the same time
 * @param noise standard deviation of the logarithm of the rate, which drifts over minutes
 * @param daily amplitude of the daily cycle, as a share of the rate
 */
record Traffic(
        Shape shape,
        long seed,
        double rate,
        double period,
        boolean isInStep,
        double noise,
        double daily) {
    private static final double DAY = 86_400;
    private static final double DRIFT = 120;

    enum Shape {
        STEADY,
        /** A few items a minute. */
        SMALL,
        /** Steady, with bursts of 3 to 20 times the rate that last 10 s to 3 minutes. */
        BURSTS,
        /** Nothing between two jobs of 10 to 60 s. */
        JOB,
        /** The same count in each scrape, the first one a second after the collector's start. */
        SCRAPE
    }

    static Traffic draw(Draws draws, Shape shape) {
        double rate = shape == Shape.SMALL ? draws.logBetween(0.05, 1) : draws.logBetween(2, 2_000);
        double period =
                switch (shape) {
                    case STEADY, SMALL -> 1;
                    case BURSTS -> draws.logBetween(240, 1_800);
                    case JOB -> draws.oneOf(List.of(60.0, 120.0, 300.0, 600.0, 900.0));
                    case SCRAPE -> draws.oneOf(List.of(10.0, 15.0, 30.0, 60.0, 60.0, 120.0));
                };
        boolean isScrape = shape == Shape.SCRAPE;
        return new Traffic(
                shape,
                draws.seed(),
                rate,
                period,
                draws.chance(0.5),
                isScrape ? 0.01 : draws.logBetween(0.03, 0.35),
                isScrape ? 0 : draws.between(0, 0.8));
    }

    /** The expected items of a median host in a period of at most ten seconds. */
    double items(int host, double processStart, double from, double to) {
        long own = seedOf(host);
        long timing = isInStep ? seed : own;
        double seconds =
                switch (shape) {
                    case STEADY, SMALL -> to - from;
                    case BURSTS -> to - from + bursts(timing, from, to);
                    case JOB -> jobSeconds(timing, to) - jobSeconds(timing, from);
                    case SCRAPE ->
                            period * (scrapes(processStart, to) - scrapes(processStart, from));
                };
        double cycle = 1 + daily * Math.sin(2 * Math.PI * (from / DAY + Draws.fixed(seed, -1)));
        return seconds == 0 ? 0 : rate * seconds * cycle * Math.exp(noise * drift(own, from));
    }

    /** The items of bursts in a period, as a multiple of the others. */
    double burstExcess(int host, double from, double to) {
        return shape == Shape.BURSTS
                ? bursts(isInStep ? seed : seedOf(host), from, to) / (to - from)
                : 0;
    }

    private long seedOf(int host) {
        return seed + 7_919L * (host + 1);
    }

    private double scrapes(double processStart, double time) {
        return Math.floor((time - processStart - 1) / period);
    }

    private double jobSeconds(long timing, double time) {
        double length = Math.min(period / 2, 10 + 50 * Draws.fixed(seed, -2));
        double shifted = time + period * Draws.fixed(timing, -3);
        double runs = Math.floor(shifted / period);
        return runs * length + Math.min(length, shifted - runs * period);
    }

    /** Each slot of one period has a burst, at any time in it. */
    private double bursts(long timing, double from, double to) {
        double extra = 0;
        long last = (long) Math.floor(to / period);
        for (long slot = last - 1; slot <= last; slot++) {
            double start = (slot + Draws.fixed(timing + 1, slot)) * period;
            double end = start + 10 * Math.pow(18, Draws.fixed(timing + 2, slot));
            double overlap = Math.min(to, end) - Math.max(from, start);
            if (overlap > 0) {
                extra += overlap * (3 * Math.pow(20 / 3.0, Draws.fixed(timing + 3, slot)) - 1);
            }
        }
        return extra;
    }

    /** Mean 0 and variance 1, with a new value every {@link #DRIFT} seconds. */
    static double drift(long own, double time) {
        double position = time / DRIFT + Draws.fixed(own, -4);
        long slot = (long) Math.floor(position);
        double next = position - (double) slot;
        return Math.sqrt(1 - next) * bell(own, slot) + Math.sqrt(next) * bell(own, slot + 1);
    }

    /** Mean 0 and variance 1, between -3 and 3. */
    static double bell(long own, long slot) {
        return 2
                * (Draws.fixed(own + 4, slot)
                        + Draws.fixed(own + 5, slot)
                        + Draws.fixed(own + 6, slot)
                        - 1.5);
    }
}
