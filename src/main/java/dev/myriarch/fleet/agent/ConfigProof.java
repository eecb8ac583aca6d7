package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Locale;

/**
 * How a reported effective configuration compares with an offered one.
 *
 * @param offer what was offered
 * @param report what was reported; a newer report or another offer makes this one worthless
 * @param differences what is another value, or is missing, or was not offered
 * @param leftOut paths of values that the report lacks, for no reason that is known
 * @param reason why the result is {@link Result#UNKNOWN}, else empty
 * @param rules version of the comparison; 0 for one that was stored without a version
 */
public record ConfigProof(
        Result result,
        ConfigHash offer,
        ConfigHash report,
        List<Difference> differences,
        List<String> leftOut,
        String reason,
        int rules) {
    /** Raise it when the comparison changes: stored results other than verified are then redone. */
    public static final int RULES = 2;

    public ConfigProof {
        differences = List.copyOf(differences);
        leftOut = List.copyOf(leftOut);
    }

    public ConfigProof(
            Result result,
            ConfigHash offer,
            ConfigHash report,
            List<Difference> differences,
            List<String> leftOut) {
        this(result, offer, report, differences, leftOut, "", RULES);
    }

    public static ConfigProof unknown(ConfigHash offer, ConfigHash report, String reason) {
        return new ConfigProof(Result.UNKNOWN, offer, report, List.of(), List.of(), reason, RULES);
    }

    /** Whether comparing the same pair again may give a better result. */
    public boolean isOutdated() {
        return rules < RULES && result != Result.VERIFIED;
    }

    /**
     * @param path keys with dots in between
     * @param offered empty for a pipeline that was not offered
     * @param reported empty for what is missing
     */
    public record Difference(String path, String offered, String reported) {}

    /** From the best to the worst. */
    public enum Result implements LowerCaseEnum {
        /** Every value of the offer is in the report. */
        VERIFIED,
        /** Nothing differs, but the report lacks values. */
        LEFT_OUT,
        /** Something differs, or a component or a pipeline is missing or was not offered. */
        DIFFERS,
        /** A value may be respelt, or one of the two is no YAML or too large to compare. */
        UNKNOWN;

        public static Result of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }
    }
}
