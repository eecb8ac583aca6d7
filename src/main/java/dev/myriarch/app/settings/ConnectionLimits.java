package dev.myriarch.app.settings;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.myriarch.app.serverconfig.Config;
import java.lang.management.ManagementFactory;

/**
 * How many connections the listener accepts, derived from the limit on open files. A process
 * without free file descriptors can neither reach its database nor load the classes that report it.
 *
 * @param agents WebSockets, and keep-alive connections of agents that poll
 * @param others browsers, probes, downloads, and agents that are told to wait
 * @param reporters keep-alive connections for self-telemetry, two for each agent if files are left
 */
public record ConnectionLimits(int agents, int others, int reporters) {
    private static final int MAX_OTHERS = 2000;

    /** Libraries, selectors, the repository and calls to others. */
    private static final int OWN_FILES = 200;

    /** For this process. */
    public static ConnectionLimits of(Config config) {
        long files =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean system
                        ? system.getMaxFileDescriptorCount()
                        : 0;
        return within(
                files > 0 ? files : Integer.MAX_VALUE,
                config.opamp().admission().maxConnectionsPerReplica(),
                config.database().maxConns());
    }

    /**
     * @param files that may be open at a time
     */
    static ConnectionLimits within(long files, int wantedAgents, int databaseConnections) {
        long free = Math.max(files / 5, files - OWN_FILES - databaseConnections);
        int agents = Math.clamp(free - Math.max(16, free / 16), 1, wantedAgents);
        // A download has its file open too.
        int others = Math.clamp((free - agents) / 2, 8, MAX_OTHERS);
        return new ConnectionLimits(
                agents, others, Math.clamp(free - agents - 2L * others, 0, 2 * agents));
    }
}
