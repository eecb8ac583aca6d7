package dev.myriarch.lib.telemetry;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.OutboundException;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.lib.proto.Otlp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;

/** Whoever takes OTLP over HTTP, such as a collector. Thread-safe. */
final class Receiver {
    private static final HttpCall.Limits LIMITS =
            new HttpCall.Limits(Duration.ofSeconds(10), 64 << 10, 0);

    private final HttpCaller http;
    private final URI endpoint;
    private final Supplier<Map<String, String>> headers;

    /** What came of a request. */
    sealed interface Answer {
        /**
         * @param refused records that it did not want
         */
        record Taken(long refused) implements Answer {}

        /** Another try gives the same. */
        record Refused(String reason) implements Answer {}

        /**
         * @param pause that it asks for
         */
        record Busy(String reason, Optional<Duration> pause) implements Answer {}
    }

    /**
     * @param endpoint to which the path of the signal is added
     * @param headers that let us in; asked for each request
     */
    Receiver(HttpCaller http, URI endpoint, Supplier<Map<String, String>> headers) {
        this.http = http;
        this.endpoint = endpoint;
        this.headers = headers;
    }

    Answer send(Signal signal, byte[] request) {
        try {
            Map<String, String> fields = new HashMap<>(headers.get());
            fields.put("Content-Type", "application/x-protobuf");
            fields.put("Content-Encoding", "gzip");
            return answer(http.send(HttpCall.post(address(signal), fields, zip(request), LIMITS)));
        } catch (OutboundException e) {
            return e.kind() == OutboundException.Kind.REFUSED
                    ? new Answer.Refused(e.getMessage())
                    : new Answer.Busy(e.getMessage(), Optional.empty());
        } catch (MyriarchException unreadable) {
            return new Answer.Busy(String.valueOf(unreadable.getMessage()), Optional.empty());
        }
    }

    private URI address(Signal signal) {
        String base = endpoint.toString();
        return URI.create(base + (base.endsWith("/") ? "" : "/") + "v1/" + signal.text());
    }

    private static byte[] zip(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    /** Which statuses are worth another try is a rule of the protocol. */
    private Answer answer(OutboundResponse response) {
        String reason = "%s returned %d".formatted(endpoint.getHost(), response.status());
        // The protocol names 200 only, but Loki returns 204.
        if (response.status() / 100 == 2) {
            return new Answer.Taken(refused(response.body()));
        }
        return switch (response.status()) {
            case 429, 502, 503, 504 -> new Answer.Busy(reason, response.retryAfter(Instant.now()));
            case 401, 403 -> new Answer.Refused(reason + ": look at telemetry.otlp.headersFile");
            default -> new Answer.Refused(reason);
        };
    }

    /** The count in {@code partial_success}; what is no such message refuses nothing. */
    private static long refused(byte[] body) {
        try {
            return Math.max(
                    0,
                    Otlp.ExportResponse.parseFrom(body).getPartialSuccess().getRejectedRecords());
        } catch (IOException unknown) {
            return 0;
        }
    }
}
