package dev.myriarch.app.observe;

import java.util.logging.LogManager;

/**
 * A log manager that keeps its handlers during shutdown. The JDK's manager removes them in its own
 * shutdown hook, which runs while ours stops the server, so the shutdown would not be logged.
 */
public final class ShutdownSafeLogManager extends LogManager {
    private static volatile boolean keepsHandlers;

    /** For the JDK, which makes the only one. */
    public ShutdownSafeLogManager() {}

    /** From now on the handlers stay. */
    static void keepHandlers() {
        keepsHandlers = true;
    }

    @Override
    public void reset() {
        if (!keepsHandlers) {
            super.reset();
        }
    }
}
