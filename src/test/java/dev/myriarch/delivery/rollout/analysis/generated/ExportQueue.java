package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.fleet.dataflow.ComponentFigures;

/** One exporter of one signal: its queue and its counters. Not thread-safe. */
final class ExportQueue {
    private static final double CAPACITY = 1_000;

    /** The batch processor's default timeout makes at most five requests a second. */
    private static final double REQUESTS_PER_SECOND = 5;

    private double items;
    private double requests;
    private double sent;
    private double failed;
    private double refused;
    private double lastSent;

    /** Items that do not fit are refused. */
    void offer(double count, double seconds, boolean isOneBatch) {
        double added = Math.min(count, isOneBatch ? 1 : Math.ceil(seconds * REQUESTS_PER_SECOND));
        double fitting = Math.min(added, Math.max(0, CAPACITY - requests));
        double taken = added == 0 ? 0 : Math.rint(count * fitting / added);
        requests += fitting;
        items += taken;
        refused += count - taken;
    }

    /**
     * @param limit the most items that the backend takes
     * @param lostShare of those
     */
    void send(double limit, double lostShare, Draws draws) {
        double count = Math.min(items, limit);
        lastSent = count;
        if (count > 0) {
            double lost = draws.share(count, lostShare);
            requests *= 1 - count / items;
            items -= count;
            sent += count - lost;
            failed += lost;
        }
    }

    /** The items of the latest step; only an exporter with items has requests in flight. */
    double lastSent() {
        return lastSent;
    }

    ComponentFigures figures(int inFlight) {
        return new ComponentFigures(
                0, refused, sent, failed, Math.ceil(requests) + inFlight, CAPACITY);
    }
}
