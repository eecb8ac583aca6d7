package dev.myriarch.fleet.dataflow.otlp;

import com.google.protobuf.ByteString;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ElasticsearchRejections;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowReport;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.RejectedItems;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.proto.Otlp;
import dev.myriarch.lib.redaction.ParserErrors;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a collector's warnings and errors: the message, the error text without the input that a
 * parser or OTTL printed, the OTTL statement, an unset variable's name, the error type of a
 * rejected document, and the reason and counts of a partial success, but no other attribute.
 * Collectors also send their info records, which can hold users' data (the debug exporter prints
 * it). These are skipped, except for failed exports, which are logged at that level while they are
 * being retried. Secrets are not redacted yet.
 */
final class LogsReader implements ResourceReader {
    /** Different messages in one request; further ones are skipped. */
    static final int MAX_ENTRIES = 50;

    /** Before redaction, whose cost this limits. */
    static final int MAX_MESSAGE_LENGTH = 4096;

    private static final int INFO = 9;
    private static final int WARN = 13;
    private static final int ERROR = 17;
    private static final String KIND = "otelcol.component.kind";
    private static final String ID = "otelcol.component.id";
    private static final String SIGNAL = "otelcol.signal";
    private static final Set<String> SCOPE_ATTRIBUTES = Set.of(KIND, ID, SIGNAL);

    /** Collector 0.164 uses the first, 0.149 the second, which can also be a record's attribute. */
    private static final List<String> ERROR_ATTRIBUTES = List.of("exception.message", "error");

    /** What the OTLP exporters log when a backend rejects items or sends a warning. */
    private static final String PARTIAL_SUCCESS = "Partial success response";

    private static final String UNSET_VARIABLE =
            "Configuration references unset environment variable";

    private static final String REASON = "message";

    /** Of a rejected document. Its {@code error.reason} and {@code index} can hold its values. */
    private static final String ERROR_TYPE = "error.type";

    /** Messages whose detail is in an attribute of their own, and that attribute. */
    private static final Map<String, String> DETAILS =
            Map.of(
                    PARTIAL_SUCCESS,
                    REASON,
                    UNSET_VARIABLE,
                    "name",
                    ParserErrors.REJECTED_DOCUMENT,
                    ERROR_TYPE);

    private static final Map<String, FlowSignal> REJECTED =
            Map.of(
                    "dropped_log_records",
                    FlowSignal.LOGS,
                    "dropped_data_points",
                    FlowSignal.METRICS,
                    "dropped_spans",
                    FlowSignal.TRACES,
                    "dropped_samples",
                    FlowSignal.PROFILES,
                    "dropped_profiles",
                    FlowSignal.PROFILES);

    /** The backend states the count; no request has more items. */
    private static final long MAX_REJECTED = 1_000_000_000;

