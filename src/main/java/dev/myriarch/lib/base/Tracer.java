package dev.myriarch.lib.base;

import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * Gives the {@link Span}s of work to whoever sends them on. Only what runs in {@link #call}, or on
 * one of the {@link #threads}, is recorded; everywhere else a span costs nothing. Thread-safe.
 */
public final class Tracer {
    /** Records nothing. */
    public static final Tracer OFF = new Tracer(_ -> {}, InstantSource.system());

    private static final ScopedValue<Tracer> RUNNING = ScopedValue.newInstance();

    private final Consumer<Span.Ended> receiver;
    private final InstantSource clock;

    /**
     * @param receiver gets each span on the thread of its work, so it must return at once
     * @param clock of this machine, as in its log
     */
    public Tracer(Consumer<Span.Ended> receiver, InstantSource clock) {
        this.receiver = receiver;
        this.clock = clock;
    }

    /** Runs work whose spans are recorded, and returns its result. */
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return this == OFF ? work.call() : ScopedValue.where(RUNNING, this).call(work);
    }

    /** Runs work that is a span of its own. */
    public void run(String name, Runnable work) {
        boolean _ =
                this.<Boolean, RuntimeException>call(() -> {
                    Span.run(name, work);
                    return true;
                });
    }

    /** Makes virtual threads whose work is recorded. */
    public ThreadFactory threads() {
        ThreadFactory plain = Thread.ofVirtual().factory();
        return this == OFF
                ? plain
                : work -> plain.newThread(() -> ScopedValue.where(RUNNING, this).run(work));
    }

    /** The tracer of the current thread. */
    static Optional<Tracer> running() {
        return RUNNING.isBound() ? Optional.of(RUNNING.get()) : Optional.empty();
    }

    InstantSource clock() {
        return clock;
    }

    void ended(Span.Ended span) {
        receiver.accept(span);
    }
}
