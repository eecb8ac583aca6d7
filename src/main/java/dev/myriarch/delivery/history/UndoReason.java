package dev.myriarch.delivery.history;

import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.lib.base.names.ShortRevision;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates the requests of pins. The reason of an undo begins with the commit, so that the rollout
 * and the audit log name it too. The database derives {@code fleet_pins.undone_commit} from that
 * prefix, and replicas of 0.7.0 parse it, so no other reason may have it. Pure.
 */
public final class UndoReason {
    private static final Pattern PREFIX = Pattern.compile("undo of [0-9a-f]{12}: ");

    private UndoReason() {}

    public static Pin.Request ofUndo(
            String commit, String by, String operatorsReason, boolean expedited, Instant at) {
        String digits = ShortRevision.of(commit);
        String reason = "undo of %s: %s".formatted(digits, operatorsReason);
        return new Pin.Request(by, reason, expedited, at, Optional.of(digits));
    }

    /** What the operator wrote. */
    static String withoutCommit(String reason) {
        Matcher prefix = PREFIX.matcher(reason);
        return prefix.lookingAt() ? reason.substring(prefix.end()) : reason;
    }

    public static Pin.Request ofRevert(
            String by, String operatorsReason, boolean expedited, Instant at) {
        String escape = PREFIX.matcher(operatorsReason).lookingAt() ? "revert: " : "";
        return new Pin.Request(by, escape + operatorsReason, expedited, at);
    }
}
