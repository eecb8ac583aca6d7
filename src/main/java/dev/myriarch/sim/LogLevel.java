package dev.myriarch.sim;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The log level of the simulator. */
final class LogLevel {
    // java.util.logging keeps loggers weakly; without this the setting could be lost.
    private static final Logger ROOT = Logger.getLogger("");

    private LogLevel() {}

    /**
     * @throws SimException for a level that does not exist
     */
    static void set(String name) {
        Level level =
                switch (name) {
                    case "debug" -> Level.FINE;
                    case "info" -> Level.INFO;
                    case "warn" -> Level.WARNING;
                    case "error" -> Level.SEVERE;
                    default ->
                            throw new SimException(
                                    "--log-level %s: must be debug, info, warn or error"
                                            .formatted(name));
                };
        ROOT.setLevel(level);
        for (Handler handler : ROOT.getHandlers()) {
            handler.setLevel(level);
        }
    }
}
