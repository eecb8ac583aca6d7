package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Identifies the rules by which a replica turns reports into stored state. An agent resumes only
 * under the same rules, so that new ones reach its stored reports with the restart.
 */
public final class ReportFingerprint {
    /** The digest of the sources that redact and store reports; a test keeps it current. */
    private static final String RULES = "report-rules.sha256";

    /** Its redacted form differs with the redaction key. */
    private static final String PROBE = "https://user:resume-probe@example.com";

    private static final int DIGITS = 12;

    private final SecretRedactor redactor;
    private final String settings;

    private ReportFingerprint(SecretRedactor redactor, String settings) {
        this.redactor = redactor;
        this.settings = settings;
    }

    public static ReportFingerprint of(SecretRedactor redactor, long maxEffectiveConfigBytes) {
        return new ReportFingerprint(
                redactor,
                rules() + " " + maxEffectiveConfigBytes + " " + redactor.redactMessage(PROBE));
    }

    /** Changes when the server learns or forgets a secret. */
    public String current() {
        return Sha256.hex(settings + " " + redactor.secretsChecksum()).substring(0, DIGITS);
    }

    private static String rules() {
        try (InputStream in =
                Objects.requireNonNull(ReportFingerprint.class.getResourceAsStream(RULES), RULES)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
