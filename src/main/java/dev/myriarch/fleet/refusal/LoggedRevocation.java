package dev.myriarch.fleet.refusal;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.AgentId;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A revocation as a line of the server's log, which outlasts the database. Later releases must be
 * able to read these lines.
 *
 * @param fingerprint the first 16 digits of the credential's SHA-256
 * @param collector empty for an enrollment token, and for a host that never connected
 */
public record LoggedRevocation(String fingerprint, Cause cause, Optional<AgentId> collector) {
    public static final String PREFIX = "revocation of credential ";

    private static final Pattern LINE =
            Pattern.compile(
                    PREFIX
                            + "([0-9a-f]{16}): (revoked|decommissioned|ended), collector ([0-9a-f-]{36}|none)");

    /** What was revoked. */
    public enum Cause implements LowerCaseEnum {
        REVOKED,
        DECOMMISSIONED,
        /** A token, or a credential that ended with its token or because it was idle. */
        ENDED;

        public static Cause of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }

        /** Whether the host's other credentials end too. */
        public boolean endsHost() {
            return this != ENDED;
        }
    }

    public String line() {
        return PREFIX
                + "%s: %s, collector %s"
                        .formatted(
                                fingerprint,
                                cause.text(),
                                collector.map(AgentId::toString).orElse("none"));
    }

    /** Empty unless the whole message is a revocation. */
    public static Optional<LoggedRevocation> parse(String message) {
        Matcher found = LINE.matcher(message);
        return found.matches()
                ? Optional.of(
                        new LoggedRevocation(
                                found.group(1),
                                Cause.of(found.group(2)),
                                AgentId.parse(found.group(3))))
                : Optional.empty();
    }
}
