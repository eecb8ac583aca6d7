package dev.myriarch.delivery.preview;

import dev.myriarch.lib.base.Bulkhead;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Limits the concurrency and the duration of the renderings that API requests cause on a replica.
 * Thread-safe.
 */
public final class RenderLimiter {
    /** After that no further template is evaluated; one alone takes at most as long. */
    private static final Duration MAX_DURATION = Duration.ofSeconds(5);

    /** Each may hold some megabytes and keep a processor busy. */
    private static final int MAX_CONCURRENT = 2;

    private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(5);

    private final Bulkhead bulkhead = new Bulkhead(MAX_CONCURRENT, ACQUIRE_TIMEOUT);
    private final InstantSource clock;

    public RenderLimiter(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * @param rendering is notified when its time limit expires
     * @throws dev.myriarch.lib.base.MyriarchException when others take too long, or the server
     *     stops
     */
    public <T> T take(Function<BooleanSupplier, T> rendering) {
        return bulkhead.take(() -> {
            Instant end = clock.instant().plus(MAX_DURATION);
            return rendering.apply(() -> clock.instant().isAfter(end));
        });
    }
}
