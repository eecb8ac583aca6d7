package dev.myriarch.released;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;

/**
 * The OTLP requests in which a collector reports about itself. It receives 100 log records a second
 * and exports a share of them. Field numbers are those of opentelemetry-proto 1.
 *
 * @param start of the collector process, and so of its counters
 */
public record CollectorTelemetry(AgentId agent, Instant start, Instant now) {
    private static final int RECORDS_PER_SECOND = 100;
    private static final int QUEUE_CAPACITY = 1000;
    private static final int CUMULATIVE = 2;
    private static final int WARN = 13;
    private static final int ERROR = 17;

    /** The exporter loses every record after {@code failingSince}. */
    byte[] metrics(int exportedPercent, Instant failingSince) {
        long millis = Duration.between(start, now).toMillis();
        long received = millis * RECORDS_PER_SECOND / 1000;
        long lost =
                now.isAfter(failingSince)
                        ? received
                                - Duration.between(start, failingSince).toMillis()
                                        * RECORDS_PER_SECOND
                                        / 1000
                        : 0;
        return metrics(received, (received - lost) * exportedPercent / 100, lost);
    }

    /** With these numbers of log records since the start. */
    public byte[] metrics(long received, long sent, long lost) {
        return metrics(received, sent, lost, join());
    }

    /** The same, for an exporter that has {@code queued} requests in its sending queue. */
    public byte[] metrics(long received, long sent, long lost, long queued) {
        return metrics(
                received,
                sent,
                lost,
                join(queueGauge("size", queued), queueGauge("capacity", QUEUE_CAPACITY)));
    }

    private UnknownFieldSet queueGauge(String name, long value) {
        UnknownFieldSet point =
                message(
                        1,
                        fixed(3, nanos(now)),
                        fixed(6, value),
                        attribute(7, "exporter", "otlp_grpc"),
                        attribute(7, "data_type", "logs"));
        return message(2, text(1, "otelcol_exporter_queue_" + name), message(5, point));
    }

    private byte[] metrics(long received, long sent, long lost, UnknownFieldSet queue) {
        UnknownFieldSet exporter = attribute(7, "exporter", "otlp_grpc");
        return request(
                join(
                        counter("process_uptime", join(), Duration.between(start, now).toSeconds()),
                        counter(
                                "receiver_accepted_log_records",
                                attribute(7, "receiver", "otlp"),
                                received),
                        counter("exporter_sent_log_records", exporter, sent),
                        queue,
                        lost == 0
                                ? join()
                                : counter("exporter_send_failed_log_records", exporter, lost)));
    }

    byte[] warning(String text) {
        return request(
                message(2, fixed(1, nanos(now)), number(2, WARN), message(5, text(1, text))));
    }

    /** What the exporter logs while its destination is down. */
    public byte[] connectionRefused() {
        UnknownFieldSet scope =
                message(
                        1,
                        attribute(3, "otelcol.component.kind", "exporter"),
                        attribute(3, "otelcol.component.id", "otlp_grpc"));
        UnknownFieldSet entry =
                message(
                        2,
                        fixed(1, nanos(now)),
                        number(2, ERROR),
                        message(5, text(1, "Exporting failed. Dropping data.")),
                        attribute(6, "error", "connect: connection refused"));
        return request(join(scope, entry));
    }

    /** Metrics and logs have the same envelope: resources, their scopes, and the scopes' items. */
    private byte[] request(UnknownFieldSet items) {
        UnknownFieldSet resource =
                message(1, attribute(1, "service.instance.id", agent.toString()));
        return message(1, resource, message(2, items)).toByteArray();
    }

    private UnknownFieldSet counter(String name, UnknownFieldSet attributes, long value) {
        UnknownFieldSet point =
                message(
                        1,
                        fixed(2, nanos(start)),
                        fixed(3, nanos(now)),
                        fixed(6, value),
                        attributes);
        return message(
                2,
                text(1, "otelcol_" + name),
                message(7, point, number(2, CUMULATIVE), number(3, 1)));
    }

    private static long nanos(Instant time) {
        return Duration.between(Instant.EPOCH, time).toNanos();
    }

    private static UnknownFieldSet attribute(int field, String key, String value) {
        return message(field, text(1, key), message(2, text(1, value)));
    }

    private static UnknownFieldSet message(int field, UnknownFieldSet... parts) {
        return of(field, Field.newBuilder().addLengthDelimited(join(parts).toByteString()));
    }

    private static UnknownFieldSet text(int field, String value) {
        return of(field, Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(value)));
    }

    private static UnknownFieldSet number(int field, long value) {
        return of(field, Field.newBuilder().addVarint(value));
    }

    private static UnknownFieldSet fixed(int field, long value) {
        return of(field, Field.newBuilder().addFixed64(value));
    }

    private static UnknownFieldSet of(int field, Field.Builder value) {
        return UnknownFieldSet.newBuilder().addField(field, value.build()).build();
    }

    private static UnknownFieldSet join(UnknownFieldSet... parts) {
        UnknownFieldSet.Builder all = UnknownFieldSet.newBuilder();
        for (UnknownFieldSet part : parts) {
            all.mergeFrom(part);
        }
        return all.build();
    }
}
