package dev.myriarch.app.observe;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.UnaryOperator;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;

/** Rewrites a log record that contains a secret, before a handler formats it. Thread-safe. */
final class RedactingLogFilter implements Filter {
    private static final Formatter MESSAGES = new SimpleFormatter();

    private final @Nullable Filter previous;
    private final UnaryOperator<String> redaction;

    /**
     * @param previous the handler's filter so far, which still decides what is logged
     */
    RedactingLogFilter(@Nullable Filter previous, UnaryOperator<String> redaction) {
        this.previous = previous;
        this.redaction = redaction;
    }

    @Override
    public boolean isLoggable(LogRecord entry) {
        if (previous != null && !previous.isLoggable(entry)) {
            return false;
        }
        StringWriter text = new StringWriter().append(MESSAGES.formatMessage(entry));
        if (entry.getThrown() != null) {
            entry.getThrown().printStackTrace(new PrintWriter(text.append('\n'), true));
        }
        String redacted = redaction.apply(text.toString());
        if (!redacted.equals(text.toString())) {
            // An exception's message cannot be changed, so its trace becomes part of the message.
            entry.setMessage(redacted);
            entry.setParameters(null);
            entry.setThrown(null);
        }
        return true;
    }
}
