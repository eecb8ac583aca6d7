package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import java.util.List;
import java.util.stream.Stream;

/** Memory and database of replicas without agents, in kB. */
record Footprint(double heap, long resident, double database) {
    /** The replicas that run, and their database. */
    interface Source {
        List<Replica> replicas();

        double metric(Replica replica, String series);

        ScaleDatabase database();
    }

    static Footprint before(Source source) {
        double heap = liveHeap(source);
        return new Footprint(heap, resident(source), database(source));
    }

    /** Adds what has grown for each agent, and the peak. It runs a full garbage collection. */
    void putGrowth(Source source, double agents, Figures figures) {
        figures.put(Figure.PEAK_RESIDENT, peak(source))
                .put(Figure.RESIDENT_PER_AGENT, (resident(source) - resident) / agents)
                .put(Figure.HEAP_PER_AGENT, (liveHeap(source) - heap) / agents)
                .put(Figure.DATABASE_SIZE_PER_AGENT, (database(source) - database) / agents);
    }

    /** Of the largest replica. */
    static long peak(Source source) {
        return processes(source).mapToLong(ScaleUsage::peakKilobytes).max().orElseThrow();
    }

    private static long resident(Source source) {
        return processes(source).mapToLong(ScaleUsage::residentKilobytes).sum();
    }

    private static Stream<ProcessHandle> processes(Source source) {
        return source.replicas().stream().map(replica -> replica.process().process().toHandle());
    }

    /** After a full collection, which also changes CPU and resident memory: measure those first. */
    private static double liveHeap(Source source) {
        double bytes = 0;
        for (Replica replica : source.replicas()) {
            Diagnostics.jcmd(replica, "GC.run");
            bytes += source.metric(replica, "myriarch_jvm_memory_used_bytes{area=\"heap\"}");
        }
        return bytes / 1024;
    }

    private static double database(Source source) {
        return source.database().bytes() / 1024.0;
    }
}
