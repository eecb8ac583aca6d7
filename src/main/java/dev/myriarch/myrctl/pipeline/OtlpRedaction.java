package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpSchema;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Removes secrets from OTLP JSON, which stays valid. An attribute is judged by its key and its
 * value, any other text by its form. IDs and timestamps stay. Confined to one thread.
 */
public final class OtlpRedaction {
    private final BiFunction<String, Value, Value> redaction;
    private int redactedValues;

    public OtlpRedaction(SecretRedactor redactor) {
        this(redactor::redactData);
    }

    /**
     * @param redaction gets the key of an attribute, or an empty text, and a value
     */
    public OtlpRedaction(BiFunction<String, Value, Value> redaction) {
        this.redaction = redaction;
    }

    /** Also removes the secrets of these requests from fields where no rule recognizes them. */
    static OtlpRedaction withCopies(SecretRedactor redactor, List<Value> requests) {
        List<String> secrets = new ArrayList<>();
        SecretRedactor reporting = redactor.reportingTo(each -> secrets.add(each.text()));
        // Each value is visited twice, and redaction is slow.
        Map<Map.Entry<String, Value>, Value> cache = new HashMap<>();
        BiFunction<String, Value, Value> byRules =
                (name, value) ->
                        cache.computeIfAbsent(
                                Map.entry(name, value), _ -> reporting.redactData(name, value));
        requests.forEach(new OtlpRedaction(byRules)::redact);
        return new OtlpRedaction(byRules.andThen(MaskedValues.redactingCopies(secrets)));
    }

    public Value redact(Value request) {
        return redact(OtlpSchema.REQUEST, "", request);
    }

    int redactedValues() {
        return redactedValues;
    }

    /**
     * @param name the key of the attribute that the value belongs to; else empty
     */
    private Value redact(String type, String name, Value value) {
        if (value instanceof Value.Sequence(List<Value> elements)) {
            return new Value.Sequence(
                    elements.stream().map(each -> redact(type, name, each)).toList());
        }
        if (type.equals("string")) {
            return data(name, value);
        }
        if (type.equals("bytes") && value instanceof Value.Text(String base64)) {
            return bytes(name, base64);
        }
        if (value.at("intValue") instanceof Value.Text(String digits)
                && digits.matches("-?\\d{1,20}")
                && data(name, new Value.Int(new BigInteger(digits))) instanceof Value.Text marker) {
            return new Value.Mapping(Map.of("stringValue", marker));
        }
        Map<String, String> types = OtlpSchema.fields(type);
        if (types.isEmpty()) {
            return value;
        }
        // A key that OTLP does not have is left out: nothing is known of its content.
        Map<String, Value> fields = new LinkedHashMap<>();
        value.entriesOrEmpty()
                .forEach((key, field) -> {
                    String below = types.get(key);
                    if (below != null) {
                        fields.put(key, redact(below, nameOf(key, value, name), field));
                    }
                });
        return new Value.Mapping(fields);
    }

    private static String nameOf(String key, Value parent, String inherited) {
        if (parent.at("key") instanceof Value.Text(String attribute)) {
            return key.equals("value") ? attribute : "";
        }
        return inherited;
    }

    /** ISO 8859-1 keeps every byte. */
    private Value bytes(String name, String base64) {
        String text;
        try {
            text = new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            return Value.of("");
        }
        return data(name, Value.of(text)) instanceof Value.Text(String redacted)
                ? Value.of(
                        Base64.getEncoder()
                                .encodeToString(redacted.getBytes(StandardCharsets.ISO_8859_1)))
                : Value.of("");
    }

    private Value data(String name, Value value) {
        Value redacted = redaction.apply(name, value);
        redactedValues += redacted.equals(value) ? 0 : 1;
        return redacted;
    }
}
