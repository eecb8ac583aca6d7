package dev.myriarch.delivery.preview;

import dev.myriarch.lib.base.Bulkhead;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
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

    /** A request that has run for this long fails instead of planning the next fleet. */
    private static final Duration MAX_REQUEST_DURATION = Duration.ofSeconds(20);

    /** What the renderings of all fleets share in {@link #takeShare}. */
    private static final Duration SHARED_DURATION = Duration.ofSeconds(6);

    /** The hosts that {@link #takeShare} allows however short the share is. */
    private static final int MIN_HOSTS = 3;

    private final Bulkhead bulkhead = new Bulkhead(MAX_CONCURRENT, ACQUIRE_TIMEOUT);
    private final InstantSource clock;

    public RenderLimiter(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * @param rendering is notified when its time limit expires
     * @throws MyriarchException when others take too long, or the server stops
     */
    public <T> T take(Function<BooleanSupplier, T> rendering) {
        return bulkhead.take(() -> {
            Instant end = clock.instant().plus(MAX_DURATION);
            return rendering.apply(() -> clock.instant().isAfter(end));
        });
    }

    /**
     * For one of several fleets of an urgent action, whose answer must not take longer with more
     * hosts. The rendering asks once for each host.
     */
    public <T> T takeShare(int fleets, Function<BooleanSupplier, T> rendering) {
        return take(isOver -> {
            Instant end = clock.instant().plus(SHARED_DURATION.dividedBy(fleets));
            var hosts = new AtomicInteger();
            return rendering.apply(() ->
                    hosts.incrementAndGet() > MIN_HOSTS
                            && (isOver.getAsBoolean() || clock.instant().isAfter(end)));
        });
    }

    /**
     * For an action that needs no diff: on a busy server, the rendering runs with its time limit
     * already expired.
     */
    public <T> T takeOrExpire(Function<BooleanSupplier, T> rendering) {
        try {
            return take(rendering);
        } catch (MyriarchException e) {
            if (e.code() != ErrorCode.TOO_MANY_REQUESTS) {
                throw e;
            }
            return rendering.apply(() -> true);
        }
    }

    /**
     * Gives all calls of the planner one time limit, from now. A later call throws, because a plan
     * without a diff would miss lost masking.
     */
    public <T> Function<String, T> acrossFleets(Function<String, T> planner) {
        Instant end = clock.instant().plus(MAX_REQUEST_DURATION);
        return fleet -> {
            if (clock.instant().isAfter(end)) {
                throw new MyriarchException(
                        ErrorCode.PRECONDITION_FAILED,
                        "the plan reached its limit of %d seconds before fleet %s, and nothing was changed; name fewer fleets with myrctl's --fleet"
                                .formatted(MAX_REQUEST_DURATION.toSeconds(), fleet));
            }
            return planner.apply(fleet);
        };
    }
}
