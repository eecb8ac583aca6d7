package dev.myriarch.lib.telemetry;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Span;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.Otlp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Spans and lines of the log as messages of opentelemetry-proto. */
final class Records {
    private static final long NANOS = 1_000_000_000;

    /** Everything is recorded, and the id of a trace ends with random bits. */
    private static final int FLAGS = 0x03;

    private Records() {}

    /** A {@code Span}. */
    static byte[] of(Span.Ended span) {
        Otlp.Span.Builder message =
                Otlp.Span.newBuilder()
                        .setTraceId(id(span.context().trace()))
                        .setSpanId(id(span.context().id()))
                        .setNameBytes(ByteString.copyFromUtf8(span.name()))
                        .setKind(
                                span.kind() == Span.Kind.SERVER
                                        ? Otlp.Span.Kind.KIND_SERVER
                                        : Otlp.Span.Kind.KIND_INTERNAL)
                        .setStartTimeUnixNano(nanos(span.begin()))
                        .setEndTimeUnixNano(nanos(span.begin(), span.took()))
                        .addAllAttributes(OtlpEncoding.attributes(span.attributes()))
                        .setFlags(FLAGS);
        span.parent().ifPresent(parent -> message.setParentSpanId(id(parent.id())));
        span.link()
                .ifPresent(link ->
                        message.addLinks(
                                Otlp.Span.Link.newBuilder()
                                        .setTraceId(id(link.trace()))
                                        .setSpanId(id(link.id()))
                                        .build()
                                        .toByteString()));
        if (span.attributes().containsKey(Span.ERROR)) {
            message.setStatus(
                    Otlp.Span.Status.newBuilder().setCode(Otlp.Span.Status.Code.CODE_ERROR));
        }
        return message.build().toByteArray();
    }

    /** A {@code LogRecord}. */
    static byte[] of(LogEntry entry) {
        Otlp.LogRecord.Builder message =
                Otlp.LogRecord.newBuilder()
                        .setTimeUnixNano(nanos(entry.time()))
                        .setSeverityNumber(entry.severity().number())
                        .setSeverityText(entry.severity().name())
                        .setBody(OtlpEncoding.value(Value.of(entry.text())))
                        .addAllAttributes(OtlpEncoding.attributes(entry.attributes()))
                        .setObservedTimeUnixNano(nanos(entry.time()));
        entry.span()
                .ifPresent(span ->
                        message.setFlags(FLAGS)
                                .setTraceId(id(span.trace()))
                                .setSpanId(id(span.id())));
        return message.build().toByteArray();
    }

    private static ByteString id(long span) {
        return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(span).flip());
    }

    private static ByteString id(UUID trace) {
        return id(trace.getMostSignificantBits()).concat(id(trace.getLeastSignificantBits()));
    }

    static long nanos(Instant time) {
        return time.getEpochSecond() * NANOS + time.getNano();
    }

    private static long nanos(Instant begin, Duration took) {
        return nanos(begin) + took.toNanos();
    }
}
