package dev.myriarch.lib.sigstore.tuf;

import static java.util.stream.Collectors.joining;

import dev.myriarch.lib.base.Value;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The text that TUF signs. It is not RFC 8785, and not even JSON: line ends stay as they are. */
final class CanonicalJson {
    private static final Comparator<String> BY_CODE_POINTS =
            Comparator.comparing(key -> key.codePoints().toArray(), Arrays::compare);

    private CanonicalJson() {}

    /**
     * @throws IllegalArgumentException for a fraction, which has no such text
     */
    static String of(Value value) {
        return switch (value) {
            case Value.Text(String text) -> quoted(text);
            case Value.Int(BigInteger number) -> number.toString();
            case Value.Bool(boolean truth) -> String.valueOf(truth);
            case Value.Null _ -> "null";
            case Value.Decimal _ -> throw new IllegalArgumentException("a fraction");
            case Value.Sequence(List<Value> elements) ->
                    elements.stream().map(CanonicalJson::of).collect(joining(",", "[", "]"));
            case Value.Mapping(Map<String, Value> entries) ->
                    entries.entrySet().stream()
                            .sorted(Map.Entry.comparingByKey(BY_CODE_POINTS))
                            .map(entry -> quoted(entry.getKey()) + ":" + of(entry.getValue()))
                            .collect(joining(",", "{", "}"));
        };
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