    private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,17}");

    private static final Set<String> RECORD_ATTRIBUTES =
            Stream.of(
                            ERROR_ATTRIBUTES,
                            ParserErrors.STATEMENT_ATTRIBUTES.values(),
                            Set.copyOf(DETAILS.values()),
                            REJECTED.keySet())
                    .flatMap(Collection::stream)
                    .collect(Collectors.toUnmodifiableSet());

    private record Line(
            boolean isError, String message, long timeNanos, Map<FlowSignal, Long> rejected) {}

    private final Map<ComponentSignal, RejectedItems> rejected = new LinkedHashMap<>();
    private final Map<String, CollectorLogEntry> entries = new LinkedHashMap<>();
    private Instant next;

    /** Records get the server's time, because a host's clock may be wrong. */
    LogsReader(Instant receivedAt) {
        next = receivedAt;
    }

    @Override
    public void readScope(Otlp.ScopeRecords scope) throws IOException {
        Map<String, String> attributes =
                OtlpDecoding.attributes(scope.getScope().getAttributesList(), SCOPE_ATTRIBUTES);
        String id = Ellipsis.prefix(attributes.getOrDefault(ID, ""), MAX_NAME_LENGTH);
        Optional<ComponentRef> component =
                FlowComponentKind.parse(attributes.getOrDefault(KIND, "").toLowerCase(Locale.ROOT))
                        .filter(_ -> !id.isEmpty())
                        .map(kind -> new ComponentRef(kind, id));
        if (component.filter(each -> each.isTemporary() || each.isContentCounter()).isPresent()) {
            return;
        }
        Optional<FlowSignal> signal = FlowSignal.parse(attributes.getOrDefault(SIGNAL, ""));
        for (ByteString record : scope.getRecordsList()) {
            readRecord(OtlpDecoding.parse(Otlp.LogRecord.parser(), record), signal)
                    .ifPresent(line -> add(line, component));
        }
    }

    @Override
    public Optional<FlowReport> report(String version) {
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new LogsReport(
                                entries.values().stream()
                                        .sorted(Comparator.comparing(CollectorLogEntry::lastAt))
                                        .toList(),
                                List.copyOf(rejected.values())));
    }

    private void add(Line line, Optional<ComponentRef> component) {
        // Keeps the order of the records.
        next = next.plus(1, ChronoUnit.MICROS);
        CollectorLogEntry entry =
                new CollectorLogEntry(next, next, 1, line.isError, component, line.message);
        String key = entry.foldingKey();
        if (entries.size() < MAX_ENTRIES || entries.containsKey(key)) {
            entries.merge(key, entry, CollectorLogEntry::fold);
        }
        component
                .filter(each -> each.kind() == FlowComponentKind.EXPORTER)
                .ifPresent(exporter ->
                        line.rejected.forEach((signal, count) ->
                                addRejected(
                                        new RejectedItems(
                                                new ComponentSignal(exporter, signal),
                                                line.timeNanos,
                                                (double) count))));
    }

    private void addRejected(RejectedItems items) {
        if (rejected.size() < RejectedItems.MAX_ENTRIES || rejected.containsKey(items.exporter())) {
            rejected.merge(items.exporter(), items, RejectedItems::plus);
        }
    }

    private static Optional<Line> readRecord(Otlp.LogRecord record, Optional<FlowSignal> signal)
            throws IOException {
        int severity = record.getSeverityNumber();
        String body = OtlpDecoding.text(record.getBody());
        Map<String, String> attributes =
                OtlpDecoding.attributes(record.getAttributesList(), RECORD_ATTRIBUTES);
        String error =
                (DETAILS.containsKey(body)
                                ? Stream.of(DETAILS.get(body))
                                : ERROR_ATTRIBUTES.stream())
                        .filter(attributes::containsKey)
                        .map(attributes::get)
                        .findFirst()
                        .orElse("");
        boolean isRetry =
                severity >= INFO && !error.isEmpty() && body.startsWith("Exporting failed");
        if (severity < WARN && !isRetry) {
            return Optional.empty();
        }
        String statement =
                attributes.getOrDefault(
                        ParserErrors.STATEMENT_ATTRIBUTES.getOrDefault(body, ""), "");
        String message = message(body, statement, error);
        return Optional.of(
                new Line(
                        severity >= ERROR,
                        cut(message),
                        record.getTimeUnixNano(),
                        rejectedBy(body, attributes, signal)));
    }

    private static Map<FlowSignal, Long> rejectedBy(
            String body, Map<String, String> attributes, Optional<FlowSignal> signal) {
        if (body.equals(ParserErrors.REJECTED_DOCUMENT)
                && ElasticsearchRejections.isRejection(attributes.getOrDefault(ERROR_TYPE, ""))) {
            // Count zero here; ElasticsearchRejections takes the number from the exporter's metric.
            return signal.map(each -> Map.of(each, 0L)).orElse(Map.of());
        }
        return body.equals(PARTIAL_SUCCESS) ? rejectedCounts(attributes) : Map.of();
    }

    private static String message(String body, String statement, String error) {
        ParserErrors.Entry entry =
                ParserErrors.withoutInput(new ParserErrors.Entry(cut(body), cut(error)));
        String cause = statement.isEmpty() ? entry.error() : statement + ", " + entry.error();
        return cause.isEmpty() || body.isEmpty()
                ? entry.message() + cause
                : entry.message() + (body.endsWith(".") ? " " : ": ") + cause;
    }

    /** Empty for a partial success that is only a warning. */
    private static Map<FlowSignal, Long> rejectedCounts(Map<String, String> attributes) {
        Map<FlowSignal, Long> counts = new EnumMap<>(FlowSignal.class);
        REJECTED.forEach((name, signal) -> {
            String count = attributes.getOrDefault(name, "");
            if (COUNT.matcher(count).matches()) {
                counts.put(signal, Math.min(Long.parseLong(count), MAX_REJECTED));
            }
        });
        return counts;
    }

    /**
     * Exactly at the limit, even within a pair: {@link ReportIntake} detects a cut by its length.
     */
    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH));
    }
}
