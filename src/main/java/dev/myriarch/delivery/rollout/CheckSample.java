package dev.myriarch.delivery.rollout;

import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * What a check found at one time.
 *
 * @param value what the query said, or how many agents have new errors; empty when that is infinite
 * @param ratio value divided by what the query said when the wave began
 * @param text what there is to say about it, may be empty
 */
public record CheckSample(
        Instant at, Optional<Double> value, Optional<Double> ratio, Outcome outcome, String text) {
    private static final MathContext SHORT = new MathContext(4);

    public CheckSample {
        Objects.requireNonNull(at, "at");
        Objects.requireNonNull(outcome, "outcome");
        Objects.requireNonNull(text, "text");
    }

    /** What it means; only the first two are answers. */
    public enum Outcome implements LowerCaseEnum {
        PASS,
        FAIL,
        NO_DATA,
        ERROR;

        public static Outcome of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    /**
     * Judges what came back.
     *
     * @param before what the query said when the wave began; empty while that is unknown
     */
    public static CheckSample of(
            Question question, CheckReply reply, Optional<Double> before, Instant at) {
        return switch (reply) {
            case CheckReply.Trouble(String text) -> without(at, Outcome.ERROR, text);
            case CheckReply.Nothing(String text) -> without(at, Outcome.NO_DATA, text);
            case CheckReply.Measured(double value, String text) ->
                    switch (question) {
                        case Question.Pipeline _ ->
                                new CheckSample(
                                        at,
                                        Optional.of(value),
                                        Optional.empty(),
                                        value == 0 ? Outcome.PASS : Outcome.FAIL,
                                        text);
                        case Question.Metrics metrics ->
                                compared(metrics.passWhen(), value, before, at);
                    };
        };
    }

    private static CheckSample without(Instant at, Outcome outcome, String text) {
        return new CheckSample(at, Optional.empty(), Optional.empty(), outcome, text);
    }

    private static CheckSample compared(
            CheckCondition condition, double value, Optional<Double> before, Instant at) {
        Optional<Double> ratio = before.map(start -> ratio(value, start)).filter(r -> !r.isNaN());
        Optional<Double> compared =
                switch (condition.subject()) {
                    case VALUE -> Optional.of(value);
                    case BEFORE -> before;
                    case RATIO -> ratio;
                };
        if (compared.isEmpty()) {
            return new CheckSample(
                    at,
                    finite(value),
                    Optional.empty(),
                    Outcome.NO_DATA,
                    "the query returned no data for the start of the wave");
        }
        boolean holds = condition.holds(compared.get());
        return new CheckSample(
                at,
                finite(value),
                ratio.flatMap(CheckSample::finite),
                holds ? Outcome.PASS : Outcome.FAIL,
                "%s is %s%s%s"
                        .formatted(
                                number(compared.get()),
                                holds ? "" : "not ",
                                condition.limit(),
                                condition.subject() == CheckCondition.Subject.RATIO
                                        ? " (%s, before %s)"
                                                .formatted(
                                                        number(value), number(before.orElse(0.0)))
                                        : ""));
    }

    /** Nothing that stays nothing is as it was. */
    private static double ratio(double value, double before) {
        return value == 0 && before == 0 ? 1 : value / before;
    }

    private static Optional<Double> finite(double value) {
        return Double.isFinite(value) ? Optional.of(value) : Optional.empty();
    }

    /** For people: the first digits are enough. */
    public static String number(double value) {
        if (!Double.isFinite(value)) {
            return value > 0 ? "infinity" : "minus infinity";
        }
        BigDecimal rounded = new BigDecimal(value).round(SHORT);
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }
}
