package dev.myriarch.app.module;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Stops the started components of a server in reverse order. Confined to the thread that starts
 * them.
 */
public final class Lifecycle implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    private record Component(String name, AutoCloseable stop) {}

    private final Deque<Component> started = new ArrayDeque<>();
    private long closingSince;

    /** Remembers how to stop what was just started. */
    public <T extends AutoCloseable> T add(String name, T component) {
        started.push(new Component(name, component));
        return component;
    }

    /** For a component that is being stopped: how long those before it have taken. */
    public Duration closingFor() {
        return Duration.ofNanos(System.nanoTime() - closingSince);
    }

    /** Stops every component, even if stopping an earlier component fails. */
    @Override
    public void close() {
        closingSince = System.nanoTime();
        while (!started.isEmpty()) {
            Component component = started.pop();
            LOG.log(Level.DEBUG, "stopping " + component.name);
            try {
                component.stop.close();
            } catch (Exception e) {
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                LOG.log(Level.WARNING, "stopping " + component.name + " failed", e);
            }
        }
    }
}
