package dev.myriarch.delivery.catalogue.backends;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A log record as a backend returns it, and what every backend must return for {@link Shop}.
 *
 * @param severity the text, a space and the number
 * @param link the trace ID, a dash and the span ID
 * @param fields of the record and its resource, by their path with dots
 */
record StoredLog(
        String message, Instant time, String severity, String link, Map<String, String> fields) {

    /** Writes the lines and sends the records that {@link #assertComplete} expects. */
    static void send(StarterHost host) {
        host.send("logs", Shop.paymentLogs());
        // Often enough that the sampler keeps one.
        host.writeLines(Shop.PLAIN_LINE.repeat(40));
        host.writeOrders(Shop.BEFORE_OUTAGE);
    }

    static Set<Integer> orders(List<StoredLog> logs) {
        return logs.stream()
                .filter(log -> log.message.startsWith("order "))
                .map(StoredLog::order)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The orders that a destination with {@code minSeverity=ERROR} must get. */
    static Set<Integer> declined(StarterHost host) {
        return host.linesAtGateway().stream()
                .filter(Shop::isDeclined)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * @param started a time before the collector read the first line
     */
    static void assertComplete(List<StoredLog> logs, Instant started) {
        assertThat(logs.toString()).doesNotContain(Shop.SECRETS);
        assertThat(logs)
                .allSatisfy(
                        log -> assertThat(log.fields).containsEntry("host.name", StarterHost.NAME));
        assertThat(orders(logs).stream().filter(Shop.BEFORE_OUTAGE::contains))
                .as("the errors and about half of the rest")
                .contains(10, 20, 30, 40, 50, 60, 70, 80, 90, 100)
                .hasSizeBetween(25, 85);
        assertThat(logs)
                .filteredOn(log -> log.message.startsWith("order "))
                .allSatisfy(StoredLog::assertOrder);
        assertThat(logs)
                .filteredOn(log -> log.message.equals(Shop.PLAIN_LINE.strip()))
                .isNotEmpty()
                .allSatisfy(log -> {
                    assertThat(log.time).isBetween(started, Instant.now());
                    assertThat(log.fields).containsEntry("service.name", "shop");
                });
        assertThat(payment(logs, "masked request").fields)
                .containsEntry("request.password", "****")
                .containsEntry("request.reference", "****");
        assertThat(payment(logs, "harmless request").fields).doesNotContainKey("request.password");
    }

    private static StoredLog payment(List<StoredLog> logs, String message) {
        List<StoredLog> found = logs.stream().filter(log -> log.message.equals(message)).toList();
        assertThat(found).as(message).isNotEmpty();
        StoredLog log = found.getFirst();
        assertThat(log.time).isEqualTo(Shop.time(0));
        assertThat(log.severity).isEqualTo("WARN 13");
        assertThat(log.fields)
                .containsEntry("service.name", "payments")
                .containsEntry("request.size", "123456789");
        return log;
    }

    private void assertOrder() {
        int order = order();
        boolean isDeclined = Shop.isDeclined(order);
        assertThat(message).endsWith(isDeclined ? " declined for ****" : " paid");
        assertThat(time).isEqualTo(Shop.time(order));
        assertThat(severity).isEqualTo(isDeclined ? "error 17" : "info 9");
        assertThat(link).isEqualTo(Shop.traceId(order) + "-" + Shop.spanId(order));
        assertThat(fields)
                .containsEntry("service.name", "shop")
                .containsEntry("order", Integer.toString(order))
                .containsEntry("bytes", "123456789")
                .containsEntry("total", "12.5")
                .containsEntry("pin", "****")
                .containsEntry("user.id", "42")
                .containsEntry("user.email", "****")
                .doesNotContainKey("myriarch.source");
    }

    private int order() {
        return Integer.parseInt(message.split(" ", -1)[1]);
    }

    /** The scalars of these maps by their path with dots. */
    static Map<String, String> flatten(Value... maps) {
        Map<String, String> fields = new TreeMap<>();
        for (Value map : maps) {
            map.entriesOrEmpty()
                    .forEach((key, value) -> {
                        if (value instanceof Value.Mapping) {
                            flatten(value)
                                    .forEach((inner, text) -> fields.put(key + "." + inner, text));
                        } else {
                            fields.put(key, text(value));
                        }
                    });
        }
        return fields;
    }

    /** A text as it is, and any other value as JSON. */
    static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : Json.write(value);
    }
}
