package dev.myriarch.app.observe;

import dev.myriarch.app.serverconfig.TelemetryConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.logging.ConsoleHandler;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sends the JDK's platform log to standard error, one line an event. */
public final class LogSetup {
    // java.util.logging keeps loggers weakly; without this the root's settings could be lost.
    private static final Logger ROOT = Logger.getLogger("");
    private static final Logger DRIVER = Logger.getLogger("org.postgresql");
    private static final Logger REVOCATIONS = Logger.getLogger("dev.myriarch.app.revocations");

    private LogSetup() {}

    /** Replaces all handlers. */
    public static void configure(Level level, Formatter formatter) {
        for (Handler handler : ROOT.getHandlers()) {
            ROOT.removeHandler(handler);
        }
        Handler handler = new ConsoleHandler();
        handler.setFormatter(withPriority(formatter));
        handler.setLevel(Level.ALL);
        if (level.intValue() > Level.FINE.intValue()) {
            handler.setFilter(new OutageLogFilter());
        }
        ROOT.addHandler(handler);
        ROOT.setLevel(level);
        // A restore needs these records, so no log level turns them off.
        REVOCATIONS.setLevel(Level.INFO);
        ShutdownSafeLogManager.keepHandlers();
        // Libraries are quieter than we are: their details are not what an operator looks for.
        DRIVER.setLevel(Level.WARNING);
    }

    /** Takes over level and format of the settings. */
    public static void apply(TelemetryConfig telemetry) {
        Level level =
                switch (telemetry.logLevel()) {
                    case "debug" -> Level.FINE;
                    case "warn" -> Level.WARNING;
                    case "error" -> Level.SEVERE;
                    default -> Level.INFO;
                };
        configure(
                level,
                telemetry.logFormat().equals("json")
                        ? new JsonLogFormatter(Optional.empty())
                        : new TextLogFormatter());
    }

    /** Leaves out INFO lines until the result is run. Has no effect at another log level. */
    public static Runnable muteInfo() {
        Level before = ROOT.getLevel();
        if (Level.INFO.equals(before)) {
            ROOT.setLevel(Level.WARNING);
        }
        return () -> ROOT.setLevel(before);
    }

    /** Gives every line to one more handler until that is closed. */
    public static AutoCloseable also(Handler handler) {
        ROOT.addHandler(handler);
        return () -> ROOT.removeHandler(handler);
    }

    /** Applies {@code redaction} to what the current handlers log, until the result is closed. */
    public static AutoCloseable redact(UnaryOperator<String> redaction) {
        List<Runnable> undo = new ArrayList<>();
        for (Handler handler : ROOT.getHandlers()) {
            Filter previous = handler.getFilter();
            handler.setFilter(new RedactingLogFilter(previous, redaction));
            undo.add(() -> handler.setFilter(previous));
        }
        return () -> undo.forEach(Runnable::run);
    }

    /** From now on the lines for programs name this replica. */
    public static void name(String replica) {
        for (Handler handler : ROOT.getHandlers()) {
            if (handler.getFormatter() instanceof JournalPriorities.PriorityFormatter current
                    && current.entries() instanceof JsonLogFormatter) {
                handler.setFormatter(withPriority(new JsonLogFormatter(Optional.of(replica))));
            }
        }
    }

    private static Formatter withPriority(Formatter formatter) {
        return new JournalPriorities.PriorityFormatter(JournalPriorities.OF_PROCESS, formatter);
    }
}
