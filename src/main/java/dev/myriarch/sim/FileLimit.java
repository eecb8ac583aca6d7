package dev.myriarch.sim;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** Each agent has a socket, and a process may open so many files only. */
final class FileLimit {
    /** What the JVM itself has open, with room to spare. */
    private static final int OTHERS = 200;

    private FileLimit() {}

    /**
     * The JVM has raised the limit as far as it may when it started.
     *
     * @throws SimException when that is not far enough
     */
    static void check(int connections) {
        if (ManagementFactory.getOperatingSystemMXBean()
                instanceof UnixOperatingSystemMXBean system) {
            check(connections, system.getMaxFileDescriptorCount());
        }
    }

    static void check(int connections, long limit) {
        if (connections + OTHERS > limit) {
            throw new SimException(
                    ("%d agent and updater connections need more open files than the %d that this process may"
                                    + " have: run \"ulimit -Hn %d\" as root first, or simulate fewer: at most %d connections")
                            .formatted(
                                    connections,
                                    limit,
                                    connections + OTHERS,
                                    Math.max(0, limit - OTHERS)));
        }
    }
}
