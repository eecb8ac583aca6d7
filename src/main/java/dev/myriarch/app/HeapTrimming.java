package dev.myriarch.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * When an idle server collects garbage only to give memory back. After a crowd it takes several
 * collections, soon after each other. Going on at that rate would gain nothing, triple the pauses
 * of a full replica, and mark its whole heap every minute. Confined to its job.
 */
final class HeapTrimming {
    /** scripts/package-server sets it. */
    private static final String OPTION = "G1PeriodicGCInterval";

    /** And no long interval: G1 would sleep through all of it before it sees a shorter one. */
    private static final String OFF = "0";

    private static final Duration LOOK = Duration.ofSeconds(15);

    /** A round of G1 that gives memory back takes up to as many collections. */
    static final int STEADY_LOOKS = 8;

    /** After so many it is tried for two looks again, because agents may have left. */
    static final int RESTING_LOOKS = 40;

    /** A heap that changes by less than one part in so many is as it was. */
    private static final int NOTICED = 8;

    /** So many collections between two looks are not those of an idle server. */
    private static final int BUSY = 2;

    private long steadyBytes;
    private long collectionsBefore;
    private int looksToGo;

    /**
     * Whether it collects until the next look. A crowd may fit into the heap as it is, which has
     * not been trimmed for all that.
     *
     * @param bytes that the heap has taken
     * @param collections since the start
     */
    boolean collectsAfter(long bytes, long collections) {
        boolean wasBusy = collections - collectionsBefore >= BUSY;
        collectionsBefore = collections;
        if (wasBusy || Math.abs(bytes - steadyBytes) > steadyBytes / NOTICED) {
            steadyBytes = bytes;
            looksToGo = STEADY_LOOKS;
        } else if (--looksToGo == -RESTING_LOOKS) {
            looksToGo = 2;
        }
        return looksToGo > 0;
    }

    /** Does nothing where Java was not told to collect while it is idle. */
    static void start(JobRunner jobs) {
        HotSpotDiagnosticMXBean java =
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String interval = java.getVMOption(OPTION).getValue();
        if (interval.equals(OFF)) {
            return;
        }
        HeapTrimming trimming = new HeapTrimming();
        Job.Work look =
                () -> {
                    boolean collects =
                            trimming.collectsAfter(
                                    Runtime.getRuntime().totalMemory(), collections());
                    java.setVMOption(OPTION, collects ? interval : OFF);
                };
        jobs.start(Job.everywhere("trim-heap", LOOK, look));
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals("G1 Young Generation"))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
