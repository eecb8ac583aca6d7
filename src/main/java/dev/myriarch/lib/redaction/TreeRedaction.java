package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.GoFloat;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigLocation.NamedPair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Redacts a configuration as the tree that it is: every scalar whose place names a secret, and what
 * shows by its form in every other text. Confined to one call.
 */
final class TreeRedaction {
    /**
     * Characters of all texts together. An alias repeats a long text a hundred thousand times in a
     * few bytes.
     */
    private static final int MAX_CHARACTERS = 8 << 20;

    private static final Set<String> PROGRAMS =
            Set.of("command", "cmd", "program", "executable", "exec");

    private final SecretRedactor redactor;
    private int left = MAX_CHARACTERS;

    TreeRedaction(SecretRedactor redactor) {
        this.redactor = redactor;
    }

    /** The same tree without secrets. */
    Value redact(Value value, ConfigLocation location) {
        return switch (value) {
            case Value.Mapping(Map<String, Value> entries) -> mapping(entries, location);
            case Value.Sequence(List<Value> elements) -> list(elements, location, "");
            case Value.Text(String text) -> Value.of(text(text, location));
            case Value.Int(var number) -> number(value, number.toString(), location);
            case Value.Decimal(double number) -> number(value, GoFloat.shortest(number), location);
            case Value.Bool _, Value.Null _ -> value;
        };
    }

    private Value mapping(Map<String, Value> entries, ConfigLocation location) {
        Optional<NamedPair> pair =
                NamedPair.of(
                        entries.keySet(),
                        key -> Optional.ofNullable(entries.get(key)).flatMap(TreeRedaction::text));
        Map<String, Value> redacted = new LinkedHashMap<>();
        entries.forEach((key, entry) -> {
            boolean nested = entry instanceof Value.Mapping || entry instanceof Value.Sequence;
            ConfigLocation below = location.below(key, nested, pair);
            redacted.put(
                    isSpent(key) ? SecretRedactor.HIDDEN : redactor.redactForms(key),
                    entry instanceof Value.Sequence(List<Value> elements)
                            ? list(elements, below, program(entries))
                            : redact(entry, below));
        });
        return new Value.Mapping(redacted);
    }

    private static String program(Map<String, Value> entries) {
        for (String key : PROGRAMS) {
            if (entries.get(key) instanceof Value.Text(String program)) {
                return program;
            }
        }
        return "";
    }

    /**
     * @param program gets the elements as its arguments, if the list is one of arguments
     */
    private Value list(List<Value> elements, ConfigLocation location, String program) {
        ConfigLocation element = location.element();
        CommandWords words = new CommandWords(program);
        List<Value> redacted = new ArrayList<>(elements.size());
        for (Value each : elements) {
            int secret = text(each).map(words::secretIn).orElse(CommandWords.NONE);
            redacted.add(
                    secret != CommandWords.NONE && each instanceof Value.Text(String text)
                            ? Value.of(
                                    text.substring(0, secret)
                                            + redactor.hideUnlessHarmless(text.substring(secret)))
                            : redact(each, element));
        }
        return new Value.Sequence(redacted);
    }

    private static Optional<String> text(Value value) {
        return value instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
    }

    private String text(String text, ConfigLocation location) {
        if (isSpent(text)) {
            return SecretRedactor.HIDDEN;
        }
        return redactor.redactScalar(text, location);
    }

    private Value number(Value value, String text, ConfigLocation location) {
        String shown = location.isSecret(text) ? redactor.hide(text, location.secrecy()) : text;
        return shown.equals(text) ? value : Value.of(shown);
    }

    private boolean isSpent(String text) {
        left = Math.max(-1, left - text.length());
        return left < 0;
    }
}
