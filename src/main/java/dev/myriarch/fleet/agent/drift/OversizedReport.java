package dev.myriarch.fleet.agent.drift;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The YAML comment that is stored in the place of an effective configuration above the size limit.
 * It replaces the agent's previous report, so no replica shows that one or compares it with a newer
 * offer.
 */
public final class OversizedReport {
    private static final String REASON =
            "the reported configuration is too large to store and compare: %s bytes, and"
                    + " opamp.maxEffectiveConfigBytes is %s";

    private static final Pattern NOTICE =
            Pattern.compile("# (" + REASON.formatted("\\d{1,19}", "\\d{1,19}") + ")\n");

    private OversizedReport() {}

    public static byte[] notice(long bytes, long limit) {
        return ("# " + REASON.formatted(bytes, limit) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Empty when {@code body} is a configuration. */
    public static Optional<String> reasonIn(String body) {
        Matcher notice = NOTICE.matcher(body);
        return notice.matches() ? Optional.of(notice.group(1)) : Optional.empty();
    }
}
