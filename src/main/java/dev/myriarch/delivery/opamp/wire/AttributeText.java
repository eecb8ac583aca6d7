package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.GoFloat;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AnyValue;
import dev.myriarch.lib.proto.KeyValue;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Attribute values as text: booleans as {@code true} and {@code false}, integers in decimal, floats
 * in their shortest form, bytes in base64, lists and maps as JSON.
 */
public final class AttributeText {
    /** More attributes than this are left out, the largest first. */
    static final int MAX_ATTRIBUTES = 256;

    /** Longer keys are left out, because a shortened key would be another one. */
    static final int MAX_KEY = 256;

    /** Longer values are cut, and end with an ellipsis. */
    public static final int MAX_VALUE = 4096;

    /** Characters of all keys and values; beyond that the largest attributes are left out. */
    static final int MAX_TOTAL = 1 << 16;

    /** Characters of a text that are looked at. */
    private static final int MAX_READ = 1 << 16;

    private static final String ELLIPSIS = "…";

    /** What the server itself looks at, and most fleets select by; these are kept first. */
    private static final Set<String> KNOWN =
            Set.of(
                    "service.name",
                    "service.version",
                    "service.instance.id",
                    "host.name",
                    "host.arch",
                    "os.type",
                    "site.type",
                    "site.country",
                    Brand.BRIDGE_MODE_ATTRIBUTE,
                    Brand.COLLECTOR_UID_ATTRIBUTE,
                    Brand.SERVER_ENDPOINT_ATTRIBUTE);

    private AttributeText() {}

    /**
     * Attributes sorted by key; of a repeated key the last one counts. Secrets are taken out of the
     * values, and whole values of attributes such as {@code api_key}.
     */
    static KeptAttributes keep(List<KeyValue> attributes, SecretRedactor redactor) {
        TreeMap<String, String> texts = new TreeMap<>();
        TreeSet<String> cut = new TreeSet<>();
        TreeSet<String> leftOut = new TreeSet<>();
        for (KeyValue attribute : attributes) {
            String key = attribute.getKey();
            if (key.length() > MAX_KEY) {
                leftOut.add(key);
            } else if (!key.isEmpty()) {
                String reported = of(attribute.getValue());
                String text = text(key, reported, redactor);
                texts.put(key, text);
                if (isCut(reported, text)) {
                    cut.add(key);
                } else {
                    cut.remove(key);
                }
            }
        }
        for (String key : beyondBounds(texts)) {
            texts.remove(key);
            cut.remove(key);
            leftOut.add(key);
        }
        return new KeptAttributes(texts, cut, leftOut);
    }

    /** One large attribute must not cost an agent those by which fleets select it. */
    private static List<String> beyondBounds(SortedMap<String, String> texts) {
        List<String> order = new ArrayList<>(texts.keySet());
        order.sort(
                Comparator.<String>comparingInt(key -> KNOWN.contains(key) ? 0 : 1)
                        .thenComparingInt(key -> length(key, texts)));
        int kept = 0;
        int total = 0;
        for (String key : order) {
            total += length(key, texts);
            if (kept == MAX_ATTRIBUTES || total > MAX_TOTAL) {
                break;
            }
            kept++;
        }
        return order.subList(kept, order.size());
    }

    private static boolean isCut(String reported, String text) {
        return reported.length() > MAX_READ
                || (reported.length() > MAX_VALUE && text.endsWith(ELLIPSIS));
    }

    private static String text(String key, String text, SecretRedactor redactor) {
        return cut(redactor.redactAttribute(key, readPart(text)));
    }

    /** {@code text} without secrets, at most {@link #MAX_VALUE} characters. */
    static String redacted(String text, SecretRedactor redactor) {
        return cut(redactedWhole(text, redactor));
    }

    /** {@code text} without secrets, as far as it is read. */
    static String redactedWhole(String text, SecretRedactor redactor) {
        return text.isEmpty() ? text : redactor.redactMessage(readPart(text));
    }

    private static String readPart(String text) {
        String read = text;
        if (text.length() > MAX_READ) {
            // Half a secret is not recognised, so the last word goes.
            int end = MAX_READ;
            while (end > MAX_READ - MAX_VALUE && !Character.isWhitespace(text.charAt(end - 1))) {
                end--;
            }
            read = text.substring(0, end);
        }
        return read;
    }

    private static int length(String key, Map<String, String> texts) {
        return key.length() + texts.getOrDefault(key, "").length();
    }

    /** {@code text}, at most {@link #MAX_VALUE} characters. */
    public static String cut(String text) {
        return Ellipsis.atEnd(text, MAX_VALUE);
    }

    static String of(AnyValue value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> value.getStringValue();
            case BOOL_VALUE -> String.valueOf(value.getBoolValue());
            case INT_VALUE -> String.valueOf(value.getIntValue());
            case DOUBLE_VALUE -> GoFloat.shortest(value.getDoubleValue());
            case BYTES_VALUE -> base64(value);
            case ARRAY_VALUE, KVLIST_VALUE -> Json.write(tree(value));
            case VALUE_NOT_SET -> "";
        };
    }

    private static Value tree(AnyValue value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> Value.of(value.getStringValue());
            case BOOL_VALUE -> Value.of(value.getBoolValue());
            case INT_VALUE -> Value.of(value.getIntValue());
            case DOUBLE_VALUE ->
                    Double.isFinite(value.getDoubleValue())
                            ? Value.of(value.getDoubleValue())
                            : Value.of(GoFloat.shortest(value.getDoubleValue()));
            case BYTES_VALUE -> Value.of(base64(value));
            case ARRAY_VALUE -> {
                List<Value> elements = new ArrayList<>();
                value.getArrayValue().getValuesList().forEach(e -> elements.add(tree(e)));
                yield new Value.Sequence(elements);
            }
            case KVLIST_VALUE -> {
                Map<String, Value> entries = new TreeMap<>();
                value.getKvlistValue()
                        .getValuesList()
                        .forEach(e -> entries.put(e.getKey(), tree(e.getValue())));
                yield new Value.Mapping(new LinkedHashMap<>(entries));
            }
            case VALUE_NOT_SET -> Value.ofNull();
        };
    }

    private static String base64(AnyValue value) {
        return Base64.getEncoder().encodeToString(value.getBytesValue().toByteArray());
    }
}
