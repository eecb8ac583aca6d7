package dev.myriarch.testing;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition with a deadline, so that no test sleeps. */
public final class Await {
    private static final Duration MAX_BACKOFF = Duration.ofMillis(100);

    private Await() {}

    /** Polls until {@code condition} holds; fails with {@code what} when the time is over. */
    public static void until(String what, Duration limit, BooleanSupplier condition) {
        present(what, limit, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }

    /**
     * Polls until {@code supplier} gives a value; fails with {@code what} when the time is over.
     */
    public static <T> T present(String what, Duration limit, Supplier<Optional<T>> supplier) {
        return present(() -> what, limit, supplier);
    }

    /** The same with words that are found when the time is over. */
    public static <T> T present(
            Supplier<String> what, Duration limit, Supplier<Optional<T>> supplier) {
        return look(what, limit, 10, supplier);
    }

    /** For what takes minutes: a hundred looks a second would take the processor from it. */
    public static void patiently(Supplier<String> what, Duration limit, BooleanSupplier condition) {
        boolean _ =
                look(
                        what,
                        limit,
                        500,
                        () -> Optional.of(true).filter(_ -> condition.getAsBoolean()));
    }

    private static <T> T look(
            Supplier<String> what,
            Duration limit,
            int pauseMillis,
            Supplier<Optional<T>> supplier) {
        long start = System.nanoTime();
        while (true) {
            Optional<T> value = supplier.get();
            if (value.isPresent()) {
                return value.get();
            }
            long elapsed = System.nanoTime() - start;
            if (elapsed > limit.toNanos()) {
                throw new AssertionError("not within " + limit.toMillis() + " ms: " + what.get());
            }
            // A poll is often a request, so long waits poll less and leave the CPU to the server.
            long backoff = Math.min(elapsed / 20, MAX_BACKOFF.toNanos());
            LockSupport.parkNanos(Math.max(TimeUnit.MILLISECONDS.toNanos(pauseMillis), backoff));
        }
    }

    /** A supplier of something that may throw; an exception counts as not there yet. */
    public static <T> Supplier<Optional<T>> attempt(Callable<T> call) {
        return () -> {
            try {
                return Optional.of(call.call());
            } catch (Exception notYet) {
                return Optional.empty();
            }
        };
    }
}
