package dev.myriarch.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * How often an idle server collects garbage only to give memory back. After a crowd it takes
 * several collections, soon after each other. Going on at that rate would gain nothing, triple the
 * pauses of a full replica, and mark its whole heap every minute. Confined to its job.
 */
final class HeapTrimming {
    /** scripts/package-server sets it. */
    private static final String OPTION = "G1PeriodicGCInterval";

    static final Duration LOOK = Duration.ofSeconds(15);

    /** A round of G1 that gives memory back takes up to as many collections. */
    static final int STEADY_LOOKS = 8;

    static final int SELDOM = 20;

    /** A heap that changes by less than one part in so many is as it was. */
    private static final int NOTICED = 8;

    private long steadyBytes;
    private int steadyLooks;

    /** By how much to prolong the interval, now that the heap has taken so much memory. */
    int factorAfter(long bytes) {
        if (Math.abs(bytes - steadyBytes) > steadyBytes / NOTICED) {
            steadyBytes = bytes;
            steadyLooks = 0;
        } else {
            steadyLooks = Math.min(steadyLooks + 1, STEADY_LOOKS);
        }
        return steadyLooks == STEADY_LOOKS ? SELDOM : 1;
    }

    /** Does nothing where Java was not told to collect while it is idle. */
    static void start(JobRunner jobs) {
        HotSpotDiagnosticMXBean java =
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        long often = Long.parseLong(java.getVMOption(OPTION).getValue());
        if (often > 0) {
            HeapTrimming trimming = new HeapTrimming();
            jobs.start(
                    Job.everywhere(
                            "trim-heap",
                            LOOK,
                            () -> {
                                int factor =
                                        trimming.factorAfter(Runtime.getRuntime().totalMemory());
                                java.setVMOption(OPTION, Long.toString(often * factor));
                            }));
        }
    }
}
