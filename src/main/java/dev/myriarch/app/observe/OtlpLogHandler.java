package dev.myriarch.app.observe;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.LogContext;
import dev.myriarch.lib.base.Span;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.telemetry.Exporter;
import dev.myriarch.lib.telemetry.LogEntry;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.logging.ErrorManager;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

/** Passes log records to the OTLP exporter, with the same fields as {@link JsonLogFormatter}. */
public final class OtlpLogHandler extends Handler {
    /** Characters of a message or a stack trace. */
    private static final int MAX_LENGTH = 16_384;

    private final Exporter exporter;

    public OtlpLogHandler(Exporter exporter) {
        this.exporter = exporter;
        setFormatter(new SimpleFormatter());
        setFilter(new OutageLogFilter());
    }

    @Override
    public void publish(LogRecord entry) {
        try {
            if (isLoggable(entry)) {
                exporter.log(read(entry));
            }
        } catch (RuntimeException e) {
            // The code that logs must not fail because of the export.
            reportError("a line of the log cannot be sent", e, ErrorManager.FORMAT_FAILURE);
        }
    }

    private LogEntry read(LogRecord entry) {
        Map<String, Value> attributes = new LinkedHashMap<>();
        attributes.put("component", Value.of(TextLogFormatter.component(entry.getLoggerName())));
        LogContext.current()
                .forEach((field, value) -> attributes.put(field.text(), Value.of(value)));
        if (entry.getThrown() != null) {
            StringWriter trace = new StringWriter();
            entry.getThrown().printStackTrace(new PrintWriter(trace, true));
            attributes.put("exception.type", Value.of(entry.getThrown().getClass().getName()));
            attributes.put("exception.stacktrace", Value.of(bounded(trace.toString())));
        }
        return new LogEntry(
                entry.getInstant(),
                LogEntry.Severity.valueOf(TextLogFormatter.level(entry.getLevel())),
                bounded(getFormatter().formatMessage(entry)),
                attributes,
                Span.current());
    }

    private static String bounded(String text) {
        return text.length() > MAX_LENGTH ? Ellipsis.prefix(text, MAX_LENGTH) + " …" : text;
    }

    @Override
    public void flush() {
        // The exporter sends every few seconds.
    }

    @Override
    public void close() {
        // The exporter has its own end.
    }
}
