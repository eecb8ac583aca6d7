package dev.myriarch.fleet.gitops.sync;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * The commit that a forge told of last, until a sync has found it. Forges tell of a push before all
 * of their servers know it, so the first fetch may see nothing new. Thread-safe.
 */
public final class AwaitedCommit {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Predicate<String> isFound;
    private final AtomicReference<Optional<Awaited>> awaited =
            new AtomicReference<>(Optional.empty());

    /**
     * @param isFound whether a sync has seen the commit
     */
    public AwaitedCommit(Predicate<String> isFound) {
        this.isFound = isFound;
    }

    private record Awaited(String commit, Instant until, Instant next, Duration pause) {
        Awaited later(Instant now) {
            Duration longer = pause.multipliedBy(2);
            return new Awaited(commit, until, now.plus(longer), longer);
        }
    }

    /** A forge told of it; a sync is under way. */
    public void await(String commit, Instant now) {
        awaited.set(
                Optional.of(
                        new Awaited(
                                commit, now.plus(PATIENCE), now.plus(FIRST_PAUSE), FIRST_PAUSE)));
    }

    /** Whether it is time to look for it once more. */
    public boolean isDue(Instant now) {
        Optional<Awaited> present = Objects.requireNonNull(awaited.get());
        if (present.isEmpty() || now.isBefore(present.get().next())) {
            return false;
        }
        boolean over = now.isAfter(present.get().until()) || isFound.test(present.get().commit());
        Optional<Awaited> next = over ? Optional.empty() : Optional.of(present.get().later(now));
        // Another push may have come meanwhile; that one has its own first sync.
        return awaited.compareAndSet(present, next) && !over;
    }
}
