package dev.myriarch.bench.scale;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** An OpAMP server with TLS whose CPU is measured while {@link GoAgents} use it. */
interface MeasuredServer extends AutoCloseable {
    GoAgents newAgents();

    /** Since it started. */
    Cpu cpu();

    /**
     * Returns when the server has stored that so many collectors, online or not, are configured.
     */
    void awaitStored(int agents);

    /** Returns when the server has stored that all WebSockets have closed. */
    void awaitDisconnected();

    /** Fails when the server ends, or the run's time limit expires. */
    void await(String what, Supplier<String> standing, BooleanSupplier condition);

    @Override
    void close();

    default void awaitCount(GoAgents agents, String name, long count) {
        await(
                "the agents count %d %s".formatted(count, name),
                () -> agents.counts().toString(),
                () -> agents.counts().of(name) >= count);
    }

    default void rest(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        await("the rest finishes", () -> "at rest", () -> System.nanoTime() >= end);
    }

    /** The cores that it uses during this time. */
    default Cpu cores(Duration time) {
        Cpu before = cpu();
        long start = System.nanoTime();
        rest(time);
        return cpu().minus(before).per((System.nanoTime() - start) / 1e9);
    }
}
