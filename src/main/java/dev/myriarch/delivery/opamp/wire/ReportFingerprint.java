package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * A hash of the code, settings and secrets with which a replica redacts and stores reports. If it
 * has changed, an agent cannot resume: it sends its full state, which is redacted again.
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
