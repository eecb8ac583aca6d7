package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * A pattern is a text that occurs anywhere in a record, or a map of fields that a record has; null
 * stands for a field that it does not have.
 */
final class RecordPatterns {
    private RecordPatterns() {}

    static boolean isFound(Value pattern, Value record) {
        return pattern instanceof Value.Text(String text)
                ? hasText(record, text)
                : matches(pattern, record);
    }

    private static boolean hasText(Value value, String text) {
        return switch (value) {
            case Value.Mapping(Map<String, Value> entries) ->
                    entries.entrySet().stream()
                            .anyMatch(entry ->
                                    entry.getKey().contains(text)
                                            || hasText(entry.getValue(), text));
            case Value.Sequence(List<Value> elements) ->
                    elements.stream().anyMatch(each -> hasText(each, text));
            case Value.Text _, Value.Int _ -> text(value).contains(text);
            case Value.Decimal(double number) ->
                    text(value).contains(text) || Double.toString(number).contains(text);
            case Value.Bool _ -> text(value).equals(text);
            case Value.Null _ -> false;
        };
    }

    /** A scalar as text, a number without an exponent; empty for other values. */
    static String text(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Int(BigInteger number) -> number.toString();
            case Value.Decimal(double number) ->
                    Double.isFinite(number)
                            ? BigDecimal.valueOf(number).toPlainString()
                            : Double.toString(number);
            case Value.Bool(boolean truth) -> Boolean.toString(truth);
            case Value.Null _, Value.Mapping _, Value.Sequence _ -> "";
        };
    }

    static boolean matches(Value pattern, Value actual) {
        return switch (pattern) {
            case Value.Mapping(Map<String, Value> entries) ->
                    entries.entrySet().stream()
                            .allMatch(
                                    entry -> matches(entry.getValue(), actual.at(entry.getKey())));
            case Value.Sequence(List<Value> elements) ->
                    elements.stream()
                            .allMatch(element ->
                                    actual.elementsOrEmpty().stream()
                                            .anyMatch(each -> matches(element, each)));
            // JSON writes the double 2.0 as 2.
            case Value.Decimal(double number) when actual instanceof Value.Int(BigInteger whole) ->
                    number == whole.doubleValue();
            case Value.Int(BigInteger whole) when actual instanceof Value.Decimal(double number) ->
                    number == whole.doubleValue();
            default -> pattern.equals(actual);
        };
    }
}
