package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.redaction.SecretRedactor;

/**
 * Identifies the rules by which a replica turns reports into stored state. An agent resumes only
 * under the same rules, so that new ones reach its stored reports with the restart.
 */
public final class ReportFingerprint {
    /** Raise it when a release stores more of a report, or redacts it differently. */
    private static final int FORMAT = 1;

    /** Its redacted form differs with the redaction key. */
    private static final String PROBE = "https://user:resume-probe@example.com";

    private static final int DIGITS = 12;

    private ReportFingerprint() {}

    public static String of(SecretRedactor redactor, long maxEffectiveConfigBytes) {
        return Sha256.hex(
                        FORMAT
                                + " "
                                + maxEffectiveConfigBytes
                                + " "
                                + redactor.redactMessage(PROBE))
                .substring(0, DIGITS);
    }
}
