package dev.myriarch.delivery.rollout.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;

/** What happens next. Time passes only from one step to the next. Confined to one run. */
final class Schedule {
    private final PriorityQueue<Step> steps =
            new PriorityQueue<>(Comparator.comparing(Step::at).thenComparingInt(Step::number));
    private Instant now;
    private int planned;
    private int done;

    /**
     * @param number keeps the order of steps at the same time
     */
    private record Step(Instant at, int number, Runnable what) {}

    Schedule(Instant start) {
        now = start;
    }

    Instant now() {
        return now;
    }

    /** Steps so far. */
    int done() {
        return done;
    }

    void after(Duration time, Runnable what) {
        at(now.plus(time), what);
    }

    void at(Instant time, Runnable what) {
        steps.add(new Step(time.isBefore(now) ? now : time, planned++, what));
    }

    /** False when nothing is left to happen before {@code end}. */
    boolean step(Instant end) {
        Step next = steps.peek();
        if (next == null || next.at().isAfter(end)) {
            return false;
        }
        steps.remove();
        now = next.at();
        done++;
        next.what().run();
        return true;
    }
}
