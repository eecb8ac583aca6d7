package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Takes the figures of a fleet, phase by phase. */
final class ScaleMeter {
    private final ScaleFleet fleet;
    private final ScaleWatch watch;
    private final Map<String, Map<String, Double>> figures = new LinkedHashMap<>();
    private final Moment start;

    /**
     * What was used and done until a moment.
     *
     * @param processes that it was counted of, but for the simulators
     */
    private record Moment(
            long nanos,
            List<ProcessHandle> processes,
            ScaleUsage servers,
            ScaleUsage database,
            ScaleUsage players,
            long commits,
            long rowsRead,
            long logBytes,
            long notifications,
            double connections) {}

    ScaleMeter(ScaleFleet fleet, ScaleWatch watch) {
        this.fleet = fleet;
        this.watch = watch;
        this.start = now();
    }

    private Moment now() {
        List<ProcessHandle> processes = new ArrayList<>(fleet.servers());
        processes.add(fleet.database().process());
        return new Moment(
                System.nanoTime(),
                processes,
                ScaleUsage.of(fleet.servers()),
                ScaleUsage.of(List.of(fleet.database().process())),
                ScaleUsage.of(fleet.players()),
                fleet.database().commits(),
                fleet.database().rowsRead(),
                fleet.database().logBytes(),
                fleet.database().notifications(),
                fleet.acceptedConnections());
    }

    /** Measures from the beginning of {@code phase} to its end, while somebody looks at pages. */
    void measure(String name, Runnable phase) {
        try (ScaleProbe probe =
                new ScaleProbe(() ->
                        fleet.replicas().stream().map(ClusterUnderTest.Replica::url).toList())) {
            measure(name, phase, probe::figures);
        }
    }

    /** The same while nobody does. */
    void measureAlone(String name, Runnable phase) {
        measure(name, phase, Map::of);
    }

    private void measure(String name, Runnable phase, Supplier<Map<String, Double>> pages) {
        Moment before = now();
        double _ = fleet.slowestAnswers();
        try {
            phase.run();
        } catch (AssertionError failed) {
            add(name + " (not finished)", since(before, pages.get()));
            throw failed;
        }
        add(name, since(before, pages.get()));
    }

    void add(String phase, Map<String, Double> all) {
        figures.put(phase, all);
        watch.sayOver(phase, all);
        fleet.database().takeStatements().forEach(line -> watch.say("  " + line));
    }

    private Map<String, Double> since(Moment before, Map<String, Double> pages) {
        Moment after = now();
        double seconds = (after.nanos() - before.nanos()) / 1e9;
        double agents = fleet.connections();
        Map<String, Double> all = new LinkedHashMap<>();
        all.put("seconds", seconds);
        all.putAll(watch.takeMarks());
        // What another process used before tells nothing of the one that took its place.
        if (before.processes().equals(after.processes())) {
            all.put("cores of the replicas", cores(before.servers(), after.servers(), seconds));
            all.put("cores of PostgreSQL", cores(before.database(), after.database(), seconds));
            all.put(
                    "new connections a second",
                    (after.connections() - before.connections()) / seconds);
            all.put("commits a second", (after.commits() - before.commits()) / seconds);
            all.put(
                    "ms of CPU of the replicas for an agent",
                    1000 * (after.servers().cpuSeconds() - before.servers().cpuSeconds()) / agents);
            all.put(
                    "ms of CPU of PostgreSQL for an agent",
                    1000
                            * (after.database().cpuSeconds() - before.database().cpuSeconds())
                            / agents);
            all.put("rows read for an agent", (after.rowsRead() - before.rowsRead()) / agents);
            all.put(
                    "kB of write-ahead log for an agent",
                    (after.logBytes() - before.logBytes()) / 1024.0 / agents);
        }
        all.put("cores of the simulators", cores(before.players(), after.players(), seconds));
        all.put(
                "kB that the replicas grew for an agent",
                (after.servers().kilobytes() - start.servers().kilobytes()) / agents);
        all.put("MB of the replicas", after.servers().kilobytes() / 1024.0);
        all.put(
                "peak MB of one replica",
                fleet.servers().stream().mapToLong(ScaleUsage::peakKilobytes).max().orElse(0)
                        / 1024.0);
        try {
            all.put("MB set aside for the largest heap", fleet.heap() / (1 << 20));
        } catch (AssertionError silent) {
            watch.say("the heap is not known: " + silent.getMessage());
        }
        all.put("MB of PostgreSQL", after.database().kilobytes() / 1024.0);
        all.put("MB of the database on disk", fleet.database().bytes() / 1e6);
        all.put("MB of the simulators", after.players().kilobytes() / 1024.0);
        all.put(
                "notifications a second",
                (after.notifications() - before.notifications()) / seconds);
        all.put("answers to agents, p99 in ms of the worst second", fleet.slowestAnswers());
        all.putAll(pages);
        all.put(
                "load of the machine",
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return all;
    }

    private static double cores(ScaleUsage before, ScaleUsage after, double seconds) {
        return (after.cpuSeconds() - before.cpuSeconds()) / seconds;
    }

    /** How large the database is after a week. */
    void week() {
        fleet.database().writeWeek();
        add("database", Map.of("MB after a week of such days", fleet.database().bytes() / 1e6));
    }

    /** By phase and by what was measured; grows with each phase. */
    Map<String, Map<String, Double>> figures() {
        return figures;
    }
}
