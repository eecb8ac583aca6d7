package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a fleet, says now and then how far it is, and gives up when the time is over. */
final class ScaleWatch {
    /** So that the questions do not show in what is measured; longer with many replicas. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final Duration TELL_EVERY = Duration.ofSeconds(20);
    private static final int WARNINGS = 2;
    private static final int WIDTH = 400;

    private final long begin = System.nanoTime();
    private final Duration limit;
    private final boolean details;
    private final Map<String, Integer> linesRead = new HashMap<>();
    private final Map<String, Double> marks = new HashMap<>();
    private Duration told = Duration.ZERO;

    /**
     * @param limit for all that is waited for together
     * @param details whether the figures of a phase are told as soon as it is over
     */
    ScaleWatch(Duration limit, boolean details) {
        this.details = details;
        this.limit = limit;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    void say(String line) {
        System.err.printf(Locale.ROOT, "%4d s  %s%n", elapsed().toSeconds(), line);
    }

    void sayOver(String phase, Map<String, Double> figures) {
        say(phase + ": over");
        if (details) {
            figures.forEach((name, value) -> say("  " + name + ": " + ScaleReport.number(value)));
        }
    }

    /** Notes how long a part of the current phase took. */
    void mark(String name, Duration time) {
        marks.put(name, time.toMillis() / 1e3);
    }

    Map<String, Double> takeMarks() {
        Map<String, Double> taken = Map.copyOf(marks);
        marks.clear();
        return taken;
    }

    /**
     * @param replicas that must keep running
     * @param standing says how far it is
     */
    void until(
            String what,
            Supplier<List<ClusterUnderTest.Replica>> replicas,
            Supplier<String> standing,
            BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            replicas.get().forEach(ScaleWatch::requireAlive);
            if (elapsed().compareTo(limit) > 0) {
                throw new AssertionError(
                        "the limit of %d s expired before %s: %s"
                                .formatted(limit.toSeconds(), what, standing.get()));
            }
            if (elapsed().minus(told).compareTo(TELL_EVERY) > 0) {
                told = elapsed();
                say(standing.get());
                replicas.get().forEach(this::tellWarnings);
            }
            LockSupport.parkNanos(PAUSE.toNanos() * Math.max(1, replicas.get().size() / 2));
        }
    }

    private static void requireAlive(ClusterUnderTest.Replica replica) {
        if (!replica.process().process().isAlive()) {
            List<String> log = replica.process().errors();
            throw new AssertionError(
                    "%s ended: %s"
                            .formatted(
                                    replica.id(),
                                    log.subList(Math.max(0, log.size() - WARNINGS), log.size())));
        }
    }

    private void tellWarnings(ClusterUnderTest.Replica replica) {
        List<String> log = replica.process().errors();
        // What it says of its settings when it starts is known.
        log.stream()
                .skip(linesRead.getOrDefault(replica.id(), log.size()))
                .filter(line -> line.contains("WARN") || line.contains("ERROR"))
                .limit(WARNINGS)
                .forEach(line ->
                        say(
                                replica.id()
                                        + ": "
                                        + line.substring(0, Math.min(WIDTH, line.length()))));
        linesRead.put(replica.id(), log.size());
    }
}
