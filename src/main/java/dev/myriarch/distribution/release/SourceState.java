package dev.myriarch.distribution.release;

import dev.myriarch.distribution.release.ReleaseSource.RateLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How the last looks at the source went. All replicas share it, so that a new leader goes on.
 *
 * @param reading what was read and by which rules; with others everything is read anew
 * @param succeededAt when the list was read last
 * @param failingSince the first look that failed after that
 * @param problem why the last look failed; empty when it did not
 * @param nextAt when to look again
 * @param etag of the list
 */
public record SourceState(
        String reading,
        Optional<Instant> triedAt,
        Optional<Instant> succeededAt,
        Optional<Instant> failingSince,
        Optional<String> problem,
        Optional<Instant> nextAt,
        Optional<RateLimit> rateLimit,
        Optional<String> etag) {
    /** Nobody has looked yet. */
    public static final SourceState NEVER =
            new SourceState(
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());

    /** After a failure, and while files of a release are missing that are to come. */
    private static final Duration SOON = Duration.ofMinutes(10);

    /** Where the last looks are kept. Thread-safe. */
    public interface Store {
        SourceState load();

        void save(SourceState state);
    }

    /**
     * Whether to look now.
     *
     * @param wanted what is to be read, and by which rules
     * @param isAsked whether somebody asks for it, who does not have to wait for the time
     */
    boolean isDue(String wanted, boolean isAsked, Instant now) {
        if (rateLimit.filter(limit -> limit.isExhausted(now)).isPresent()) {
            return false;
        }
        return isAsked
                || (!wanted.equals(reading) && problem.isEmpty())
                || nextAt.filter(now::isBefore).isEmpty();
    }

    /** What a look that succeeded leaves behind. */
    record Success(String reading, Optional<String> etag, Optional<RateLimit> rateLimit) {
        /**
         * @param interval between looks
         * @param isUnfinished whether a new release lacks something that is about to come
         */
        SourceState after(Duration interval, boolean isUnfinished, Instant now) {
            return new SourceState(
                    reading,
                    Optional.of(now),
                    Optional.of(now),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(now.plus(isUnfinished ? soon(interval) : interval)),
                    rateLimit,
                    etag);
        }
    }

    /** As if nothing had been read, apart from what people are shown. */
    SourceState forgetting() {
        return new SourceState(
                "",
                triedAt,
                succeededAt,
                failingSince,
                problem,
                nextAt,
                rateLimit,
                Optional.empty());
    }

    SourceState failed(ReleaseSource.Page.Failed failure, Duration interval, Instant now) {
        return new SourceState(
                reading,
                Optional.of(now),
                succeededAt,
                failingSince.or(() -> Optional.of(now)),
                Optional.of(failure.reason()),
                Optional.of(now.plus(soon(interval))),
                failure.rateLimit().or(() -> rateLimit),
                etag);
    }

    private static Duration soon(Duration interval) {
        return interval.compareTo(SOON) < 0 ? interval : SOON;
    }
}
