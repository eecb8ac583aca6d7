package dev.myriarch.delivery.history;

import dev.myriarch.lib.base.names.ShortRevision;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The reason of a pin that {@code commit undo} has made. It begins with the commit, for which a pin
 * has no field, so the rollout and the audit log name the commit too. Pure.
 */
public final class UndoReason {
    private static final Pattern START = Pattern.compile("^undo of ([0-9a-f]{12}): ");

    private UndoReason() {}

    public static String of(String commit, String operatorsReason) {
        return "undo of %s: %s".formatted(ShortRevision.of(commit), operatorsReason);
    }

    /** The reason of any other pin. It gets a prefix if it would be read as that of an undo. */
    public static String escape(String operatorsReason) {
        return commitIn(operatorsReason).isPresent()
                ? "revert: " + operatorsReason
                : operatorsReason;
    }

    /**
     * The first digits of the hash. Earlier releases escaped nothing, so use it only for advice.
     */
    public static Optional<String> commitIn(String reason) {
        return START.matcher(reason).results().findFirst().map(each -> each.group(1));
    }
}
