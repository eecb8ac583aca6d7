package dev.myriarch.platform.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * When any replica last delayed an agent's connection or report, or discarded its self-telemetry.
 * It is not known whose, so every agent that is offline or late may be one of those that wait.
 * Thread-safe.
 */
public final class AdmissionDelays {
    private static final String KEY = "opamp/admission-delayed-at";
    private static final Duration CACHED_FOR = Duration.ofSeconds(3);

    private final KeyValueStore store;
    private final InstantSource clock;
    private volatile Instant recorded = Instant.EPOCH;
    private volatile Cached cached = new Cached(Instant.EPOCH, Instant.MIN);

    private record Cached(Instant last, Instant until) {}

    public AdmissionDelays(KeyValueStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Shares the last delay of this replica, if it is new. One caller at a time. */
    public void record(Instant delayedAt) {
        if (delayedAt.isAfter(recorded)) {
            store.put(KEY, delayedAt.toString().getBytes(StandardCharsets.US_ASCII));
            recorded = delayedAt;
        }
    }

    /** Accurate to a few seconds; the epoch if no replica has delayed an agent. */
    public Instant last() {
        Instant now = clock.instant();
        Cached known = cached;
        if (!now.isBefore(known.until())) {
            Instant last =
                    store.find(KEY)
                            .map(text -> Instant.parse(new String(text, StandardCharsets.US_ASCII)))
                            .orElse(Instant.EPOCH);
            known = new Cached(last, now.plus(CACHED_FOR));
            cached = known;
        }
        return known.last();
    }
}
