package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.GoFloat;
import dev.myriarch.lib.base.Value;
import java.util.function.UnaryOperator;

/** Values as an explanation shows them: short, and without secrets. */
final class LeafText {
    private static final int LENGTH = 200;

    private LeafText() {}

    /**
     * @param redact removes the secrets from a scalar
     */
    static String of(Value value, UnaryOperator<Value> redact) {
        boolean isNested = value instanceof Value.Sequence || value instanceof Value.Mapping;
        return switch (isNested ? value : redact.apply(value)) {
            case Value.Text(String text) -> text(text);
            case Value.Int(var number) -> number.toString();
            case Value.Decimal(double number) -> GoFloat.shortest(number);
            case Value.Bool(boolean flag) -> Boolean.toString(flag);
            case Value.Null _ -> "null";
            case Value.Sequence(var elements) ->
                    elements.isEmpty() ? "[]" : "a list of %d".formatted(elements.size());
            case Value.Mapping(var entries) ->
                    entries.isEmpty() ? "{}" : "a map of %d".formatted(entries.size());
        };
    }

    private static String text(String shown) {
        return Ellipsis.after(shown.replaceAll("\\p{Cntrl}", " "), LENGTH);
    }
}
