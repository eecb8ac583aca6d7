package dev.myriarch.delivery.executor;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.outbound.OutboundResponse;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the responses of executors leniently: a missing field, or a field of another type, reads as
 * empty.
 */
final class ExecutorResponses {
    private static final Pattern LINK = Pattern.compile("https?://[\\x21-\\x7E]{1,500}");

    private ExecutorResponses() {}

    static boolean isSuccess(OutboundResponse response) {
        return response.status() / 100 == 2;
    }

    /** The fields of a JSON object. */
    static Map<String, Value> fields(OutboundResponse response) {
        try {
            return response.body().length == 0
                    ? Map.of()
                    : Json.read(response.body()).entriesOrEmpty();
        } catch (JsonException notJson) {
            return Map.of();
        }
    }

    static List<Value> list(Map<String, Value> fields, String key) {
        return fields.getOrDefault(key, Value.ofNull()).elementsOrEmpty();
    }

    static String text(Map<String, Value> fields, String key) {
        return fields.get(key) instanceof Value.Text(String text) ? text : "";
    }

    /**
     * An address for people; empty when it is none, so that nobody is led to a script or to pages
     * of text.
     */
    static Optional<String> link(Map<String, Value> fields, String key) {
        return Optional.of(text(fields, key)).filter(text -> LINK.matcher(text).matches());
    }

    /**
     * The content of a file, which is written back later: it is whole, or refused.
     *
     * @throws LaunchException when it is not as long as the fields say
     */
    static byte[] content(Map<String, Value> fields, String file) {
        byte[] content;
        try {
            content = Base64.getDecoder().decode(text(fields, "content").replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new LaunchException("the content of %s is not valid base64".formatted(file), e);
        }
        if (fields.get("size") instanceof Value.Int(BigInteger size)
                && !size.equals(BigInteger.valueOf(content.length))) {
            throw new LaunchException(
                    "%s has %s bytes, but %d were received".formatted(file, size, content.length));
        }
        return content;
    }

    static boolean flag(Map<String, Value> fields, String key) {
        return fields.get(key) instanceof Value.Bool(boolean flag) && flag;
    }
}
