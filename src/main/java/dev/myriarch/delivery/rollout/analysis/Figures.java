package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.check.Measurement;
import java.math.BigDecimal;
import java.math.MathContext;

/** Writes measured values for people. */
final class Figures {
    private static final double MIB = 1 << 20;

    private Figures() {}

    /** Rounds to 0 or 100 only if that is exact. */
    static String percent(double share) {
        return Math.clamp(Math.round(share * 100), share > 0 ? 1 : 0, share < 1 ? 99 : 100) + " %";
    }

    static String number(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Such as {@code from 94 to 10.3 a second}. */
    static String change(Measurement.Unit unit, double before, double after) {
        double scale = unit == Measurement.Unit.BYTES ? MIB : 1;
        return "from %s to %s%s"
                .formatted(
                        number(before / scale),
                        number(after / scale),
                        switch (unit) {
                            case ITEMS_PER_SECOND -> " a second";
                            case PERCENT -> " %";
                            case QUEUE_SIZE -> "";
                            case BYTES -> " MiB";
                            case CORES -> " cores";
                        });
    }
}
