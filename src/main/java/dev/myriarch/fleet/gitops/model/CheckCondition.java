package dev.myriarch.fleet.gitops.model;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * When a check passes: one comparison with a number, such as {@code value <= 0.1}.
 *
 * @param subject what is compared
 */
public record CheckCondition(Subject subject, Comparison comparison, BigDecimal threshold) {
    public CheckCondition {
        Objects.requireNonNull(subject, "subject");
        Objects.requireNonNull(comparison, "comparison");
        Objects.requireNonNull(threshold, "threshold");
    }

    /** What can be compared. */
    public enum Subject implements LowerCaseEnum {
        /** What the query says now. */
        VALUE,
        /** What it said when the wave began. */
        BEFORE,
        /** The first divided by the second. */
        RATIO
    }

    /** How it is compared. */
    public enum Comparison {
        LESS("<"),
        LESS_OR_EQUAL("<="),
        GREATER(">"),
        GREATER_OR_EQUAL(">=");

        private final String text;

        Comparison(String text) {
            this.text = text;
        }

        /** Spelling in the repository. */
        public String text() {
            return text;
        }
    }

    /** Empty for a text that is none. */
    public static Optional<CheckCondition> parse(String text) {
        Matcher parts = TextForm.CONDITION.pattern().matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Arrays.stream(Comparison.values())
                .filter(each -> each.text().equals(parts.group(2)))
                .findFirst()
                .map(comparison ->
                        new CheckCondition(
                                Subject.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                                comparison,
                                new BigDecimal(parts.group(3))));
    }

    /**
     * @param number not NaN; may be infinite
     */
    public boolean holds(double number) {
        double limit = threshold.doubleValue();
        return switch (comparison) {
            case LESS -> number < limit;
            case LESS_OR_EQUAL -> number <= limit;
            case GREATER -> number > limit;
            case GREATER_OR_EQUAL -> number >= limit;
        };
    }

    /** As in the repository. */
    public String text() {
        return "%s %s".formatted(subject.text(), limit());
    }

    /** Without the subject, such as {@code <= 0.1}. */
    public String limit() {
        return "%s %s".formatted(comparison.text(), threshold.toPlainString());
    }
}
