package dev.myriarch.app;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Sets the parallelism of the JDK's virtual thread scheduler. It is higher than the number of
 * cores, so that a few CPU-bound handlers do not stall every other connection. It is lowered while
 * the JIT compiler is busy or the CPU is saturated: more carrier threads would then starve the
 * compiler and delay API requests and garbage collection. ADR 0017 has the measurements.
 */
final class VirtualThreadScheduler {
    private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";

    /** With many more, a crowd's threads keep waking and displacing each other. */
    private static final int SPARE = 4;

    /** Handshakes of TLS may take one for each core, and must wait in their own line for more. */
    private static final int ALWAYS_SPARE = 1;

    static final Duration LOOK = Duration.ofMillis(200);

    /** A crowd comes in beats, and the compiler pauses between them. */
    private static final int QUIET_LOOKS = 5;

    /** Several turns of other threads: a few handlers that compute do not cause that. */
    private static final Duration OVERRUN = Duration.ofMillis(10);

    private final int cores;
    private int quietLooks;

    VirtualThreadScheduler(int cores) {
        this.cores = cores;
    }

    /** Before the first virtual thread. Whoever names a number keeps it. */
    static void start() {
        // Sockets are watched by threads of the system. By default a virtual thread does it, and
        // each answer of the database queues twice behind a crowd.
        System.getProperties().putIfAbsent("jdk.pollerMode", "1");
        VirtualThreadScheduler carriers =
                new VirtualThreadScheduler(Runtime.getRuntime().availableProcessors());
        String most = Integer.toString(carriers.most());
        if (System.getProperties().putIfAbsent(PARALLELISM, most) == null) {
            Thread.ofPlatform().name("carriers").daemon().start(carriers::follow);
        }
    }

    private int most() {
        return cores + SPARE;
    }

    /**
     * How many there shall be until the next look.
     *
     * @param compiling how long the compilers worked since the last one
     * @param late how much longer than planned the pause before this one took
     */
    int after(Duration compiling, Duration late) {
        boolean isBusy =
                compiling.compareTo(LOOK.dividedBy(4)) >= 0 || late.compareTo(OVERRUN) >= 0;
        quietLooks = isBusy ? 0 : Math.min(quietLooks + 1, QUIET_LOOKS);
        return quietLooks == QUIET_LOOKS ? most() : cores + ALWAYS_SPARE;
    }

    private void follow() {
        // Commands that are over at once are spared the classes of these beans.
        LockSupport.parkNanos(LOOK.multipliedBy(QUIET_LOOKS).toNanos());
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        if (compilers == null || !compilers.isCompilationTimeMonitoringSupported()) {
            return;
        }
        VirtualThreadSchedulerMXBean scheduler =
                ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        long before = 0;
        while (true) {
            long due = System.nanoTime() + LOOK.toNanos();
            LockSupport.parkNanos(LOOK.toNanos());
            Duration late = Duration.ofNanos(System.nanoTime() - due);
            long millis = compilers.getTotalCompilationTime();
            int wanted = after(Duration.ofMillis(millis - before), late);
            if (wanted != scheduler.getParallelism()) {
                scheduler.setParallelism(wanted);
            }
            before = millis;
        }
    }
}
