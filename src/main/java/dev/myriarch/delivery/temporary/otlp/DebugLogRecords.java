package dev.myriarch.delivery.temporary.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.myriarch.delivery.temporary.SampledRecord;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.Otlp;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a collector's own log from an OTLP request in protobuf. Secrets are redacted, because
 * components log their settings at the level debug. Attributes that are maps are left out.
 */
record DebugLogRecords(SecretRedactor redactor) {
    private static final int MAX_RECORDS = 1024;
    private static final int MAX_ATTRIBUTES = 32;
    private static final int MAX_ELEMENTS = 100;

    // AnyValue.array_value and ArrayValue.values, which otlp.proto omits so that nothing nests.
    private static final int ARRAY_FIELD = 5;
    private static final int ELEMENTS_FIELD = 1;

    /** Limits the cost of redaction. */
    private static final int MAX_TEXT_LENGTH = 8192;

    private record Line(long time, SampledRecord record) {}

    /**
     * @throws IOException if the body is not such a request
     */
    List<SampledRecord> read(byte[] body) throws IOException {
        // A request groups the lines by component.
        return lines(body).stream()
                .sorted(Comparator.comparingLong(Line::time))
                .map(Line::record)
                .toList();
    }

    private List<Line> lines(byte[] body) throws IOException {
        List<Line> records = new ArrayList<>();
        for (ByteString resource : Otlp.ExportRequest.parseFrom(body).getResourcesList()) {
            for (ByteString bytes : Otlp.ResourceRecords.parseFrom(resource).getScopesList()) {
                Otlp.ScopeRecords scope = Otlp.ScopeRecords.parseFrom(bytes);
                Value described =
                        new Value.Mapping(
                                Map.of(
                                        "attributes",
                                        attributes(scope.getScope().getAttributesList())));
                for (ByteString record : scope.getRecordsList()) {
                    if (records.size() == MAX_RECORDS) {
                        return records;
                    }
                    Otlp.LogRecord parsed = Otlp.LogRecord.parseFrom(record);
                    records.add(
                            new Line(
                                    parsed.getTimeUnixNano(),
                                    new SampledRecord(
                                            Value.emptyMapping(),
                                            described,
                                            line(parsed),
                                            record.size(),
                                            1)));
                }
            }
        }
        return records;
    }

    private Value line(Otlp.LogRecord record) throws IOException {
        Map<String, Value> line = new LinkedHashMap<>();
        line.put("timeUnixNano", Value.of(Long.toUnsignedString(record.getTimeUnixNano())));
        line.put("severityNumber", Value.of(record.getSeverityNumber()));
        line.put("severityText", Value.of(cut(record.getSeverityText())));
        value("", record.getBody()).ifPresent(body -> line.put("body", body));
        line.put("attributes", attributes(record.getAttributesList()));
        return new Value.Mapping(line);
    }

    private Value attributes(List<ByteString> pairs) throws IOException {
        List<Value> attributes = new ArrayList<>();
        for (ByteString bytes : pairs.subList(0, Math.min(pairs.size(), MAX_ATTRIBUTES))) {
            Otlp.KeyValue pair = Otlp.KeyValue.parseFrom(bytes);
            String key = cut(pair.getKey());
            value(key, pair.getValue())
                    .ifPresent(value ->
                            attributes.add(
                                    new Value.Mapping(
                                            Map.of("key", Value.of(key), "value", value))));
        }
        return new Value.Sequence(attributes);
    }

    private Optional<Value> value(String key, Otlp.AnyValue value) throws IOException {
        return switch (value.getValueCase()) {
            case STRING_VALUE ->
                    typed("stringValue", Value.of(redact(key, value.getStringValue())));
            case BOOL_VALUE -> typed("boolValue", Value.of(value.getBoolValue()));
            case INT_VALUE -> typed("intValue", Value.of(Long.toString(value.getIntValue())));
            case DOUBLE_VALUE ->
                    typed(
                            "doubleValue",
                            Double.isFinite(value.getDoubleValue())
                                    ? Value.of(value.getDoubleValue())
                                    : Value.of(Double.toString(value.getDoubleValue())));
            case VALUE_NOT_SET -> {
                List<ByteString> array =
                        value.getUnknownFields().getField(ARRAY_FIELD).getLengthDelimitedList();
                yield array.isEmpty()
                        ? Optional.empty()
                        : typed(
                                "arrayValue",
                                new Value.Mapping(Map.of("values", list(key, array.getLast()))));
            }
        };
    }

    /** The elements become texts, with an ellipsis for a list or a map among them. */
    private Value list(String key, ByteString array) throws IOException {
        List<ByteString> elements =
                UnknownFieldSet.parseFrom(array).getField(ELEMENTS_FIELD).getLengthDelimitedList();
        List<String> texts = new ArrayList<>();
        for (ByteString bytes : elements.subList(0, Math.min(elements.size(), MAX_ELEMENTS))) {
            texts.add(redact(key, text(Otlp.AnyValue.parseFrom(bytes))));
        }
        if (elements.size() > MAX_ELEMENTS) {
            texts.add("… %d more".formatted(elements.size() - MAX_ELEMENTS));
        }
        // Also as a whole: in a command line, one element names the secret in the next.
        return new Value.Sequence(
                redactor.redactNamed(key, Value.ofTexts(texts)).elementsOrEmpty().stream()
                        .flatMap(each -> typed("stringValue", each).stream())
                        .toList());
    }

    private static String text(Otlp.AnyValue element) {
        return switch (element.getValueCase()) {
            case STRING_VALUE -> element.getStringValue();
            case BOOL_VALUE -> String.valueOf(element.getBoolValue());
            case INT_VALUE -> String.valueOf(element.getIntValue());
            case DOUBLE_VALUE -> String.valueOf(element.getDoubleValue());
            case VALUE_NOT_SET -> "…";
        };
    }

    private String redact(String key, String text) {
        String redacted = redactor.redactMessage(cut(text));
        return key.isEmpty() ? redacted : redactor.redactAttribute(key, redacted);
    }

    private static Optional<Value> typed(String type, Value value) {
        return Optional.of(new Value.Mapping(Map.of(type, value)));
    }

    private static String cut(String text) {
        return Ellipsis.atEnd(text, MAX_TEXT_LENGTH);
    }
}
