package dev.myriarch.fleet.blueprint.entry;

/**
 * When a part of a configuration exists.
 *
 * @param operand a template expression that can be the argument of a function
 */
public record Condition(String operand) {
    public static final Condition ALWAYS = new Condition("true");
    public static final Condition NEVER = new Condition("false");

    /** From the {@code when} of a fragment, which is blank or exactly one expression. */
    public static Condition of(String when) {
        if (when.isBlank()) {
            return ALWAYS;
        }
        String text = when.strip().replaceFirst("^\\[\\[(-\\s)?", "");
        String expression = text.replaceFirst("(\\s-)?]]$", "").strip();
        return new Condition(expression.matches("[\\w.]+") ? expression : "(" + expression + ")");
    }

    public boolean isPossible() {
        return !equals(NEVER);
    }

    public Condition or(Condition other) {
        if (equals(NEVER) || other.equals(ALWAYS)) {
            return other;
        }
        boolean implied = other.equals(this) || other.operand.startsWith("(and " + operand + " ");
        return (equals(ALWAYS) || implied)
                ? this
                : new Condition("(or %s %s)".formatted(operand, other.operand));
    }

    public Condition unless(Condition other) {
        if (equals(NEVER) || other.equals(ALWAYS) || equals(other)) {
            return NEVER;
        }
        if (other.equals(NEVER)) {
            return this;
        }
        String negation = "(not %s)".formatted(other.operand);
        return new Condition(
                equals(ALWAYS) ? negation : "(and %s %s)".formatted(operand, negation));
    }
}
