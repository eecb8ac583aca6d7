package dev.myriarch.delivery.catalogue.backends;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The logs and traces of an invented shop. Each order has a line in a file, and a trace. */
final class Shop {
    static final Orders BEFORE_OUTAGE = new Orders(1, 100);
    static final Orders DURING_OUTAGE = new Orders(101, 200);

    /** None of these may reach a backend. */
    static final List<String> SECRETS =
            List.of("hunter2", "ada@example.com", "4111111111111111", "73914628");

    /** Has no time and no fields. */
    static final String PLAIN_LINE = "panic: out of memory\n";

    /** An hour ago, so that a backend's own time would not pass for it. */
    @SuppressWarnings("TimeInStaticInitializer") // Backends discard a fixed time once it is old.
    private static final Instant START =
            Instant.now().minus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);

    private Shop() {}

    /** Every tenth order is declined. Its line is an error, which the sampler keeps. */
    record Orders(int first, int last) {
        boolean contains(int order) {
            return first <= order && order <= last;
        }

        String lines() {
            return join("", Shop::line);
        }

        /** The span checkout of the service shop, with its child charge of the service payments. */
        String traces() {
            return """
            {"resourceSpans": [
              {"resource": %s, "scopeSpans": [{"spans": [%s]}]},
              {"resource": %s, "scopeSpans": [{"spans": [%s]}]}]}
            """
                    .formatted(
                            resource("shop"),
                            join(",", Shop::checkoutSpan),
                            resource("payments"),
                            join(",", Shop::chargeSpan));
        }

        private String join(String separator, IntFunction<String> text) {
            return IntStream.rangeClosed(first, last)
                    .mapToObj(text)
                    .collect(Collectors.joining(separator));
        }
    }

    static boolean isDeclined(int order) {
        return order % 10 == 0;
    }

    static Instant time(int order) {
        return START.plusMillis(order * 1001L);
    }

    static String traceId(int order) {
        Random random = new Random(order * 0x9E3779B97F4A7C15L);
        return "%016x%016x".formatted(random.nextLong() | Long.MIN_VALUE, random.nextLong());
    }

    static String spanId(int order) {
        return "a%015x".formatted(order);
    }

    /**
     * Two records that the service payments sends over OTLP, at the time of order 0. The mask turns
     * the integers in the first into doubles.
     */
    static String paymentLogs() {
        return """
        {"resourceLogs": [{"resource": %s, "scopeLogs": [{"logRecords": [
          {"timeUnixNano": "%d", "severityNumber": 13, "severityText": "WARN",
           "body": {"stringValue": "masked request"},
           "attributes": [{"key": "request", "value": {"kvlistValue": {"values": [
             {"key": "size", "value": {"intValue": 123456789}},
             {"key": "password", "value": {"stringValue": "hunter2"}},
             {"key": "reference", "value": {"intValue": "4111111111111111"}}]}}}]},
          {"timeUnixNano": "%<d", "severityNumber": 13, "severityText": "WARN",
           "body": {"stringValue": "harmless request"},
           "attributes": [{"key": "request", "value": {"kvlistValue": {"values": [
             {"key": "size", "value": {"intValue": 123456789}}]}}}]}]}]}]}
        """
                .formatted(resource("payments"), nanos(time(0)));
    }

    static String metrics() {
        return """
        {"resourceMetrics": [{"resource": %s, "scopeMetrics": [{"metrics": [
          {"name": "carts.open", "gauge": {"dataPoints": [{"asInt": 7, "timeUnixNano": "%d"}]}}]}]}]}
        """
                .formatted(resource("shop"), nanos(time(0)));
    }

    static long nanos(Instant time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }

    private static String line(int order) {
        return """
        {"time":"%s","level":"%s","msg":"order %d %s","order":%3$d,"bytes":123456789,"total":12.5,\
        "pin":73914628,"user":{"id":42,"email":"ada@example.com"},"trace_id":"%s","span_id":"%s"}
        """
                .formatted(
                        DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                                time(order).atOffset(ZoneOffset.ofHours(2))),
                        isDeclined(order) ? "error" : "info",
                        order,
                        isDeclined(order) ? "declined for ada@example.com" : "paid",
                        traceId(order),
                        spanId(order));
    }

    /** Takes 250 ms, and links to the order before it. */
    private static String checkoutSpan(int order) {
        return """
        {"traceId": "%s", "spanId": "%s", "name": "checkout", "kind": 2, "status": {"code": %d},
         "startTimeUnixNano": "%d", "endTimeUnixNano": "%d",
         "links": [{"traceId": "%s", "spanId": "%s"}],
         "attributes": [
           {"key": "order.id", "value": {"intValue": %d}},
           {"key": "pin", "value": {"intValue": 73914628}},
           {"key": "url.full", "value": {"stringValue": "/pay?token=hunter2&page=2"}}]}
        """
                .formatted(
                        traceId(order),
                        spanId(order),
                        isDeclined(order) ? 2 : 0,
                        nanos(time(order)),
                        nanos(time(order).plusMillis(250)),
                        traceId(order - 1),
                        spanId(order - 1),
                        order);
    }

    private static String chargeSpan(int order) {
        return """
        {"traceId": "%s", "spanId": "%016x", "parentSpanId": "%s", "name": "charge", "kind": 3,
         "startTimeUnixNano": "%d", "endTimeUnixNano": "%d",
         "events": [{"name": "receipt", "timeUnixNano": "%<d", "attributes": [
           {"key": "to", "value": {"stringValue": "ada@example.com"}}]}]}
        """
                .formatted(
                        traceId(order),
                        order,
                        spanId(order),
                        nanos(time(order).plusMillis(10)),
                        nanos(time(order).plusMillis(200)));
    }

    private static String resource(String service) {
        return "{\"attributes\": [{\"key\": \"service.name\", \"value\": {\"stringValue\": \"%s\"}}]}"
                .formatted(service);
    }
}
