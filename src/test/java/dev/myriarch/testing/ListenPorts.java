package dev.myriarch.testing;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for a process that binds them later, or binds them again after a restart. They are below
 * the ephemeral range: a port from {@code bind(0)} can go to any outgoing connection as soon as it
 * is closed. Thread-safe.
 */
public final class ListenPorts {
    private static final int MIN_PORT = 15_000;
    private static final int COUNT = 17_000;

    /** The random start keeps concurrent test runs apart. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private ListenPorts() {}

    /** A port that is free and differs from those returned before. */
    public static int next() {
        for (int attempt = 0; attempt < COUNT; attempt++) {
            int port = MIN_PORT + NEXT.getAndIncrement() % COUNT;
            try (ServerSocket socket = new ServerSocket(port)) {
                return socket.getLocalPort();
            } catch (IOException inUse) {
                // Try the next port.
            }
        }
        throw new AssertionError("no free port from " + MIN_PORT);
    }
}
