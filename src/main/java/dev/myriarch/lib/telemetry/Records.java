package dev.myriarch.lib.telemetry;

import dev.myriarch.lib.base.Span;
import java.time.Duration;
import java.time.Instant;

/** Spans and lines of the log as messages of opentelemetry-proto. */
final class Records {
    private static final long NANOS = 1_000_000_000;

    /** Everything is recorded, and the id of a trace ends with random bits. */
    private static final int FLAGS = 0x03;

    private static final int INTERNAL = 1;
    private static final int SERVER = 2;
    private static final int ERROR = 2;

    private Records() {}

    /** A {@code Span}. */
    static byte[] of(Span.Ended span) {
        WireMessage message =
                new WireMessage()
                        .id(1, span.context().trace())
                        .id(2, span.context().id())
                        .text(5, span.name())
                        .number(6, span.kind() == Span.Kind.SERVER ? SERVER : INTERNAL)
                        .fixed(7, nanos(span.begin()))
                        .fixed(8, nanos(span.begin(), span.took()))
                        .attributes(9, span.attributes())
                        .fixed(16, FLAGS);
        span.parent().ifPresent(parent -> message.id(4, parent.id()));
        span.link()
                .ifPresent(link ->
                        message.message(
                                13, new WireMessage().id(1, link.trace()).id(2, link.id())));
        if (span.attributes().containsKey(Span.ERROR)) {
            message.message(15, new WireMessage().number(3, ERROR));
        }
        return message.toBytes();
    }

    /** A {@code LogRecord}. */
    static byte[] of(LogEntry entry) {
        WireMessage message =
                new WireMessage()
                        .fixed(1, nanos(entry.time()))
                        .number(2, entry.severity().number())
                        .text(3, entry.severity().name())
                        .message(5, new WireMessage().text(1, entry.text()))
                        .attributes(6, entry.attributes())
                        .fixed(11, nanos(entry.time()));
        entry.span()
                .ifPresent(span -> message.fixed(8, FLAGS).id(9, span.trace()).id(10, span.id()));
        return message.toBytes();
    }

    static long nanos(Instant time) {
        return time.getEpochSecond() * NANOS + time.getNano();
    }

    private static long nanos(Instant begin, Duration took) {
        return nanos(begin) + took.toNanos();
    }
}
