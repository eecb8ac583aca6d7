package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Objects;

/**
 * Something wrong, or at least remarkable, about a blueprint or its rendering.
 *
 * @param message what is wrong and what to do; holds at most 40 characters of any value
 * @param hold which rollouts start paused because of it
 * @param isAcceptedValue it is about a likely mistake that the collector accepts
 */
public record Finding(
        IssueCode code,
        Severity severity,
        String message,
        Origin origin,
        Hold hold,
        boolean isAcceptedValue) {
    public Finding {
        Objects.requireNonNull(code, "code");
        Objects.requireNonNull(severity, "severity");
        Objects.requireNonNull(message, "message");
        Objects.requireNonNull(origin, "origin");
    }

    public Finding(IssueCode code, Severity severity, String message, Origin origin) {
        this(code, severity, message, origin, Hold.UPGRADE);
    }

    public Finding(IssueCode code, Severity severity, String message, Origin origin, Hold hold) {
        this(code, severity, message, origin, hold, false);
    }

    /** The weakest first. The server accepts the repository in each case. */
    public enum Hold {
        /** For new checks, so that a new server delivers what the previous one did. */
        NONE,
        /** A version rollout, if only the new version has the finding. */
        UPGRADE,
        /** Also a configuration rollout. */
        ANY
    }

    /** An error leaves no rendering; a warning does not hinder, and a remark fails no check. */
    public enum Severity implements LowerCaseEnum {
        ERROR,
        WARNING,
        INFO
    }

    public static Finding error(IssueCode code, Origin origin, String message) {
        return new Finding(code, Severity.ERROR, message, origin);
    }

    public static Finding warning(IssueCode code, Origin origin, String message) {
        return new Finding(code, Severity.WARNING, message, origin);
    }

    public static Finding rejection(IssueCode code, Origin origin, String message) {
        return new Finding(code, Severity.WARNING, message, origin, Hold.ANY);
    }

    /** Something that somebody may want to know; nothing need be wrong. */
    public static Finding info(IssueCode code, Origin origin, String message) {
        return new Finding(code, Severity.INFO, message, origin);
    }

    /** Whether the collector is known to reject it, and a configuration rollout starts paused. */
    public boolean rejected() {
        return hold == Hold.ANY;
    }

    public Finding holdingAtMost(Hold limit) {
        return hold.compareTo(limit) <= 0
                ? this
                : new Finding(code, severity, message, origin, limit, isAcceptedValue);
    }

    public Finding asAcceptedValue() {
        return new Finding(code, severity, message, origin, hold, true);
    }

    /** The same, but it pauses no rollout. */
    public Finding advisory() {
        return holdingAtMost(Hold.NONE);
    }

    /** The same, but it fails no check and pauses no rollout. */
    public Finding asRemark() {
        return new Finding(code, Severity.INFO, message, origin, Hold.NONE, isAcceptedValue);
    }

    public boolean isError() {
        return severity == Severity.ERROR;
    }
}
