package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.lib.base.GoFloat;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.function.Predicate;

/** Values as an explanation shows them: short, and without secrets. */
final class LeafText {
    private static final int LENGTH = 200;

    private static final SecretRedactor REDACTOR = SecretRedactor.withoutHashes();

    private LeafText() {}

    /**
     * @param secret tells by the place of the value whether it is a secret
     */
    static String of(Value value, Predicate<String> secret) {
        return switch (value) {
            case Value.Text(String text) -> text(text, secret);
            case Value.Int(var number) -> number(number.toString(), secret);
            case Value.Decimal(double number) -> number(GoFloat.shortest(number), secret);
            case Value.Bool(boolean flag) -> Boolean.toString(flag);
            case Value.Null _ -> "null";
            case Value.Sequence(var elements) ->
                    elements.isEmpty() ? "[]" : "a list of %d".formatted(elements.size());
            case Value.Mapping(var entries) ->
                    entries.isEmpty() ? "{}" : "a map of %d".formatted(entries.size());
        };
    }

    private static String number(String text, Predicate<String> secret) {
        return secret.test(text) ? Provenance.REDACTED : text;
    }

    private static String text(String text, Predicate<String> secret) {
        String shown =
                secret.test(text) ? REDACTOR.redactValue(text) : REDACTOR.redactMessage(text);
        String clean = shown.replaceAll("\\p{Cntrl}", " ");
        return clean.length() <= LENGTH ? clean : clean.substring(0, LENGTH) + "…";
    }
}
