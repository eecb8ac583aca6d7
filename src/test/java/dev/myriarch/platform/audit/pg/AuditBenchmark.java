package dev.myriarch.platform.audit.pg;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Measures how many changes can be recorded in a second; {@code scripts/bench/audit} runs it. */
final class AuditBenchmark {
    private static final int PEOPLE = 8;

    private AuditBenchmark() {}

    /**
     * @param arguments changes of each run
     */
    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        int changes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10_000;
        System.out.println("| Chain | Changes a second | Median in ms | 99 of 100 in ms |");
        System.out.println("| --- | ---: | ---: | ---: |");
        try (TestDatabase test = TestDatabase.create()) {
            for (String chain : new String[] {"warm-up", "none", "kept", "none", "kept"}) {
                measure(test.database(), chain, changes);
            }
            chainTheRest(new AuditChainPg(test.database()));
        }
    }

    private static void chainTheRest(AuditChainPg chain) {
        long begin = System.nanoTime();
        long chained = 0;
        int piece = chain.extend(Instant.now());
        while (piece > 0) {
            chained += piece;
            piece = chain.extend(Instant.now());
        }
        System.out.printf(
                Locale.ROOT,
                "%nThe leader chains %,.0f entries a second.%n",
                chained / ((System.nanoTime() - begin) / 1e9));
    }

    /** Each change is a transaction, as actions are. */
    private static void measure(PooledDatabase database, String chain, int changes)
            throws InterruptedException, ExecutionException {
        AtomicBoolean over = new AtomicBoolean();
        FutureTask<Void> leader =
                new FutureTask<>(() -> {
                    AuditChainPg links = new AuditChainPg(database);
                    while (chain.equals("kept") && !over.get()) {
                        int _ = links.extend(Instant.now());
                    }
                    return null;
                });
        Thread.startVirtualThread(leader);
        List<Future<?>> writers = new ArrayList<>();
        long[] nanos = new long[changes];
        AtomicInteger next = new AtomicInteger();
        long begin = System.nanoTime();
        try (ExecutorService people = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int person = 0; person < PEOPLE; person++) {
                writers.add(people.submit(() -> record(database, next, nanos)));
            }
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        over.set(true);
        leader.get();
        for (Future<?> writer : writers) {
            writer.get();
        }
        Arrays.sort(nanos);
        System.out.printf(
                Locale.ROOT,
                "| %s | %,.0f | %.2f | %.2f |%n",
                chain,
                changes / seconds,
                Duration.ofNanos(nanos[changes / 2]).toNanos() / 1e6,
                Duration.ofNanos(nanos[changes * 99 / 100]).toNanos() / 1e6);
    }

    private static void record(PooledDatabase database, AtomicInteger next, long[] nanos) {
        for (int change = next.getAndIncrement();
                change < nanos.length;
                change = next.getAndIncrement()) {
            long begin = System.nanoTime();
            new AuditLogPg(database)
                    .record(
                            AuditAction.PAUSE_ROLLOUT.event(
                                    Instant.now(),
                                    "user:1",
                                    "rollout " + change,
                                    true,
                                    Value.ofTexts(Map.of("reason", "a reason of usual length"))));
            nanos[change] = System.nanoTime() - begin;
        }
    }
}
