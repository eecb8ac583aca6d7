package dev.myriarch.fleet.dataflow.otlp;

import java.time.Instant;
import java.time.InstantSource;

/**
 * When this replica last discarded or lost a report for a reason of its own. A collector's silence
 * since before that time is no evidence against the collector. Thread-safe.
 */
public final class DiscardedReports {
    private final InstantSource clock;
    private volatile Instant last = Instant.EPOCH;

    public DiscardedReports(InstantSource clock) {
        this.clock = clock;
    }

    void add() {
        last = clock.instant();
    }

    /** The epoch if there was none. */
    public Instant last() {
        return last;
    }
}
