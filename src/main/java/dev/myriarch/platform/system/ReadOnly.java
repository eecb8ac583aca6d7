package dev.myriarch.platform.system;

import java.time.Instant;
import java.util.Objects;

/**
 * Whether the server changes agents at all.
 *
 * @param enabled true while nothing may reach an agent that changes it
 * @param since when that became so
 * @param by reference of the principal who said so, empty when nobody ever did
 * @param reason given by that person
 */
public record ReadOnly(boolean enabled, Instant since, String by, String reason) {
    /** Of a server that was never stopped. */
    public static final ReadOnly NEVER = new ReadOnly(false, Instant.EPOCH, "", "");

    public ReadOnly {
        Objects.requireNonNull(since, "since");
        Objects.requireNonNull(by, "by");
        Objects.requireNonNull(reason, "reason");
    }

    /** As somebody asks for it; the time of a change that is none stays. */
    public ReadOnly next(boolean wanted, Instant now, String principal, String why) {
        return new ReadOnly(wanted, wanted == enabled ? since : now, principal, why);
    }
}
