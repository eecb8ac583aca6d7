package dev.myriarch.delivery.rollout.backlog;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An amount of data in the queue of one exporter for one signal.
 *
 * @param isStored the queue is persistent, so data that a change abandons stays on the host
 * @param isUpperBound the queue was draining when the agent reported this amount
 */
public record QueueContent(
        String exporter,
        String signal,
        long amount,
        Unit unit,
        boolean isStored,
        boolean isUpperBound) {
    private static final int MAX_NAMED = 3;

    /** The values of {@code sending_queue.sizer}. */
    public enum Unit implements LowerCaseEnum {
        REQUESTS,
        ITEMS,
        BYTES;

        public static Unit of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }

        /** What the queue of an exporter with these settings counts. */
        public static Unit ofExporter(Value settings) {
            Value sizer = settings.at("sending_queue").at("sizer");
            if (sizer.equals(Value.of(BYTES.text()))) {
                return BYTES;
            }
            return sizer.equals(Value.of(ITEMS.text())) ? ITEMS : REQUESTS;
        }
    }

    /** Such as {@code 84 requests of logs in the memory queue of otlp_http}. */
    public String text() {
        return "%s%s in the %s queue of %s"
                .formatted(
                        isUpperBound ? "up to " : "",
                        quantity(),
                        isStored ? "stored" : "memory",
                        exporter);
    }

    /** The first few, and how many others there are. */
    public static String text(List<QueueContent> queues) {
        int others = queues.size() - MAX_NAMED;
        return queues.stream()
                        .limit(MAX_NAMED)
                        .map(QueueContent::text)
                        .collect(Collectors.joining(", "))
                + (others > 0 ? " and %d more".formatted(others) : "");
    }

    private String quantity() {
        return switch (unit) {
            case REQUESTS -> count("request") + " of " + signal;
            case BYTES -> count("byte") + " of " + signal;
            case ITEMS ->
                    count(
                            switch (signal) {
                                case "logs" -> "log record";
                                case "metrics" -> "data point";
                                case "traces" -> "span";
                                default -> "sample";
                            });
        };
    }

    private String count(String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", amount, noun, amount == 1 ? "" : "s");
    }

    Value toValue() {
        return new Value.Mapping(
                Map.of(
                        "exporter", Value.of(exporter),
                        "signal", Value.of(signal),
                        "amount", Value.of(amount),
                        "unit", Value.of(unit.text()),
                        "stored", Value.of(isStored),
                        "upper_bound", Value.of(isUpperBound)));
    }
}
