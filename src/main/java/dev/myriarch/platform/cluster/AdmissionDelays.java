package dev.myriarch.platform.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * When any replica last held back one kind of traffic from agents. It is not known whose, so every
 * agent that is late with it may be one of them. Thread-safe.
 */
public final class AdmissionDelays {
    private static final Duration CACHED_FOR = Duration.ofSeconds(3);

    private final String key;
    private final KeyValueStore store;
    private final InstantSource clock;
    private volatile Instant recorded = Instant.EPOCH;
    private volatile Cached cached = new Cached(Instant.EPOCH, Instant.MIN);

    private record Cached(Instant last, Instant until) {}

    private AdmissionDelays(String key, KeyValueStore store, InstantSource clock) {
        this.key = key;
        this.store = store;
        this.clock = clock;
    }

    /** Delayed OpAMP connections and messages, which extend the timeouts of rollouts. */
    public static AdmissionDelays ofOpamp(KeyValueStore store, InstantSource clock) {
        return new AdmissionDelays("opamp/admission-delayed-at", store, clock);
    }

    /** Discarded self-telemetry reports, which matter only to the canary analysis. */
    public static AdmissionDelays ofSelfTelemetry(KeyValueStore store, InstantSource clock) {
        return new AdmissionDelays("dataflow/discarded-at", store, clock);
    }

    /** Shares the last delay of this replica, if it is new. One caller at a time. */
    public void record(Instant delayedAt) {
        if (delayedAt.isAfter(recorded)) {
            store.put(key, delayedAt.toString().getBytes(StandardCharsets.US_ASCII));
            recorded = delayedAt;
        }
    }

    /** Accurate to a few seconds; the epoch if no replica has delayed an agent. */
    public Instant last() {
        Instant now = clock.instant();
        Cached known = cached;
        if (!now.isBefore(known.until())) {
            Instant last =
                    store.find(key)
                            .map(text -> Instant.parse(new String(text, StandardCharsets.US_ASCII)))
                            .orElse(Instant.EPOCH);
            known = new Cached(last, now.plus(CACHED_FOR));
            cached = known;
        }
        return known.last();
    }
}
