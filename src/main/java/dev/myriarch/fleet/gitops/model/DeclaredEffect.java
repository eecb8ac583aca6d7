package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSignal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a change is meant to do to one component.
 *
 * @param signal empty for each signal of the component
 * @param bounds exactly 1 unless the type is FACTOR
 * @param mayBeIdle a new receiver that need not receive anything before its promotion
 */
public record DeclaredEffect(
        ComponentRef component,
        Optional<FlowSignal> signal,
        Type type,
        Bounds bounds,
        boolean mayBeIdle) {
    public static final double MIN_FACTOR = 0.0001;
    public static final double MAX_FACTOR = 1000;

    public static final double MIN_TOLERANCE = 0.01;

    /** A declared factor is an estimate, the more so the further it is from 1. */
    private static final double TOLERANCE = 0.1;

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z][A-Za-z0-9_./-]*");

    public enum Type {
        /** An exact factor, a range or a direction. */
        FACTOR("factor"),
        NEW("new"),
        REMOVED("removed"),
        SECOND_PATH("secondPath"),
        CLOSED_ADDRESS("closedAddress"),
        LEAVES_PATH("leavesPath"),
        LOCAL_SINK("localSink"),
        SENT_AGAIN("sentAgain"),
        CHANGES_SEVERITY("changesSeverity"),
        CHANGES_TIME("changesTime"),
        CHANGES_BODY("changesBody"),
        CHANGES_SERVICE("changesService"),
        CHANGES_HOST("changesHost"),
        MASKS_LESS("masksLess");

        private final String text;

        Type(String text) {
            this.text = text;
        }

        /** Spelling in the repository, the database and the API. */
        public String text() {
            return text;
        }

        /** Whether the item counts of agents must show it. The others only excuse a finding. */
        public boolean isMeasured() {
            return this == FACTOR || this == NEW || this == REMOVED;
        }

        /** Whether it is about the contents of log records; those types come last. */
        public boolean isAboutContents() {
            return compareTo(CHANGES_SEVERITY) >= 0;
        }

        public static Optional<Type> parse(String text) {
            return Stream.of(values()).filter(each -> each.text.equals(text)).findFirst();
        }
    }

    /**
     * The items after a change divided by those before it: one factor, a range, or a direction. A
     * direction's open end stands for the policy's limit.
     */
    public record Bounds(double low, double high) {
        public static final Bounds ONE = exactly(1);
        public static final Bounds FEWER = new Bounds(0, 1);
        public static final Bounds MORE = new Bounds(1, Double.POSITIVE_INFINITY);

        public static Bounds exactly(double factor) {
            return new Bounds(factor, factor);
        }

        /** Rounds outwards to two digits, within what a file may have. */
        public static Bounds between(double low, double high) {
            return new Bounds(
                    rounded(low, RoundingMode.FLOOR), rounded(high, RoundingMode.CEILING));
        }

        /**
         * Widens one host's factor to a range that allows for other hosts' data: from half the
         * factor to 1 for a fall, and from 1 to twice the factor for a rise.
         */
        public static Bounds around(double factor) {
            return between(factor < 1 ? factor / 2 : 1, factor > 1 ? factor * 2 : 1);
        }

        private static double rounded(double factor, RoundingMode mode) {
            return BigDecimal.valueOf(limited(factor))
                    .round(MathContext.DECIMAL32)
                    .round(new MathContext(2, mode))
                    .doubleValue();
        }

        public static Optional<Bounds> parseDirection(String text) {
            return Stream.of(FEWER, MORE)
                    .filter(each -> each.direction().equals(Optional.of(text)))
                    .findFirst();
        }

        /** A direction's spelling in the repository, the database and the API. */
        public Optional<String> direction() {
            return equals(FEWER)
                    ? Optional.of("fewer")
                    : Optional.of("more").filter(_ -> equals(MORE));
        }

        public boolean isExact() {
            return low == high;
        }

        private String yaml() {
            return direction()
                    .map(each -> "effect: " + each)
                    .orElseGet(() ->
                            isExact()
                                    ? "factor: " + plain(low)
                                    : "between: [%s, %s]".formatted(plain(low), plain(high)));
        }

        private static String plain(double factor) {
            return BigDecimal.valueOf(factor).stripTrailingZeros().toPlainString();
        }
    }

    public static DeclaredEffect of(
            ComponentRef component, Optional<FlowSignal> signal, Type type) {
        return new DeclaredEffect(component, signal, type, Bounds.ONE, false);
    }

    public static DeclaredEffect of(
            ComponentRef component, Optional<FlowSignal> signal, Bounds bounds) {
        return new DeclaredEffect(component, signal, Type.FACTOR, bounds, false);
    }

    public DeclaredEffect possiblyIdle() {
        return new DeclaredEffect(component, signal, type, bounds, true);
    }

    /** The exact factor, or 1 for any other effect. */
    public double factor() {
        return bounds.isExact() ? bounds.low() : 1;
    }

    /**
     * Rounds a measured factor, within the range that a file may have. Just above 1, two digits
     * would use up the tolerance.
     */
    public static DeclaredEffect ofFactor(
            ComponentRef component, Optional<FlowSignal> signal, double factor) {
        double limited = limited(factor);
        return of(
                component,
                signal,
                Bounds.exactly(
                        BigDecimal.valueOf(limited)
                                .round(new MathContext(limited > 1 && limited < 2 ? 3 : 2))
                                .doubleValue()));
    }

    private static double limited(double factor) {
        return Double.isNaN(factor) ? 1 : Math.clamp(factor, MIN_FACTOR, MAX_FACTOR);
    }

    /**
     * The share by which a measured factor may differ from a declared one. It ends halfway to no
     * effect, so that a small declared effect must show too.
     *
     * @param size how far the declared factor is from no effect, as a share of their mean
     */
    public static double tolerance(double size) {
        return Math.clamp(size / 2, MIN_TOLERANCE, TOLERANCE * Math.max(1, size));
    }

    public boolean isAbout(ComponentSignal key) {
        return isAbout(key.component(), Optional.of(key.signal()));
    }

    /**
     * @param otherSignal empty for any signal
     */
    public boolean isAbout(ComponentRef other, Optional<FlowSignal> otherSignal) {
        return component.equals(other)
                && (signal.isEmpty() || otherSignal.isEmpty() || signal.equals(otherSignal));
    }

    /** An entry of {@code spec.expect}, on one line. */
    public String yaml() {
        String id = component.id();
        return "{%s: %s, %s%s}"
                .formatted(
                        component.kind().text(),
                        PLAIN.matcher(id).matches() ? id : "'" + id.replace("'", "''") + "'",
                        signal.map(each -> "signal: " + each.text() + ", ").orElse(""),
                        type == Type.FACTOR
                                ? bounds.yaml()
                                : "effect: "
                                        + type.text()
                                        + (mayBeIdle ? ", mayBeIdle: true" : ""));
    }
}
