package dev.myriarch.bench.scale;

/** Memory and database of a replica without agents, in kB. */
record Footprint(double heap, long resident, double database) {
    static Footprint before(SingleReplica replica) {
        double heap = replica.liveHeapKilobytes();
        return new Footprint(heap, replica.residentKilobytes(), database(replica));
    }

    /** Adds what has grown for each agent, and the peak. It runs a full garbage collection. */
    void putGrowth(SingleReplica replica, double agents, Figures figures) {
        figures.put(Figure.PEAK_RESIDENT, replica.peakKilobytes())
                .put(Figure.RESIDENT_PER_AGENT, (replica.residentKilobytes() - resident) / agents)
                .put(Figure.HEAP_PER_AGENT, (replica.liveHeapKilobytes() - heap) / agents)
                .put(Figure.DATABASE_SIZE_PER_AGENT, (database(replica) - database) / agents);
    }

    private static double database(SingleReplica replica) {
        return replica.fleet().database().bytes() / 1024.0;
    }
}
