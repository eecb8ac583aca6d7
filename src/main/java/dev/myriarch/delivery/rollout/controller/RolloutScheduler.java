package dev.myriarch.delivery.rollout.controller;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Runs the planner and the engine after an event, and periodically without one. Any thread may
 * signal an event; one thread at a time calls {@link #run}.
 */
public final class RolloutScheduler {
    private final InstantSource clock;
    private final Step planning;
    private final Step deciding;

    /**
     * @param planEvery how often it plans without an event
     * @param decide says when something is due before {@code decideEvery} is over
     * @param decideEvery how often it decides without an event
     */
    public RolloutScheduler(
            InstantSource clock,
            Runnable plan,
            Duration planEvery,
            Supplier<Optional<Instant>> decide,
            Duration decideEvery) {
        this.clock = clock;
        this.planning =
                new Step(
                        () -> {
                            plan.run();
                            return Optional.empty();
                        },
                        planEvery);
        this.deciding = new Step(decide, decideEvery);
    }

    /** Something happened that may call for another rollout. */
    public void planSoon() {
        planning.asked.set(true);
        deciding.asked.set(true);
    }

    /** Something happened that may let a rollout go on. */
    public void decideSoon() {
        deciding.asked.set(true);
    }

    /**
     * Does what is due. One fleet that cannot be planned must not hold up the rollouts of the
     * others, so a failure of the planner is thrown only after the decisions.
     */
    public void run() {
        Instant now = clock.instant();
        try {
            planning.run(now);
        } finally {
            deciding.run(now);
        }
    }

    /** What fails is due again at once: the job pauses by itself after a failure. */
    private static final class Step {
        private final Supplier<Optional<Instant>> work;
        private final Duration interval;
        private final AtomicBoolean asked = new AtomicBoolean(true);

        /** Only the round uses it. */
        private Instant next = Instant.MIN;

        Step(Supplier<Optional<Instant>> work, Duration interval) {
            this.work = work;
            this.interval = interval;
        }

        void run(Instant now) {
            if (asked.getAndSet(false) || !now.isBefore(next)) {
                next = Instant.MIN;
                Instant latest = now.plus(interval);
                next = work.get().filter(latest::isAfter).orElse(latest);
            }
        }
    }
}
