package dev.myriarch.bench.scale;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What bounds a fleet on this machine.
 *
 * @param openFiles that a process may have, each connection being one
 * @param ports that connections to one address may come from
 * @param megabytes of memory that nobody uses
 */
record ScaleMachine(long openFiles, long ports, long megabytes) {
    /** What a process opens besides connections of agents. */
    private static final int OTHER_FILES = 2_000;

    /** A replica and its simulator without agents, and the database, in megabytes. */
    private static final int PROCESSES = 700;

    private static final int DATABASE = 500;

    /** Of a connection in the server, the simulator and the kernel, in kilobytes. */
    private static final int CONNECTION = 80;

    /**
     * The command in a session of its own, as a service has. Linux may share processors among
     * sessions first, and each process of PostgreSQL has one: a vacuum would weigh as much as all
     * replicas and simulators together.
     */
    static List<String> asService(List<String> command) {
        return Stream.concat(Stream.of("setsid"), command.stream()).toList();
    }

    /** The machine cannot play such a fleet; the message says why, and what it can play. */
    static final class TooSmallException extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooSmallException(String message) {
            super(message);
        }
    }

    static ScaleMachine here() {
        if (!(ManagementFactory.getOperatingSystemMXBean()
                instanceof UnixOperatingSystemMXBean system)) {
            throw new TooSmallException("this system does not say how many files may be open");
        }
        return new ScaleMachine(system.getMaxFileDescriptorCount(), range(), free(system));
    }

    private static long range() {
        Path range = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
        try (InputStream file = Files.newInputStream(range)) {
            // The kernel gives it to the first read only.
            byte[] text = new byte[64];
            int length = Math.max(0, file.read(text));
            String[] bounds =
                    new String(text, 0, length, StandardCharsets.US_ASCII)
                            .strip()
                            .split("\\s+", -1);
            return Long.parseLong(bounds[1]) - Long.parseLong(bounds[0]) + 1;
        } catch (IOException e) {
            throw new UncheckedIOException("processes are measured by /proc, on Linux only", e);
        }
    }

    /** What the kernel would give to new processes, or the limit of a container leaves. */
    private static long free(OperatingSystemMXBean system) {
        try {
            long available =
                    Files.readAllLines(Path.of("/proc/meminfo")).stream()
                            .filter(line -> line.startsWith("MemAvailable:"))
                            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                            .sum();
            return Math.min(available >> 10, system.getTotalMemorySize() >> 20);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * How many agents each replica gets.
     *
     * @param connections that an agent has, with its updater
     * @param least replicas, also where fewer would do
     * @throws TooSmallException when there is no room for so many
     */
    List<Integer> replicas(int agents, int connections, int least) {
        long most = Math.min(openFiles - OTHER_FILES, ports) / connections;
        if (most < 1) {
            throw new TooSmallException(
                    "a process may open %d files only; run \"ulimit -Hn 20000\" as root before"
                            .formatted(openFiles));
        }
        int replicas = Math.max(least, Math.toIntExact((agents + most - 1) / most));
        long needed = megabytes(agents, connections, replicas);
        if (needed > megabytes) {
            throw new TooSmallException(
                    String.format(
                            Locale.ROOT,
                            "%,d agents on %d replicas take some %,d MB, and %,d are free",
                            agents,
                            replicas,
                            needed,
                            megabytes));
        }
        List<Integer> shares = new ArrayList<>();
        for (int replica = 0; replica < replicas; replica++) {
            shares.add((agents + replica) / replicas);
        }
        return shares;
    }

    private static long megabytes(int agents, int connections, int replicas) {
        return DATABASE
                + (long) PROCESSES * replicas
                + (long) agents * connections * CONNECTION / 1024;
    }
}
