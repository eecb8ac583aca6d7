package dev.myriarch.week;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * What a value such as {@code v3-drops} does to a host. With {@code -late}, it starts at the next
 * traffic peak.
 */
enum Fault {
    /** The exporter fails for every record. */
    DROPS,
    /** Nine of ten records are filtered out, without an error. */
    FILTERS,
    /** The collector is unhealthy, and sends no reports. */
    CRASHES,
    /** The supervisor reports a failure, and keeps the previous configuration. */
    REJECTED,
    /** The second host of a fleet runs out of memory and goes offline; the others survive. */
    KILLS,
    /** A component reports an error, but data flows. Only a wave check sees it. */
    ERRS,
    /** Every record arrives, with damaged contents. Only a person sees it. */
    GARBLES;

    String suffix() {
        return "-" + name().toLowerCase(Locale.ROOT);
    }

    boolean canBeLate() {
        return this != REJECTED && this != ERRS && this != GARBLES;
    }

    boolean isIn(String value) {
        return value.contains(suffix());
    }

    static boolean isFaulty(String value) {
        return Stream.of(values()).anyMatch(fault -> fault.isIn(value));
    }

    static boolean isLate(String value) {
        return value.contains("-late");
    }
}
