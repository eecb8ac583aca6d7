package dev.myriarch.app.observe;

import dev.myriarch.lib.base.LogContext;
import dev.myriarch.lib.base.output.ControlCharacters;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Formats a log entry as one line: time in UTC, level, component, message, and the log context in
 * brackets. A stack trace follows below it. The line does not name the replica.
 */
public final class TextLogFormatter extends Formatter {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    @Override
    public String format(LogRecord entry) {
        StringBuilder line = new StringBuilder(120);
        line.append(TIME.format(entry.getInstant())).append(' ');
        line.append(level(entry.getLevel())).append(' ');
        line.append(component(entry.getLoggerName())).append(": ");
        line.append(oneLine(formatMessage(entry)));
        LogContext.current()
                .forEach((field, value) ->
                        line.append(" [")
                                .append(field.text())
                                .append('=')
                                .append(value)
                                .append(']'));
        line.append('\n');
        if (entry.getThrown() != null) {
            StringWriter trace = new StringWriter();
            entry.getThrown().printStackTrace(new PrintWriter(trace, true));
            // Without the margin, a line of an exception's message could pass for an entry.
            trace.toString()
                    .lines()
                    .forEach(each ->
                            line.append(each.startsWith("\tat ") ? "" : "\t> ")
                                    .append(each)
                                    .append('\n'));
        }
        return ControlCharacters.escape(line.toString());
    }

    /** The four words of our logs; java.util.logging has more names for the same. */
    static String level(Level level) {
        if (level.intValue() >= Level.SEVERE.intValue()) {
            return "ERROR";
        }
        if (level.intValue() >= Level.WARNING.intValue()) {
            return "WARN";
        }
        return level.intValue() >= Level.INFO.intValue() ? "INFO" : "DEBUG";
    }

    /** {@code dev.myriarch.delivery.opamp.session.AgentSessions} becomes {@code opamp}. */
    static String component(String logger) {
        String prefix = "dev.myriarch.";
        if (logger == null || !logger.startsWith(prefix)) {
            return logger == null ? "" : logger;
        }
        String rest = logger.substring(prefix.length());
        int dot = rest.indexOf('.');
        return dot < 0 ? rest : rest.substring(0, dot);
    }

    /** A message with line breaks could pretend to be several entries. */
    public static String oneLine(String message) {
        return ControlCharacters.escape(message.replace("\r", "\\r").replace("\n", "\\n"));
    }
}
