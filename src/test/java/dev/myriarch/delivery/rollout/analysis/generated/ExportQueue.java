package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.fleet.dataflow.ComponentFigures;

/** One exporter of one signal: its queue and its counters. Not thread-safe. */
final class ExportQueue {
    private static final double MAX_REQUESTS = 1_000;

    /** A queue that counts bytes has the settings of the starter blueprint. */
    static final int MAX_BYTES = 256 << 20;

    private static final double BATCH_BYTES = 256 << 10;
    private static final double BATCH_SECONDS = 5;

    /** The batch processor's default timeout makes at most five requests a second. */
    private static final double REQUESTS_PER_SECOND = 5;

    private final double itemBytes;
    private double items;
    private double requests;
    private double sent;
    private double failed;
    private double refused;
    private double lastSent;
    private double lastRate;

    /**
     * @param itemBytes 0 for a queue that counts requests
     */
    ExportQueue(double itemBytes) {
        this.itemBytes = itemBytes;
    }

    /** Requests that do not fit are refused. */
    void offer(double count, double seconds, boolean isOneBatch) {
        double added = Math.min(count, isOneBatch ? 1 : Math.ceil(seconds * REQUESTS_PER_SECOND));
        double fitting = Math.min(added, Math.max(0, MAX_REQUESTS - requests));
        double taken = itemBytes > 0 ? count : added == 0 ? 0 : Math.rint(count * fitting / added);
        requests += fitting;
        items += taken;
        refused += count - taken;
        lastRate = count / seconds;
    }

    /**
     * An exporter sends while items arrive, so only the bytes that the backend leaves need room.
     *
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
        if (itemBytes > 0) {
            double overflow = Math.max(0, items - Math.floor(MAX_BYTES / itemBytes));
            items -= overflow;
            refused += overflow;
        }
    }

    /** The items of the latest step; only an exporter with items has requests in flight. */
    double lastSent() {
        return lastSent;
    }

    /** A queue that counts bytes also holds the batch that it is filling. */
    ComponentFigures figures(int inFlight, Draws draws) {
        if (itemBytes == 0) {
            return new ComponentFigures(
                    0, refused, sent, failed, Math.ceil(requests) + inFlight, MAX_REQUESTS);
        }
        double batch = Math.min(lastRate * BATCH_SECONDS, BATCH_BYTES / itemBytes);
        double queued = items + Math.rint(batch * (inFlight + draws.between(0, 1)));
        ComponentFigures figures =
                new ComponentFigures(
                        0, refused, sent, failed, Math.rint(queued * itemBytes), MAX_BYTES);
        return items == 0 && inFlight == 0 ? figures.withoutRequests() : figures;
    }
}
