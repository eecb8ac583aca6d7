package dev.myriarch.fleet.agent;

import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Why a configuration is marked as failed. It is kept apart from the agent's last status, which a
 * supervisor replaces when it rolls back.
 *
 * @param error the agent's message, redacted; empty when it gave none
 * @param at when the agent reported the failure
 */
public record ConfigFailure(ConfigHash hash, String error, Instant at) {
    /** A supervisor's error when the collector was not healthy in time, as on a busy host. */
    public static final String APPLY_TIMEOUT = "Config apply timeout exceeded";

    static final String VALIDATION_KILLED = "config validation failed: signal: killed";

    /**
     * Whether the supervisor ended the validation at its fixed limit of 10 seconds, which says
     * nothing about the configuration.
     */
    public static boolean isValidationTimeout(String error) {
        // Ignore a match in the collector's output, which follows the supervisor's message and can
        // quote the configuration.
        int killed = error.indexOf(VALIDATION_KILLED);
        return killed >= 0
                && Stream.of("config validation failed: ", CrashLog.SEPARATOR)
                        .noneMatch(error.substring(0, killed)::contains);
    }

    /** The collector's own last error; empty when the agent gave none. */
    public String cause() {
        return ShortCause.of(error);
    }
}
