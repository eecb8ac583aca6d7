package dev.myriarch.app.server;

import com.sun.management.OperatingSystemMXBean;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Ends a deadlock in which every carrier thread is pinned, and waits for a virtual thread that has
 * no carrier. On Java 25, loading classes from a jar can cause one: a platform thread holds the
 * jar's monitor, and is queued for another monitor behind an unmounted virtual thread.
 *
 * <p>During that deadlock no class can be loaded from the jar, so the watchdog's thread uses only
 * what it has loaded before, and does not log.
 */
final class SchedulerWatchdog {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A process that computes more than this in an interval is overloaded, not deadlocked. */
    private static final long IDLE_CPU_NANOS = INTERVAL.toNanos() / 4;

    private static final int IDLE_INTERVALS = 3;

    /** The JDK's default for {@code jdk.virtualThreadScheduler.maxPoolSize}. */
    private static final int MAX_CARRIERS = 256;

    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final int configured = scheduler.getParallelism();
    private final Runnable probe = SchedulerWatchdog::doNothing;
    private final Runnable report = SchedulerWatchdog::logDeadlock;

    private SchedulerWatchdog() {}

    /** Watches until the process ends. */
    static void start() {
        Thread.ofPlatform()
                .daemon()
                .name("scheduler-watchdog")
                .start(new SchedulerWatchdog()::watch);
    }

    private void watch() {
        try {
            while (true) {
                awaitProbe();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitProbe() throws InterruptedException {
        int carriers = configured;
        int idle = 0;
        long cpu = system.getProcessCpuTime();
        Thread waiting = Thread.startVirtualThread(probe);
        while (!waiting.join(INTERVAL)) {
            long before = cpu;
            cpu = system.getProcessCpuTime();
            idle = cpu - before < IDLE_CPU_NANOS ? idle + 1 : 0;
            if (idle >= IDLE_INTERVALS && carriers < MAX_CARRIERS) {
                // Doubles, because each new carrier may be pinned too.
                carriers = Math.min(2 * carriers, MAX_CARRIERS);
                scheduler.setParallelism(carriers);
                // The scheduler starts a carrier only when it gets a task.
                Thread.startVirtualThread(probe);
            }
        }
        if (carriers != configured) {
            scheduler.setParallelism(configured);
            Thread.startVirtualThread(report);
        }
    }

    private static void doNothing() {}

    private static void logDeadlock() {
        LOG.log(
                Level.WARNING,
                "a virtual thread waited several seconds while the process used little CPU, so the server added carrier threads until it ran; the cause is a deadlock or a lack of CPU");
    }
}
