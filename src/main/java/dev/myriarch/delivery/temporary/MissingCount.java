package dev.myriarch.delivery.temporary;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.time.Duration;
import java.util.Optional;

/**
 * How many records a tap's collector sampled and did not deliver. It follows from the collector's
 * own counters, because the server never sees a record that was too large to send, or a request
 * that a proxy or an outage lost. Immutable.
 *
 * @param missing a lower bound until the state is final
 * @param sampled by the latest report
 * @param gap what the latest report alone shows as missing
 */
public record MissingCount(State state, long missing, long sampled, long gap) {
    static final MissingCount PENDING = new MissingCount(State.PENDING, 0, 0, 0);
    static final MissingCount UNAVAILABLE = new MissingCount(State.UNAVAILABLE, 0, 0, 0);

    static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

    /** After the finish: the last request has timed out, and two reports have followed. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    /** How long after the finish a final report is expected. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    public enum State implements LowerCaseEnum {
        PENDING,
        FINAL,
        UNAVAILABLE
    }

    /**
     * The counters of the tap's branch since the collector started.
     *
     * @param queued waiting or being sent; empty in the last report of a stopping collector
     */
    public record Report(long sampled, long sent, Optional<Long> queued) {}

    /**
     * @param stored can exceed what was sent: the server also stores a request that timed out
     * @param sinceFinish empty while the tap is collecting
     */
    MissingCount after(Report report, long stored, Optional<Duration> sinceFinish) {
        if (state != State.PENDING) {
            return this;
        }
        boolean hasStopped = report.queued.isEmpty();
        boolean isLast =
                sinceFinish
                        .filter(time -> hasStopped || time.compareTo(SETTLE_TIME) >= 0)
                        .isPresent();
        // A restart has reset the counters, or a view drops them.
        if (report.sampled < sampled || (isLast && report.sampled < stored)) {
            return abandoned();
        }
        long delivered = Math.max(report.sent, stored);
        long next = Math.max(0, report.sampled - report.queued.orElse(0L) - delivered);
        // A running collector reads its counters one after another, so a gap must show twice.
        return new MissingCount(
                isLast ? State.FINAL : State.PENDING,
                isLast && hasStopped ? next : Math.min(gap, next),
                report.sampled,
                next);
    }

    /** No final report will follow. */
    MissingCount abandoned() {
        return state == State.PENDING
                ? new MissingCount(State.UNAVAILABLE, missing, sampled, gap)
                : this;
    }
}
