package dev.myriarch.fleet.dataflow;

/**
 * What a component did with one signal: items per second, except in a {@link MetricsReport}, which
 * has counts. Items are log records, data points, spans or profile samples.
 *
 * @param accepted by a receiver, or passed to a processor
 * @param refused by a receiver because the pipeline rejected them, or by an exporter's full queue
 * @param sent by an exporter, or passed on by a processor
 * @param failed in a receiver, or in an exporter after its retries or by a partial success
 * @param queueSize of an exporter at the end of the period, in the unit of its queue
 * @param isBatching whether the queue only holds a batch that is still filling: it is not empty,
 *     and no request is in flight. False when the collector is too old to report requests.
 * @param hasSilentLoss whether {@code failed} includes items that the exporter did not report
 */
public record ComponentFigures(
        double accepted,
        double refused,
        double sent,
        double failed,
        double queueSize,
        double queueCapacity,
        boolean isBatching,
        boolean hasSilentLoss) {
    public static final ComponentFigures ZERO = new ComponentFigures(0, 0, 0, 0, 0, 0);

    /** A queue that counts bytes or items is full as soon as the next request does not fit. */
    private static final double FULL_SHARE = 0.9;

    public ComponentFigures(
            double accepted,
            double refused,
            double sent,
            double failed,
            double queueSize,
            double queueCapacity) {
        this(accepted, refused, sent, failed, queueSize, queueCapacity, false, false);
    }

    public double lost() {
        return refused + failed;
    }

    /** Whether any item went through the component, or was lost in it. */
    public boolean hasItems() {
        return accepted + sent + lost() > 0;
    }

    public boolean isFull() {
        return queueCapacity > 0 && queueSize >= FULL_SHARE * queueCapacity;
    }

    /** The sum is batching if each of its queues that is not empty is. */
    public ComponentFigures plus(ComponentFigures other) {
        return new ComponentFigures(
                accepted + other.accepted,
                refused + other.refused,
                sent + other.sent,
                failed + other.failed,
                queueSize + other.queueSize,
                queueCapacity + other.queueCapacity,
                (isBatching || other.isBatching) && !isSending() && !other.isSending(),
                hasSilentLoss || other.hasSilentLoss);
    }

    private boolean isSending() {
        return queueSize > 0 && !isBatching;
    }

    /** These figures of an exporter that has no request in flight. */
    public ComponentFigures withoutRequests() {
        return new ComponentFigures(
                accepted,
                refused,
                sent,
                failed,
                queueSize,
                queueCapacity,
                queueSize > 0,
                hasSilentLoss);
    }

    /** An exporter counts the items that its backend rejected as sent. */
    ComponentFigures withRejected(double items) {
        return new ComponentFigures(
                accepted,
                refused,
                Math.max(0, sent - items),
                failed + items,
                queueSize,
                queueCapacity,
                isBatching,
                hasSilentLoss);
    }

    ComponentFigures withSilentLoss(double items) {
        return new ComponentFigures(
                accepted,
                refused,
                sent,
                failed + items,
                queueSize,
                queueCapacity,
                isBatching,
                true);
    }

    ComponentFigures times(double factor) {
        return new ComponentFigures(
                accepted * factor,
                refused * factor,
                sent * factor,
                failed * factor,
                queueSize * factor,
                queueCapacity * factor,
                isBatching,
                hasSilentLoss);
    }

    ComponentFigures withQueueOf(ComponentFigures other) {
        return new ComponentFigures(
                accepted,
                refused,
                sent,
                failed,
                other.queueSize,
                other.queueCapacity,
                other.isBatching,
                hasSilentLoss);
    }

    /** The growth of the counts since an earlier report. */
    ComponentFigures since(ComponentFigures earlier) {
        return new ComponentFigures(
                growth(earlier.accepted, accepted),
                growth(earlier.refused, refused),
                growth(earlier.sent, sent),
                growth(earlier.failed, failed),
                queueSize,
                queueCapacity,
                isBatching,
                hasSilentLoss);
    }

    /** A counter that fell was reset, and has counted from zero since. */
    static double growth(double earlier, double later) {
        return later < earlier ? later : later - earlier;
    }
}
